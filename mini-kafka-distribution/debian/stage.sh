#!/bin/sh
# Arranges the files of the archive as Debian expects them: stage.sh ARCHIVE VERSION DIRECTORY
# DIRECTORY gets data.tar and control, from which jdeb builds the package.
set -eu
umask 022

archive=$1 version=$2 directory=$3
here=$(dirname "$0")
root=$directory/root
home=$root/usr/share/mini-kafka
settings=$root/etc/mini-kafka
units=$root/lib/systemd/system
documents=$root/usr/share/doc/mini-kafka
for_bash=$root/usr/share/bash-completion/completions
for_zsh=$root/usr/share/zsh/vendor-completions

rm -rf "$root" "$directory/control"
mkdir -p "$home" "$settings" "$units" "$documents" "$for_bash" "$for_zsh" "$root/usr/bin"
tar -xzf "$archive" -C "$home" --strip-components=1
rm "$home/mini-kafka.cmd"
cp "$here/mini-kafka" "$root/usr/bin"
cp "$home/NOTICE" "$documents/copyright"
ln -s ../../mini-kafka/docs "$documents/manual"

# Tools such as "broker restore" read this file without the options of the unit, so it names the data directory too.
sed -e '1s|:.*|. After a change, run: systemctl restart mini-kafka|' \
    -e 's|^\(# Directory for all data\.\).*|\1 It must belong to the user mini-kafka.|' \
    -e 's|^#data\.dir=.*|data.dir=/var/lib/mini-kafka|' "$home/config/broker.properties" >"$settings/broker.properties"
cp "$here/environment" "$settings"
sed -e '1s|.*|# To change this unit, run: systemctl edit mini-kafka|' \
    -e 's|/opt/mini-kafka/config/|/etc/mini-kafka/|' \
    -e 's|/opt/mini-kafka/|/usr/bin/|' \
    -e 's|^#Environment=MINI_KAFKA_OPTS.*|EnvironmentFile=-/etc/mini-kafka/environment|' \
    "$home/config/mini-kafka.service" >"$units/mini-kafka.service"

MINI_KAFKA_TRAINING=off MINI_KAFKA_CACHE=$directory "$home/mini-kafka" completion >"$for_bash/mini-kafka"
# zsh runs its file during the first completion, when compinit has already run.
{
    echo '#compdef mini-kafka'
    grep -vw compinit "$for_bash/mini-kafka"
    sed -n 's/^complete \(.*\) mini-kafka$/_bash_complete \1/p' "$for_bash/mini-kafka"
} >"$for_zsh/_mini-kafka"

chmod -R u=rwX,go=rX "$root"
tar -cf "$directory/data.tar" --owner=root:0 --group=root:0 -C "$root" etc lib usr

# For dpkg, 1.0.0~rc.1 is older than 1.0.0, but 1.0.0-rc.1 is newer.
cp -R "$here/control" "$directory"
sed "s/@VERSION@/$(echo "$version" | tr - '~')/" "$here/control/control" >"$directory/control/control"
