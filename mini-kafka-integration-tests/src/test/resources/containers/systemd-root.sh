#!/bin/sh
# Unpacks a root with systemd and the distribution's Java: systemd-root.sh BASE_IMAGE ROOT
# It is the base image with those packages, and is cached beside it. This runs as root, in namespaces that end with it.
set -eu
umask 022

base=$(realpath "$1")
root=$2
cached=${base%.tar}-systemd-$(sha256sum <"$0" | cut -c 1-8).tar

mkdir "$root"
if [ -f "$cached" ]; then
    touch "$cached"
    exec tar -xf "$cached" --numeric-owner -C "$root"
fi

tar -xOf "$base" --wildcards '*.tar' | tar -x --numeric-owner --exclude='dev/*' -C "$root"
rm -r "$root/opt/java"
mkdir -p "$root/usr/share/man/man1" # Java's packages need it
cp -L /etc/resolv.conf "$root/etc"
mount --rbind /dev "$root/dev"
mount -t proc proc "$root/proc"
chroot "$root" env -u JAVA_HOME DEBIAN_FRONTEND=noninteractive sh -ec '
    apt-get update -q
    apt-get install -y -q --no-install-recommends systemd dbus default-jre-headless
    rm -rf /var/cache/apt/* /var/lib/apt/lists/*'
tar -cf "$cached.$$" --numeric-owner --one-file-system -C "$root" .
mv "$cached.$$" "$cached"
