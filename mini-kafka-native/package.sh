#!/usr/bin/env bash
# Makes the archive and the image of the native executable: package.sh EXECUTABLE ARCHIVE DIRECTORY
# EXECUTABLE comes from scripts/build-native.sh. ARCHIVE is mini-kafka-VERSION.tar.gz, which has the manual and the notices.
# NATIVE_BASE_IMAGE replaces the base of the Dockerfile.
set -euo pipefail
umask 022
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
executable=$1 archive=$2 directory=$3
plain=$(basename "$archive" .tar.gz)
name=$plain-native-linux-x86_64

work=$(mktemp -d)
buildah() {
    TMPDIR=$work command buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs "$@"
}
trap 'buildah rmi --all --force >/dev/null; rm -rf "$work"' EXIT
home=$work/$name
mkdir "$home"

tar -xzf "$archive" -C "$home" --no-same-owner --strip-components=1 --wildcards \
    "$plain"/{NOTICE,README.md,CHANGELOG.md,docs,licenses,config/{container-\*.sh,\*.properties,logback.xml}}
install -m 755 "$executable" "$home/mini-kafka"
cp -R "$executable-notices/." "$home/licenses/java"
install -m 644 "$here/image/Dockerfile" "$home"
install -m 755 "$here/image/mini-kafka.sh" "$home/config"
tar -czf "$directory/$name.tar.gz" --owner=0 --group=0 --numeric-owner -C "$work" "$name"

buildah build --isolation chroot --format docker ${NATIVE_BASE_IMAGE:+--build-arg "BASE=$NATIVE_BASE_IMAGE"} -t native "$home"
buildah push --quiet native "docker-archive:$work/image.tar:mini-kafka-native:${plain#mini-kafka-}"
gzip -c "$work/image.tar" >"$directory/$plain-native-image.tar.gz"
