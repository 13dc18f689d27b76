#!/bin/sh
# Builds the Debian package of an earlier release unless the cache has it, and copies it: released-package.sh COMMIT FILE
set -eu

cached=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/package-$1.deb
if [ ! -f "$cached" ]; then
    sources=$(mktemp -d)
    trap 'rm -rf "$sources"' EXIT
    git -C "$(git rev-parse --show-toplevel)" archive --output="$sources/sources.tar" "$1"
    tar -xf "$sources/sources.tar" -C "$sources"
    (cd "$sources" && mvn -B -q -Dmaven.test.skip=true -Dspotless.check.skip=true -Dmdep.analyze.skip=true \
        -Prelease -pl mini-kafka-distribution -am package)
    mkdir -p "$(dirname "$cached")"
    cp "$sources"/mini-kafka-distribution/target/*.deb "$cached.$$"
    mv "$cached.$$" "$cached"
fi
cp "$cached" "$2"
