#!/bin/sh
# Stands in for systemctl in a container: runs the command of Mini Kafka's unit with its user and variables.
set -eu

value() {
    sed -n "s/^$1=-\{0,1\}//p" /lib/systemd/system/mini-kafka.service
}

start() {
    user=$(value User)
    install -d -o "$user" "/var/cache/$(value CacheDirectory)"
    cd /
    : >/run/service.log
    # shellcheck disable=SC2046 # lists of words
    setpriv --reuid="$user" --regid="$user" --init-groups \
        env $(value Environment) $(grep -v '^#' "$(value EnvironmentFile)") $(value ExecStart) >>/run/service.log 2>&1 &
    echo $! >/run/service.pid
}

stop() {
    read -r pid </run/service.pid
    kill "$pid"
    while [ -d "/proc/$pid" ]; do sleep 0.1; done
    rm /run/service.pid
}

case " $* " in
    *' start '*) start ;;
    *' stop '*) [ ! -f /run/service.pid ] || stop ;;
    *' try-restart '*) [ ! -f /run/service.pid ] || { stop && start; } ;;
    *' daemon-reload '*) ;;
    *) echo "this systemctl does not know: $*" >&2 && exit 1 ;;
esac
