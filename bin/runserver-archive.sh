# The part of runserver.sh that decides whether the JVM gets the class archive. ClassArchiveBuilder creates its files.
# shellcheck shell=sh disable=SC2034,SC2154 # runserver.sh and its other parts share the variables

# Sets archive, the class archive that the JVM should use, and archive_classes, a further entry of its class path. Each can be
# empty. The commands that check the server's files need its classes, and the others have a class archive of their own.
# $1 is the value of NAMESRV_WITHOUT_ARCHIVE.
find_archive() {
    archive=$lib/namesrv.jsa
    archive_classes=
    archive_problem=
    if [ "${NAMESRV_ONE_SHOT-}" = yes ]; then
        archive=$lib/namesrv.commands.jsa
        archive_classes=$lib/namesrv.commands.zip
    fi
    if [ "$1" = training ]; then
        archive=
        return
    fi
    if [ -n "$1" ]; then
        archive_problem="NAMESRV_WITHOUT_ARCHIVE is set"
    elif options_suit_archive "$user_options $heap"; then
        archive_problem=$(problem_of_files "$archive" ${archive_classes:+"$archive_classes"})
    fi
    if [ -n "$archive_problem" ]; then
        [ -z "${NAMESRV_DEBUG-}" ] || warn "the class archive is not used, because $archive_problem"
        archive=
        archive_classes=
    fi
}

# Passes to check-config why the server would not get the class archive, or an empty text. $1 has the options of the server,
# of which a command omits some.
export_archive_problem() {
    options_suit_archive "$1"
    export NAMESRV_ARCHIVE_PROBLEM="$archive_problem"
}

# Checks the JVM options $1, and sets archive_problem if one is unsuitable. Other options can make the JVM reject the class
# archive, which only costs time.
options_suit_archive() {
    for option in $1; do
        option=${option#[\"\']}
        if ! option_suits_archive "$option"; then
            # The value can contain a password.
            archive_problem="of the JVM option ${option%%[=\"\']*}"
            return 1
        fi
    done
}

option_suits_archive() {
    case $1 in
        # The JVM does not start with a class archive and these options. A file of options can contain them.
        -XX:AOT* | -Xshare:* | -XX:*SharedArchive* | -XX:*ClassList*) return 1 ;;
        @* | -XX:VMOptionsFile=* | -XX:Flags=*) return 1 ;;
        # The class archive would hide the classes that this option replaces.
        -Xbootclasspath/a:*) return 1 ;;
        # These options are common, and a JVM that rejects our class archive also runs without that of the JDK.
        -javaagent:* | -agentlib:* | -agentpath:* | -Xrun* | -Dcom.sun.management* | -XX:*FlightRecord* | -XX:+UseZGC) return 1 ;;
    esac
    # Other collectors than G1 load the archived objects into the old generation, and do not start if it is too small.
    [ "$collector" != -XX:+UseG1GC ] || return 0
    case $1 in
        -Xmn* | -XX:*NewSize=*) return 1 ;;
        -Xm[sx]*) bytes=$(to_bytes "${1#-Xm?}") ;;
        -XX:InitialHeapSize=* | -XX:MaxHeapSize=*) bytes=$(to_bytes "${1#*=}") ;;
        *) return 0 ;;
    esac
    [ -z "$bytes" ] || [ "$bytes" -ge $((16 << 20)) ]
}

# Prints a problem, unless the class archive $1 is intact, and was made for this Java and these jars. $2 can be a further entry
# of its class path. JDKs before 25.0.4 accept the class archive of other jars, and then run their classes.
problem_of_files() (
    LC_ALL=C
    set +f
    remedy="; to create it, run: mqnamesrv class-archive"
    if [ ! -r "$1" ] || ! { read -r version modules_size && sizes=$(cat); } <"$1.length"; then
        printf '%s' "it is missing or unreadable in $lib$remedy"
    elif ! is_this_java "$version" "$modules_size"; then
        printf '%s' "it was made for another Java than $java$remedy"
    elif ! are_unchanged "$sizes" "$@" "$lib"/*.jar; then
        printf '%s' "it or the jars in $lib were copied, moved or changed$remedy"
    fi
) 2>/dev/null

# Checks the version $1 and the size $2 of the JDK's classes. java can be a wrapper outside of its JDK.
is_this_java() {
    [ "$1" = "$java_version" ] && { [ ! -f "$java_home/lib/modules" ] || [ "$(wc -c <"$java_home/lib/modules")" -eq "$2" ]; }
}

# Checks that files have the recorded sizes and paths, and are not newer than the class archive: are_unchanged SIZES ARCHIVE FILE...
are_unchanged() {
    recorded=$1
    shift
    [ "$(wc -c "$@" | sed 's/^ *//; $d')" = "$recorded" ] || return
    # shellcheck disable=SC3013 # dash and BusyBox support -nt
    for file; do
        [ ! "$file" -nt "$1" ] && [ ! "$file" -nt "$1.length" ] || return
    done
}
