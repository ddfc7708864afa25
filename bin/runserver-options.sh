# The part of runserver.sh that checks and filters the user's JVM options.
# shellcheck shell=sh disable=SC2034,SC2154 # runserver.sh and its other parts share the variables

# Exits if the options in the variable $1 contain a word that is not an option. The JVM would run it as the main class, and its
# message would not name the variable. Typical causes are quotes and typographic hyphens.
check_options() {
    previous=
    for option in $2; do
        case $option in
            -* | @*) ;;
            *)
                case $previous in
                    --*=*) ;;
                    --* | -cp | -classpath | -p) previous= && continue ;;
                esac
                warn "$1 contains $option (expected: JVM options, which begin with -, without quotes around them)"
                exit 1
                ;;
        esac
        previous=$option
    done
}

# Exits if the heap options contain an invalid JAVA_HEAP_SIZE, such as 512 or 512Mi. The JVM's message would not name it.
check_heap_size() {
    case ${JAVA_HEAP_SIZE:+$(heap_options)} in *"-Xmx${JAVA_HEAP_SIZE-}") ;; *) return 0 ;; esac
    if ! printf '%s\n' "$JAVA_HEAP_SIZE" | grep -Eqx ' *([0-9]+[kKmMgGtT]|[0-9]{7,}) *'; then
        warn "JAVA_HEAP_SIZE is $JAVA_HEAP_SIZE (expected: a size such as 512m or 2g)"
        exit 1
    fi
}

# Removes the options that only one process can use from the environment of a command, which often runs with the variables of
# the server: those that open a port, attach an agent, write files, list all flags, run programs or occupy the whole heap. The
# JVM's own variables can contain quotes.
omit_server_options() {
    names='-(Dcom\.sun\.management\.|Dlogback\.|agentlib:|agentpath:|javaagent:|Xrun|Xdebug|Xlog|verbose|XX:[+-]?('
    names=$names'ManagementServer|(Start)?FlightRecord|HeapDump|ErrorFile|LogFile|LogVMOutput|LogCompilation|PrintGC|PrintFlags|PerfDataSave|'
    names=$names'AOT|ArchiveClassesAtExit|AutoCreateSharedArchive|DumpLoadedClassList|On(OutOfMemory)?Error|AlwaysPreTouch))'
    option="$names([^ \"']|\"[^\"]*\"|'[^']*')*|\"${names}[^\"]*\"|'${names}[^']*'"
    for variable in JAVA_OPT JAVA_OPT_EXT HEAP_OPTS JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS; do
        eval "options=\${$variable-}"
        [ -n "$options" ] || continue
        options=$(printf ' %s' "$options" | tr '\t\r\n' '   ' | sed -E "s/ +($option)//g; s/^ +//")
        if [ -n "$options" ]; then export "$variable=$options"; else unset "$variable"; fi
    done
}

sets_heap_size() {
    for option in $1; do
        case $option in -Xm[sx]* | -XX:*HeapSize=* | -XX:*RAMPercentage=*) return 0 ;; esac
    done
    return 1
}

# Prints a size such as 512m in bytes, or nothing if it is invalid. The JVM reports an invalid value.
to_bytes() {
    number=${1%%[!0-9]*}
    case $number in '' | 0*) return ;; esac
    case ${1#"$number"} in
        '') echo "$number" ;;
        [kK]) echo $((number << 10)) ;;
        [mM]) echo $((number << 20)) ;;
        [gG]) echo $((number << 30)) ;;
        [tT]) echo $((number << 40)) ;;
    esac
}

# Prints the value of each option -XX:MaxRAM in bytes.
max_ram_limits() {
    for option in $user_options; do
        case $option in -XX:MaxRAM=*) to_bytes "${option#*=}" ;; esac
    done
}

# Checks whether an option selects a garbage collector. The JVM ignores those that were removed after Java 8, such as CMS.
is_collector() {
    case ${1#-XX:+Use} in G1GC | SerialGC | ParallelGC | ZGC | ShenandoahGC | EpsilonGC) ;; *) return 1 ;; esac
}

# Sets collector, the option that selects the garbage collector: the last one in the environment, because the JVM does not start
# with two of them. The default is G1, as in Apache's script. On a small machine the JVM would choose the serial collector,
# which has no old generation if -Xmn is as large as the heap.
find_collector() {
    collector=-XX:+UseG1GC
    for option in $user_options; do
        ! is_collector "$option" || collector=$option
    done
}

# Prints the option $2, unless an option in the environment contains $1. The JVM does not start if options contradict each other.
default_option() {
    case $user_options in
        *"$1"*) ;;
        *) printf '%s ' "$2" ;;
    esac
}

# Prints the file of an option -Xloggc:FILE or -Xlog:WHAT:[file=]FILE[:...], or nothing if the output is no file.
log_file() {
    case $1 in -Xloggc:*) printf '%s' "${1#*:}" && return ;; esac
    output=${1#-Xlog:*:}
    output=${output#file=}
    case $output in
        stdout | stderr | stdout:* | stderr:* | '#'*) ;;
        \"*) output=${output#?} && printf '%s' "${output%%\"*}" ;;
        *) printf '%s' "${output%%:*}" ;;
    esac
}

# Prints JVM options without those that would stop the JVM, mostly of Java 8. Also omits the collector option, which is added
# after all other options because some collectors must be unlocked first.
supported_options() {
    for option in $1; do
        if is_collector "$option"; then
            [ "$option" = "$collector" ] || warn "dropped $option: the collector is $collector"
            continue
        fi
        case $option in
            -Djava.ext.dirs=* | -Djava.endorsed.dirs=* | -Xbootclasspath/p:*)
                warn "dropped $option: Java 9 and later reject it"
                ;;
            -Djava.security.manager=allow) warn "dropped $option: Java 24 and later reject it" ;;
            -Xloggc:* | -Xlog:*:*)
                file=$(log_file "$option")
                if [ -z "$file" ] || [ -w "$(dirname "$file")" ]; then
                    printf '%s ' "$option"
                else
                    warn "dropped $option: its directory is not writable, and Java 9 and later would not start"
                fi
                ;;
            *) printf '%s ' "$option" ;;
        esac
    done
}
