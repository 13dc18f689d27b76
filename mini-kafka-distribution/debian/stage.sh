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
pages=$root/usr/share/man/man1
for_bash=$root/usr/share/bash-completion/completions
for_zsh=$root/usr/share/zsh/vendor-completions

rm -rf "$root" "$directory/control"
mkdir -p "$home" "$settings" "$units" "$documents" "$pages" "$for_bash" "$for_zsh" "$root/usr/bin"
tar -xzf "$archive" -C "$home" --strip-components=1
rm "$home/mini-kafka.cmd"
cp "$here/mini-kafka" "$root/usr/bin"
{
    cat "$home/NOTICE"
    printf '\n%s\n' 'The directory licenses is /usr/share/mini-kafka/licenses. On Debian, the texts of two of these licences are also in'
    echo '/usr/share/common-licenses/Apache-2.0 and /usr/share/common-licenses/LGPL-2.1.'
} >"$documents/copyright"
gzip -9n <"$home/CHANGELOG.md" >"$documents/changelog.gz"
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

export MINI_KAFKA_TRAINING=off MINI_KAFKA_CACHE="$directory"
"$home/mini-kafka" completion >"$for_bash/mini-kafka"
# zsh runs its file during the first completion, when compinit has already run.
{
    echo '#compdef mini-kafka'
    grep -vw compinit "$for_bash/mini-kafka"
    sed -n 's/^complete \(.*\) mini-kafka$/_bash_complete \1/p' "$for_bash/mini-kafka"
} >"$for_zsh/_mini-kafka"

{
    printf '%s\n' '.TH MINI-KAFKA 1' '.SH NAME' "mini-kafka \\- small event broker with Kafka's model and protocol" '.SH DESCRIPTION' .nf
    "$home/mini-kafka" help | fold -s -w 72 | sed 's/-/\\-/g'
    printf '%s\n' .fi '.SH SEE ALSO' 'The manual is in /usr/share/doc/mini\-kafka/manual.'
} | gzip -9n >"$pages/mini-kafka.1.gz"

# Debian wants a script to be executable exactly if it names its interpreter.
find "$home" -name '*.sh' | while read -r script; do
    if [ "$(head -c 2 "$script")" = '#!' ]; then chmod +x "$script"; else chmod a-x "$script"; fi
done
chmod -R u=rwX,go=rX "$root"
tar -cf "$directory/data.tar" --owner=root:0 --group=root:0 -C "$root" etc lib usr

# For dpkg, 1.0.0~rc.1 is older than 1.0.0, but 1.0.0-rc.1 is newer.
cp -R "$here/control" "$directory"
sed "s/@VERSION@/$(echo "$version" | tr - '~')/" "$here/control/control" >"$directory/control/control"
