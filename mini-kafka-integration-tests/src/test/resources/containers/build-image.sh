#!/bin/sh
# Builds the Dockerfile of the archive: build-image.sh BASE_IMAGE ARCHIVE DIRECTORY [EXECUTABLE]
# With the native executable, it takes the image that a release would have instead.
# The image's files go to DIRECTORY/root, and its configuration to DIRECTORY/image.json.
# BuiltImage runs this script as root, in namespaces that end with it and have no network.
set -eu
umask 022

base=$1
archive=$2
result=$3
executable=${4:-}
work=$result/work
package=$(realpath ../mini-kafka-native/package.sh)

# The storage disappears with the mount namespace, even if the build is killed.
mkdir "$work"
mount -t tmpfs work "$work"
cd "$work"
mkdir archive lower upper scratch merged

# The driver vfs works everywhere, but copies all files for each layer and container.
driver=vfs
if mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=scratch trial merged; then
    driver=overlay
fi

buildah() {
    TMPDIR=$work command buildah --root "$work/storage" --runroot "$work/run" --storage-driver "$driver" "$@"
}

mount -t tmpfs cache /var/cache # to resolve a name, buildah locks a file there, which needs the real root
if [ -n "$executable" ]; then
    NATIVE_BASE_IMAGE=docker-archive:$base TMPDIR=$work "$package" "$executable" "$archive" "$result"
    gzip -dc "$result"/*-native-image.tar.gz >image.tar # unlike Docker, this buildah reads no compressed file
    buildah tag "$(buildah pull --quiet docker-archive:image.tar)" mini-kafka
else
    ip link set lo up # the Dockerfile starts a broker for the training
    cd archive
    tar -xzf "$archive" --strip-components=1 --no-same-owner
    buildah pull --quiet "docker-archive:$base"
    buildah build --isolation chroot --pull-never --format docker -t mini-kafka -f config/Dockerfile .
fi
buildah inspect --type image mini-kafka >"$result/image.json"
buildah from --pull-never --name built mini-kafka
root=$(buildah mount built)
cp -a "$root" "$result/root"
