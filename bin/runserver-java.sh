# The part of runserver.sh that finds Java, and builds its class path.
# shellcheck shell=sh disable=SC2034,SC2154 # runserver.sh and its other parts share the variables

# Sets java, java_home and java_version. The runtime of the installation has priority over $1, the value of JAVA_HOME, which
# often selects Java 8 for a broker. The runtime can be a symbolic link to a JDK.
find_java() {
    runtime=${lib:+${lib%/lib}/runtime}
    java=${runtime:+$runtime/bin/java}
    [ -x "$java" ] || java=
    if [ -z "$java" ] && [ -n "$1" ]; then
        java=$1/bin/java
        [ -x "$java" ] || { warn "JAVA_HOME is $1, but there is no $java; using the java on the PATH" && java=; }
    fi
    [ -n "$java" ] || java=$(command -v java) || reject_java "none was found"

    java_home=$(readlink -f "$java")
    java_home=${java_home%/*/*}
    java_version=
    release=$java_home/release
    [ ! -r "$release" ] || while IFS='="' read -r key _ version _; do
        [ "$key" != JAVA_VERSION ] || java_version=$version
    done <"$release"
    # The file can be missing, and java can be a wrapper or belong to the JRE in a JDK 8. With -fullversion, java starts no JVM.
    [ -n "$java_version" ] || java_version=$("$java" -fullversion </dev/null 2>&1 | sed -n 's/.* full version "\([^"+-]*\).*/\1/p')
    case ${java_version%%[!0-9]*} in
        [1-9] | 1[0-9] | 2[0-4]) reject_java "$java is $java_version" ;;
    esac
}

# Exits with a message that has the problem $1 and its remedies.
reject_java() {
    advice="Set JAVA_HOME for namesrv alone, or use the archive that contains a Java runtime."
    if [ "$java" = "$runtime/bin/java" ]; then
        advice="Replace $runtime with a symbolic link to the directory of such a Java."
    elif [ -n "$runtime" ] && [ ! -f "$install_dir/pom.xml" ]; then # in a checkout, each build would delete the link
        advice="Make $runtime a symbolic link to the directory of such a Java, set JAVA_HOME for namesrv alone,"
        advice="$advice or use the archive that contains a Java runtime."
    fi
    warn "Java 25 or later is needed, but $1. $advice Do not change the Java of 4.x brokers on this machine: they do not start on Java 25."
    exit 1
}

# Prints the class path: the jars of this project, then the libraries, then $CLASSPATH. The order must not depend on the
# locale, because a class archive is only valid for the class path that it was made with. With the argument
# "short", a wildcard replaces the libraries. The JVM expands it in any order.
class_path() (
    LC_ALL=C
    set +f
    for jar in "$lib"/namesrv-*.jar; do
        printf '%s:' "$jar"
    done
    if [ "${1-}" = short ]; then
        printf '%s' "$lib/*:${CLASSPATH-}"
        return
    fi
    for jar in "$lib"/*.jar; do
        case $jar in "$lib"/namesrv-*) ;; *) printf '%s:' "$jar" ;; esac
    done
    printf '%s' "${CLASSPATH-}"
)

# Checks whether the class path must be passed with -cp instead of CLASSPATH. An option of the user, also in a file, could
# override the variable. The command bench starts other servers, which must not inherit these jars. The user's own
# CLASSPATH stays unchanged, and its entries stay on the command line, where scripts can rely on them.
needs_class_path_option() {
    [ -z "${CLASSPATH-}" ] || return 0
    case "$*" in *'.NamesrvCli bench'*) return 0 ;; esac
    for option in $user_options; do
        case ${option#[\"\']} in
            -cp* | -classpath* | --class-path* | -Djava.class.path* | -XX:VMOptionsFile=* | @*) return 0 ;;
        esac
    done
    return 1
}
