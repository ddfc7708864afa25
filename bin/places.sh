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
