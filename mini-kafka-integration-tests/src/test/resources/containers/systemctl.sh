#!/bin/sh
# Stands in for systemctl and systemd-run in a container: runs the command of Mini Kafka's unit with its user and variables.
set -eu

value() {
    sed -n "s/^$1=-\{0,1\}//p" /lib/systemd/system/mini-kafka.service
}

become() {
    cd /
    # shellcheck disable=SC2046 # lists of words
    exec setpriv --reuid="$(value User)" --regid="$(value User)" --init-groups \
        env $(value Environment) $(grep -v '^#' "$(value EnvironmentFile)") "$@"
}

start() {
    install -d -o "$(value User)" "/var/cache/$(value CacheDirectory)"
    : >/run/service.log
    # shellcheck disable=SC2046 # a list of words
    become $(value ExecStart) >>/run/service.log 2>&1 &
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
    *' show -P ActiveState '*) if [ -f /run/service.pid ]; then echo active; else echo inactive; fi ;;
    *' show -P ExecStart '*) echo "{ path=/usr/bin/mini-kafka ; argv[]=$(value ExecStart) ; ignore_errors=no }" ;;
    *' show '*) echo "User=$(value User)" ;;
    *' --pipe '*)
        while [ "$1" != -- ]; do shift; done
        shift
        become "$@"
        ;;
    *' daemon-reload '*) ;;
    *) echo "this systemctl does not know: $*" >&2 && exit 1 ;;
esac
