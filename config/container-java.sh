# shellcheck shell=sh
# The options of Java that the image needs. The launcher and the image's other scripts source this file.

# The root file system may be read-only.
image_options='-Djava.io.tmpdir=/var/tmp'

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
