#!/bin/sh
# Runs a class of the distribution with the JVM options of the name server: runserver.sh [JVM OPTION...] CLASS [ARGUMENT...]
# Environment: JAVA_HOME, JAVA_OPT (before the default options), JAVA_OPT_EXT (after them), HEAP_OPTS, JAVA_HEAP_SIZE,
# CLASSPATH (appended), NAMESRV_LOG_DIR, NAMESRV_LOG_FORMAT (file, stdout or json), NAMESRV_DEBUG (if set, reports
# why the class archive is not used).
# This file has all default options. It gets its functions from the files that it sources.
# shellcheck source-path=SCRIPTDIR

bin=$(dirname "$(readlink -f "$0")")
# shellcheck source=places.sh
. "$bin/places.sh"

# Apache's mqnamesrv calls this script with Apache's main class, since 5.0 after an option with Apache's Logback file.
case ${1-} in
    -Drmq.logback.configurationFile=*)
        export JAVA_OPT="${JAVA_OPT-} -Drmq.logback.configurationFile=unused"
        shift
        ;;
esac
if [ "${1-}" = org.apache.rocketmq.namesrv.NamesrvStartup ]; then
    shift
    is_own_script mqnamesrv || { warn "$bin/mqnamesrv is not the script of namesrv; restore it, or remove its mount" && exit 1; }
    exec sh "$bin/mqnamesrv" "$@"
fi

# shellcheck source=memory.sh
. "$bin/memory.sh"
# shellcheck source=runserver-java.sh
. "$bin/runserver-java.sh"
# shellcheck source=runserver-options.sh
. "$bin/runserver-options.sh"
# shellcheck source=runserver-archive.sh
. "$bin/runserver-archive.sh"
# shellcheck source=runserver-logs.sh
. "$bin/runserver-logs.sh"

# Sets user_options, all JVM options of the environment. The JVM reads the last three variables itself, so this script cannot
# drop their options.
find_user_options() {
    user_options="${JAVA_OPT-} ${HEAP_OPTS-} ${JAVA_OPT_EXT-} ${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-} ${_JAVA_OPTIONS-}"
}

# Prints the heap options, or nothing if the environment contains JVM options for the heap. A mixture could make the initial
# heap larger than the maximum, and then the JVM does not start. JAVA_OPT often has the heap size of a server, so commands
# ignore it.
# shellcheck disable=SC2046 # one word for each limit
heap_options() {
    if sets_heap_size "${JAVA_OPT_EXT-} ${_JAVA_OPTIONS-}"; then
        :
    elif [ "${NAMESRV_ONE_SHOT-}" = yes ]; then
        echo -Xms16m -Xmx256m
    elif [ -n "${HEAP_OPTS-}" ]; then
        echo "$HEAP_OPTS"
    elif [ -n "${JAVA_HEAP_SIZE-}" ]; then
        echo "-Xms$JAVA_HEAP_SIZE" "-Xmx$JAVA_HEAP_SIZE"
    elif sets_heap_size "$user_options"; then
        :
    elif memory=$(total_memory_mib $(max_ram_limits)) && [ "$memory" -lt 2048 ]; then
        # A percentage would depend on the JVM, and many JDKs see no limit on kernels such as Linux 6.12.
        echo "-Xms$((memory / 4))m" "-Xmx$((memory / 2))m"
    else
        # G1 would otherwise enlarge the heap during the first registrations, and keep it. With 200 brokers, these options lower
        # the resident memory from 350 to 230 MiB.
        echo -Xms128m -Xmx1g "$(default_option GCTimeRatio -XX:GCTimeRatio=2)"
    fi
}

# Images of RocketMQ read these variables. Their usual values were chosen for a demonstration, and too small a heap would
# limit the routes.
warn_of_other_heap_variables() {
    for variable in ${MAX_POSSIBLE_HEAP:+MAX_POSSIBLE_HEAP} ${MAX_HEAP_SIZE:+MAX_HEAP_SIZE}; do
        [ "${NAMESRV_ONE_SHOT-}" = yes ] || warn "$variable has no effect: set JAVA_HEAP_SIZE, for example to 512m"
    done
}

if [ -z "$lib" ]; then
    # mqnamesrv checks Java before the first build, because Maven would fail with an unclear message.
    [ "${1-}" != --check-java ] || { find_java "${JAVA_HOME-}" && exit 0; }
    warn "no namesrv-server jar in $install_dir/lib; run mqnamesrv, or mvn package in a checkout"
    exit 1
fi

# The locale C is always replaced, whichever character set the C library reports for it.
# shellcheck disable=SC2031 # the functions that change LC_ALL run in subshells
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) export LC_ALL=C.UTF-8 ;; esac
use_working_locale
# Keeps the C library from translating its error messages, because the manual quotes them.
export LANGUAGE=C
# By default, glibc keeps freed memory in a pool for almost every thread, which wastes about 70 MB here.
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"

check_options JAVA_OPT "${JAVA_OPT-}"
check_options HEAP_OPTS "${HEAP_OPTS-}"
check_options JAVA_OPT_EXT "${JAVA_OPT_EXT-}"
find_user_options
server_options=$user_options
[ -z "${NAMESRV_ONE_SHOT-}" ] || { omit_server_options; find_user_options; }
find_java "${JAVA_HOME-}"
find_user_home
find_collector
check_heap_size
heap=$(heap_options)
find_archive "${NAMESRV_WITHOUT_ARCHIVE-}"
[ "${NAMESRV_ONE_SHOT-}" != server-heap ] || export_archive_problem "$server_options"
warn_of_other_heap_variables
prepare_logs "${NAMESRV_LOG_FORMAT:-file}" "$ROCKETMQ_HOME/conf"

