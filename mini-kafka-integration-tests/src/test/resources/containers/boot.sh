#!/bin/sh
# Boots a root with systemd-nspawn, and prints the process id of that program: boot.sh ROOT
# The machine has only a loopback network, and shuts down when standard input ends.
# This runs as root in a mount namespace. With its own /run and control group, it needs no systemd on the host, and disturbs none.
set -eu

hierarchy=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)
mount --bind "$hierarchy" /sys/fs/cgroup
mount -t tmpfs tmpfs /run
group=$(mktemp -d "/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/mini-kafka-test-XXXXXX")
trap 'find "$group" -depth -type d -delete' EXIT

sh -ec 'echo $$ >"$0/cgroup.procs"; exec "$@"' "$group" \
    systemd-nspawn --quiet --boot --directory="$1" --machine=mini-kafka-test --register=no --keep-unit \
    --private-network --link-journal=no --console=pipe </dev/null &
echo $!
cat
kill $!
wait
