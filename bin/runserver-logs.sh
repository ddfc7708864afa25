# The part of runserver.sh that selects the format and the directory of the logs.
# shellcheck shell=sh disable=SC2034,SC2154 # runserver.sh and its other parts share the variables

# Sets NAMESRV_LOG_FORMAT, NAMESRV_LOG_DIR, logging (the name of Logback's file) and log_dir_writable. Only the server writes logs.
# $1 is the requested format, and $2 the directory with the user's files for Logback.
prepare_logs() {
    NAMESRV_LOG_FORMAT=$1
    conf_dir=$2
    case $NAMESRV_LOG_FORMAT in
        file | stdout | json) ;;
        *)
            warn "NAMESRV_LOG_FORMAT is $NAMESRV_LOG_FORMAT (expected: file, stdout or json); using file"
            NAMESRV_LOG_FORMAT="file"
            ;;
    esac
    export NAMESRV_LOG_FORMAT
    if [ "${NAMESRV_ONE_SHOT-}" != yes ]; then
        warn_of_apache_logback_files
        find_log_dir
    fi

    log_dir_writable=
    if [ -z "${NAMESRV_ONE_SHOT-}" ]; then
        if mkdir -p "$NAMESRV_LOG_DIR" 2>/dev/null && [ -w "$NAMESRV_LOG_DIR" ]; then
            log_dir_writable=yes
            delete_old_gc_logs
        elif [ "$NAMESRV_LOG_FORMAT" = file ]; then
            warn "cannot write to $NAMESRV_LOG_DIR: no log files (set NAMESRV_LOG_DIR, or NAMESRV_LOG_FORMAT=stdout)"
        fi
    fi

    logging=logback.xml
    [ "$NAMESRV_LOG_FORMAT" = file ] || logging=logback-stdout.xml
    [ -z "${NAMESRV_ONE_SHOT-}" ] || logging=logback-none.xml
}

# Prints the path of a file in conf. The file can be missing, for example if a volume hides conf. The jar contains a copy.
logback_file() {
    for file in "$conf_dir/$1" "$install_dir/conf/$1"; do
        [ ! -f "$file" ] || { printf '%s' "$file" && return; }
    done
    printf '%s' "io/namesrv/server/logging/$1"
}

# Sets NAMESRV_LOG_DIR. Guides for Apache's server move the logs by replacing ${user.home} in conf/*.xml, so the default comes
# from that file. If it contains another variable, only Logback can resolve it.
# shellcheck disable=SC2016 # these are Logback's variables
find_log_dir() {
    edited=$(sed -n 's/.*"${NAMESRV_LOG_DIR:-\(.*\)}".*/\1/p' "$(logback_file logback.xml)" 2>/dev/null)
    [ "$edited" != '${user.home}/logs/rocketmqlogs' ] || edited=
    if [ -n "${NAMESRV_LOG_DIR-}" ]; then
        [ "${edited:-$NAMESRV_LOG_DIR}" = "$NAMESRV_LOG_DIR" ] ||
            warn "the directory $edited in logback.xml has no effect, because NAMESRV_LOG_DIR is $NAMESRV_LOG_DIR"
        return 0
    fi
    unset NAMESRV_LOG_DIR
    case $edited in
        *'$'*) NAMESRV_LOG_DIR=$user_home/logs/rocketmqlogs ;;
        *) export NAMESRV_LOG_DIR="${edited:-$user_home/logs/rocketmqlogs}" ;;
    esac
}

warn_of_apache_logback_files() {
    advice="has no effect: set NAMESRV_LOG_DIR to move the log files, or edit conf/logback.xml"
    [ -z "$(jvm_property rmq.logback.configurationFile)" ] || warn "-Drmq.logback.configurationFile $advice"
    for name in rmq.namesrv.logback.xml logback_namesrv.xml; do
        file=$(logback_file $name)
        [ ! -f "$file" ] || warn "$file $advice"
    done
}

# Deletes old GC logs: each start of the server creates gc-PID.log, and the JVM adds up to five numbered files when it is full.
# The newest 10 files and those of running processes stay.
delete_old_gc_logs() {
    others=0
    # shellcheck disable=SC2012 # POSIX find cannot sort by time, and other names than gc-PID.log are skipped
    ls -t "$NAMESRV_LOG_DIR" | while IFS= read -r file; do
        pid=${file#gc-}
        pid=${pid%%.*}
        case $pid in '' | *[!0-9]*) continue ;; esac
        case $file in "gc-$pid.log" | "gc-$pid.log."[0-9]) ;; *) continue ;; esac
        ! { [ -d "/proc/$pid" ] || kill -0 "$pid"; } || continue
        others=$((others + 1))
        [ $others -le 10 ] || rm -f "$NAMESRV_LOG_DIR/$file"
    done
} 2>/dev/null
