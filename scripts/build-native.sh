#!/usr/bin/env bash
# Builds the native executable. docs/internals/native-executable.md explains the steps.
set -euo pipefail

usage='Usage: scripts/build-native.sh [FILE | --check]

Builds the broker and all commands into one executable for Linux on x86-64.
The default of FILE is .build/native/mini-kafka. docs/install.md says how much memory and time a build needs.

It uses the command native-image of GraalVM 25, from GRAALVM_HOME or the PATH. Without that, it assembles the builder on Debian
from a JDK 25 with lib/src.zip, which JDK25_HOME may name. Both ways need Maven, gcc and the static zlib (zlib1g-dev).
--check only looks for these. MAVEN_ARGUMENTS has further arguments for Maven.'

refuse() {
    echo "build-native.sh: $1" >&2
    exit 2
}

require() {
    local program
    for program; do
        command -v "$program" >/dev/null || refuse "$program is not on the PATH; the build needs $*"
    done
}

# Sets $jdk, and $native_image if GraalVM is installed.
find_builder() {
    native_image=$(PATH=${GRAALVM_HOME:+$GRAALVM_HOME/bin:}$PATH command -v native-image) || native_image=
    if [ -n "$native_image" ]; then
        [[ $("$native_image" --version) == 'native-image 25'* ]] || refuse "$native_image is not that of GraalVM 25"
        jdk=$(realpath "$native_image")
        jdk=${jdk%/bin/native-image}
        jdk=${jdk%/lib/svm}
        return
    fi
    [ -z "${GRAALVM_HOME:-}" ] || refuse "GRAALVM_HOME is $GRAALVM_HOME, where there is no bin/native-image"
    [ -f /usr/share/keyrings/debian-archive-keyring.gpg ] || refuse "install GraalVM 25; only on Debian can this script do without it"
    require apt-get unzip xz
    local candidates=("${JAVA_HOME:-}" /usr/lib/jvm/*)
    [ -z "${JDK25_HOME:-}" ] || candidates=("$JDK25_HOME")
    for jdk in "${candidates[@]}"; do
        if [ -f "$jdk/lib/src.zip" ] && grep -q '^JAVA_VERSION="25' "$jdk/release"; then return; fi
    done
    refuse "there is neither GraalVM 25 nor a JDK 25 with lib/src.zip; set GRAALVM_HOME or JDK25_HOME"
}

make_input() {
    local module arguments jars=()
    read -ra arguments <<<"${MAVEN_ARGUMENTS:-}"
    mvn -B package -Pnative -DskipTests -am -pl mini-kafka-native,mini-kafka-quorum,mini-kafka-formats,mini-kafka-s3,mini-kafka-oidc,dev/native \
        "${arguments[@]}"
    for module in native broker cli quorum formats s3 oidc; do jars+=("mini-kafka-$module/target/mini-kafka-$module.jar"); done
    "$jdk/bin/java" -cp "dev/native/target/classes:$(cat dev/native/target/class-path.txt)" io.minikafka.nativeinput.Main \
        "$work/input.jar" "${jars[@]}"
    gcc -c -O2 -fPIC -msse4.2 -Wall -Werror mini-kafka-native/src/main/c/crc32c.c -o "$work/crc32c.o"
}

# The assembled builder is kept until its scripts, GraalVM's version or the JDK change.
assembled_builder() {
    local version directory
    version=$(sed -n 's|.*<graalvm.version>\(.*\)</graalvm.version>|\1|p' pom.xml)
    directory=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/graalvm-$version-$(cat dev/native/builder/{assemble.sh,*.c} "$jdk/release" | cksum | tr ' ' -)
    if [ ! -f "$directory/exports" ]; then
        rm -rf "$directory"
        JAVA_HOME=$jdk dev/native/builder/assemble.sh "$version" "$directory" >&2 || return
    fi
    echo "$directory"
}

compile() {
    local options builder main=io.minikafka.executable.Main
    mapfile -t options < <(grep '^-' mini-kafka-native/native-image.options)
    options+=("-H:NativeLinkerOption=$work/crc32c.o")
    export LC_ALL=C.UTF-8 # the executable keeps the builder's encoding of arguments and file names
    if [ -n "$native_image" ]; then
        "$native_image" --no-fallback -H:+UnlockExperimentalVMOptions "${options[@]}" -H:-UnlockExperimentalVMOptions \
            -cp "$work/input.jar" -o "$work/mini-kafka" $main
    else
        builder=$(assembled_builder)
        JAVA_HOME=$jdk dev/native/builder/run.sh "$builder" "$work/input.jar" $main "$work/mini-kafka" "${options[@]}"
    fi
}

# The executable contains code of the JDK and of GraalVM, which have the same licence.
write_notices() {
    rm -rf "$output-notices"
    mkdir "$output-notices"
    cp -L "$jdk"/legal/java.base/* "$output-notices"
    cp -Ln "$jdk"/legal/java.xml/*.md "$jdk/release" "$output-notices"
    [ -z "$native_image" ] || find "$jdk" -maxdepth 1 -name '*LICENSE*' -exec cp -L {} "$output-notices" ';'
    chmod -R u+w "$output-notices"
}

case $#:${1:-} in
    1:-h | 1:--help) echo "$usage" && exit ;;
    0: | 1:--check | 1:[!-]*) ;;
    *) echo "$usage" >&2 && exit 2 ;;
esac
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ "$(uname -sm)" = 'Linux x86_64' ] || refuse "this machine is $(uname -sm); the executable is only for Linux on x86-64"
require mvn gcc
[ -f "$(gcc -print-file-name=libz.a)" ] || refuse "gcc finds no libz.a; on Debian and Ubuntu, install zlib1g-dev"
find_builder
[ "${1:-}" != --check ] || exit 0
output=$(realpath -m -- "${1:-$checkout/.build/native/mini-kafka}")
[ ! -d "$output" ] || refuse "$output is a directory; name the file to write"
mkdir -p "${output%/*}"
[ -w "${output%/*}" ] || refuse "this user cannot write to ${output%/*}"

work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
cd "$checkout"
make_input
compile
mv -f "$work/mini-kafka" "$output"
write_notices
echo "The executable is $output. Pass it on only together with NOTICE and $output-notices."
[ -n "$native_image" ] || echo "It comes from the assembled builder, which nobody supports. Publish only what GraalVM has built."
