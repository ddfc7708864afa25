# Finds the directories of the distribution. The other scripts source this file after they have set $bin.
#
# Sets install_dir (the parent of bin), ROCKETMQ_HOME and lib (the directory of the jars, empty if nothing is built).
# Disables globbing (set -f), so that JVM options can be split into words without expanding a * in them.
# shellcheck shell=sh disable=SC2154 # the caller sets bin

# Prints a warning or an error, as JSON if the log of the server is JSON.
warn() {
    if [ "${NAMESRV_LOG_FORMAT-}" = json ] && [ -z "${NAMESRV_ONE_SHOT-}" ]; then
        printf '{"timestamp":%s000,"level":"WARN","loggerName":"%s","formattedMessage":"%s"}\n' \
            "$(date +%s)" "${0##*/}" "$(printf '%s' "$1" | sed 's/[\\"]/\\&/g' | tr -d '\000-\037')" >&2
    else
        printf '%s: %s\n' "${0##*/}" "$1" >&2
    fi
}

# Checks whether a script in bin belongs to this distribution. Setups for Apache's image mount their own scripts over them.
is_own_script() {
    grep -q 'places\.sh' "$bin/$1"
} 2>/dev/null

# Prints the value of the system property NAME from the JVM options. The last -DNAME=... wins, as in the JVM.
jvm_property() {
    value=
    for option in ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${JAVA_OPT-} ${JAVA_OPT_EXT-}; do
        case $option in "-D$1="*) value=${option#"-D$1="} ;; esac
    done
    printf '%s' "$value"
}

# Prints the user's home directory from the user database. The JVM uses this one, not $HOME.
passwd_home() {
    uid=$(id -u)
    { getent passwd "$uid" 2>/dev/null || cat /etc/passwd; } | while IFS=: read -r _ _ id _ _ dir _; do
        if [ "$id" = "$uid" ]; then
            printf '%s' "$dir"
            break
        fi
    done
}

# Sets user_home, the value for the system property user.home. Containers can run with a uid that is not in the user
# database. Then $HOME is used if it is a directory, otherwise $ROCKETMQ_HOME/data. The fallback is not below /tmp, where
# other users could create the directory first.
find_user_home() {
    user_home=$(jvm_property user.home)
    [ -n "$user_home" ] || user_home=$(passwd_home)
    [ -z "$user_home" ] || return 0
    if [ -d "${HOME-}" ] && [ "$HOME" != / ]; then
        user_home=$HOME
        # macOS has no getent, and its users are not in /etc/passwd.
        command -v getent >/dev/null || return 0
    else
        user_home=$ROCKETMQ_HOME/data
    fi
    warn "uid $(id -u) has no home; using $user_home as user.home"
}

# Sets lib, the directory of the jars: next to bin in the distribution, in the Maven build directory of a checkout, or in
# $ROCKETMQ_HOME if only the scripts were copied.
find_lib() {
    for lib in "$install_dir/lib" "$install_dir/namesrv-server/target/namesrv/lib" "$ROCKETMQ_HOME/lib"; do
        for jar in "$lib"/namesrv-server-*.jar; do
            [ ! -f "$jar" ] || return 0
        done
    done
    lib=
}

# Sets java and java_version. The runtime of the distribution has priority, because JAVA_HOME often selects Java 8 for a broker.
find_java() {
    java_version=
    java=${lib:+${lib%/lib}/runtime/bin/java}
    [ ! -x "$java" ] || return 0
    or_runtime="or use the archive that contains a Java runtime"
    java=
    if [ -n "${JAVA_HOME-}" ]; then
        java=$JAVA_HOME/bin/java
        [ -x "$java" ] || { warn "JAVA_HOME is $JAVA_HOME, but there is no $java; using the java on the PATH" && java=; }
    fi
    [ -n "$java" ] || java=$(command -v java) || { warn "no java found: set JAVA_HOME to Java 17 or later, $or_runtime" && exit 1; }

    release=$(dirname "$(dirname "$(readlink -f "$java")")")/release
    [ ! -r "$release" ] || while IFS='="' read -r key _ version _; do
        [ "$key" != JAVA_VERSION ] || java_version=$version
    done <"$release"
    # The file can be missing, and java can be a wrapper or belong to the JRE in a JDK 8. With -fullversion, java starts no JVM.
    [ -n "$java_version" ] || java_version=$("$java" -fullversion </dev/null 2>&1 | sed -n 's/.* full version "\([^"+-]*\).*/\1/p')
    case ${java_version%%[!0-9]*} in
        [1-9] | 1[0-6]) warn "Java 17 or later is needed, but $java is $java_version (set JAVA_HOME, $or_runtime)" && exit 1 ;;
    esac
}

install_dir=${bin%/*}
[ -n "${ROCKETMQ_HOME-}" ] || ROCKETMQ_HOME=$install_dir
export ROCKETMQ_HOME
find_lib
set -f

# In the locale C, which services often have, the JVM cannot open files whose names contain characters outside of ASCII. It also
# uses that locale if any variable names one that is not installed, as SSH often does. The command locale then prints a warning.
use_working_locale() {
    case $(locale charmap 2>&1) in ANSI_X3.4-1968 | *ASCII | *' '*) ;; *) return 0 ;; esac
    # Older systems lack C.UTF-8.
    for candidate in C.UTF-8 "${LANG:-C}" en_US.UTF-8; do
        [ "$(env LC_ALL="$candidate" locale charmap 2>&1)" != UTF-8 ] || { export LC_ALL="$candidate" && return; }
    done
    export LC_ALL=C.UTF-8
}
