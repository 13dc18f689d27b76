# shellcheck shell=sh
# The options of Java that the image needs. The launcher and the image's other scripts source this file.

# The root file system may be read-only. Without the second option, Java 24 and newer print warnings about some libraries.
image_options='-Djava.io.tmpdir=/var/tmp -Dsun.misc.unsafe.memory.access=allow'

# Prints the options of a command. It saves logins and contexts in /var/tmp unless its user has a usable home.
command_options() (
    wanted=$image_options
    user=$(id -u)
    own=$(getent passwd "$user" | cut -d : -f 6)
    [ -w "$own" ] || [ -d "$own/.mini-kafka" ] || wanted="$wanted -Duser.home=/var/tmp/home-$user"
    for option in $wanted; do
        case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
            *"${option%%=*}="*) ;; # an argument would override the user's choice
            *) echo "$option" ;;
        esac
    done
)

# Prints the broker's shares of the container's memory, unless the options in the argument size it. The last quarter is left
# for Java itself, sockets and commands.
memory_options() (
    echo -XX:MaxRAMPercentage=50
    case $1 in *-Xmx* | *MaxHeapSize=* | *MaxRAM* | *MaxDirectMemorySize=*) return ;; esac
    limit=$(cat /sys/fs/cgroup/memory.max 2>/dev/null || cat /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null) || limit=max
    # Version 1 of control groups gives "no limit" as a number with 19 digits.
    [ "$limit" = max ] || [ ${#limit} -ge 19 ] || echo "-XX:MaxDirectMemorySize=$((limit / 4))"
)