# The rest of this file builds the command line. Of two options that contradict each other, the later one wins. The variable
# options is split into words, so options with a path are not part of it.

# The first two options of mqnamesrv identify the server in the process list. They stay first, because BusyBox cuts long lines.
class_marker=
script_marker=
case ${1-},${2-} in
    -Dnamesrv.compat=*,-Dio.namesrv.script=*)
        class_marker=$1
        script_marker=$2
        shift 2
        ;;
esac

# Measured savings: early tenuring cuts GC pauses in a registration storm from 17 to 5 ms, less inlining saves a third of the
# optimizing compiler's time, and leak detection costs 6 % of the CPU time of a query.
options=$(default_option Tenur -XX:MaxTenuringThreshold=1; default_option InlineSmallCode -XX:InlineSmallCode=1000
    default_option leakDetection -Dio.netty.leakDetection.level=disabled)
options="$options $(supported_options "${JAVA_OPT-} $heap")"

# Saves a command 100 ms, in which it would generate classes for reflection, and start Logback only to log nothing.
case ${NAMESRV_ONE_SHOT-},$* in
    yes,*io.namesrv.server.cli.*)
        options="$options -Djdk.reflect.useNativeAccessorOnly=true"
        options="$options -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=WARN"
        ;;
esac
# For short runs the optimizing compiler (C2) does not pay off.
[ -z "${NAMESRV_ONE_SHOT-}" ] || options="$options -XX:TieredStopAtLevel=1"
options="$options -XX:+ExitOnOutOfMemoryError -XX:-OmitStackTraceInFastThrow"
options="$options -XX:+IgnoreUnrecognizedVMOptions -XX:MaxDirectMemorySize=512m"
# With the default thresholds, the JIT compilers spend about a quarter of the startup CPU time on code that is not used later.
options="$options -XX:Tier3InvocationThreshold=600 -XX:Tier4InvocationThreshold=30000"
options="$options -XX:Tier4CompileThreshold=60000 -XX:Tier4BackEdgeThreshold=1000000"

# Saves a command 20 ms, in which the JVM would move the class archive to a random address.
[ -z "$archive_classes" ] || options="$options -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
# Without the checksum, a damaged class archive would crash the JVM.
[ -z "$archive" ] || options="$options -XX:+VerifySharedSpaces"

options="$options -Xlog:disable -Xlog:all=warning:stderr:uptime,level,tags"
# Without a valid class archive only the startup takes longer, so its warnings are hidden.
[ -n "${NAMESRV_DEBUG-}" ] || options="$options -Xlog:cds*=off,aot*=off:stderr"
# The JVM would otherwise write its log while all threads are stopped, so a stalled disk would freeze the server.
[ -n "${NAMESRV_ONE_SHOT-}" ] || options="$options -Xlog:async"
gc_log=
# shellcheck disable=SC2089 # the quotes are for the JVM
[ -z "$log_dir_writable" ] || gc_log="-Xlog:gc*:file=\"$NAMESRV_LOG_DIR/gc-%p.log\":time,tags:filecount=5,filesize=10M"

options="$options -Dfile.encoding=UTF-8 -Dfastjson2.parser.safeMode=true"
# Netty loads native code and fastjson2 uses Unsafe. The JVM warns about both unless these options are set.
options="$options --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"

# Netty looks here before it copies its native library to /tmp. The user's path is appended, so that it cannot replace ours.
library_path=$(jvm_property java.library.path)
library_path=${library_path:-${LD_LIBRARY_PATH-}}
library_path=$lib/META-INF/native${library_path:+:$library_path}

# On the command line, the names of the jars would make a script that stops Prometheus by name stop this process too.
class_path=${archive_classes:+$archive_classes:}$(class_path)
if needs_class_path_option "$@"; then
    [ -n "$archive" ] || class_path=$(class_path short)
    set -- -cp "${class_path%:}" "$@"
else
    export CLASSPATH="${class_path%:}"
    # Scripts can still find the process, and its version, by the name of our own jar.
    server_jar=${class_path#*"$lib/namesrv-server-"}
    set -- -Dio.namesrv.jar="$lib/namesrv-server-${server_jar%%:*}" "$@"
fi

# The server ignores SIGHUP, so that it keeps running when its terminal is closed; the JVM inherits this. Commands must end
# then, because some of them print until they are stopped.
[ -n "${NAMESRV_ONE_SHOT-}" ] || trap '' HUP

# With -XX:SharedArchiveFile instead of -XX:AOTCache, the JVM would ignore the method profiles in the class archive.
# shellcheck disable=SC2046,SC2086,SC2090 # options are split into words
exec "$java" ${class_marker:+"$class_marker"} ${script_marker:+"$script_marker"} \
    $options ${archive:+"-XX:AOTCache=$archive"} ${gc_log:+"$gc_log"} \
    -Dlogback.configurationFile="$(logback_file "$logging")" -Dio.namesrv.installation="$install_dir" -Duser.home="$user_home" \
    $(supported_options "${JAVA_OPT_EXT-}") "$collector" -Djava.library.path="$library_path" "$@"
