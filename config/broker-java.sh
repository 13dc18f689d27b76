# shellcheck shell=sh
# The options of Java for a broker that depend on its use and its machine. The launcher and the image source this file.

# Sets $tuning to the options that follow the defaults. Arguments: Java, the defaults from broker-jvm.options, and the user's options.
# shellcheck disable=SC2034 # the callers read it
tune_broker() {
    tuning=
    case ${MINI_KAFKA_JIT:-full} in
        quick) tuning=-XX:TieredStopAtLevel=1 ;;
        full)
            # In Java's order of precedence. Any collector that remains is the user's choice.
            set -- "$1" "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${2%%-XX:+UseSerialGC*} ${2#*-XX:+UseSerialGC} $3 ${_JAVA_OPTIONS:-}"
            ! suits_g1 "$@" || tuning='-XX:-UseSerialGC -XX:+UseG1GC'
            ;;
        *)
            echo "mini-kafka: MINI_KAFKA_JIT is $MINI_KAFKA_JIT; it must be quick or full" >&2
            exit 1
            ;;
    esac
}

# Whether this Java has four cores and 1 GiB of heap with these options, and they name no collector.
suits_g1() (
    set -f
    sizes=
    for option in $2; do
        case $option in
            -XX:[+-]Use*GC | @* | -XX:Flags=* | -XX:VMOptionsFile=*) return 1 ;; # a file may name a collector, too
            -Xmx* | -XX:MaxHeapSize=* | -XX:MaxRAM* | -XX:ActiveProcessorCount=* | -XX:?UseContainerSupport) sizes="$sizes $option" ;;
        esac
    done
    # A small broker does not wait for a second start of Java.
    case $sizes in
        *-Xmx???[mM] | *-Xmx??[mM]) return 1 ;;
        *ActiveProcessorCount=*) ;;
        *) [ "$(getconf _NPROCESSORS_ONLN || echo 4)" -ge 4 ] || return 1 ;;
    esac
    # Java knows the limits of a container. It gets no other options, because an agent must not run twice.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    # shellcheck disable=SC2086 # a list of options
    "$1" $sizes -Xms8m -XX:+UseG1GC -XX:-UsePerfData -XX:+PrintFlagsFinal -version |
        awk '{ flag[$2] = $4 } END { exit !(flag["ParallelGCThreads"] >= 4 && flag["MaxHeapSize"] >= 1073741824) }'
) 2>/dev/null
