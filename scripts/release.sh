#!/usr/bin/env bash
# Builds all files of a release. docs/internals/releasing.md lists them, and says how to publish them.
set -euo pipefail
umask 022

usage='Usage: scripts/release.sh [--native[=FILE]] VERSION [DIRECTORY]

Builds the last commit as VERSION, such as 1.2.0 or 1.2.0-rc.1. It runs no test suite, and publishes nothing.
DIRECTORY must be new or empty. The default is mini-kafka-distribution/target/release-VERSION.
--native adds the native executable and its image. That needs buildah, and what scripts/build-native.sh --help names.
--native=FILE takes an executable that build-native.sh has built from the same commit and version, such as a tested one.'

refuse() {
    echo "release.sh: $1" >&2
    exit 2
}

check_request() {
    local number='(0|[1-9][0-9]*)' program
    local word="($number|[A-Za-z][A-Za-z0-9]*)"
    [[ $version =~ ^$number\.$number\.$number(-$word(\.$word)*)?$ ]] ||
        refuse "the version is '$version'; it must look like 1.2.0 or 1.2.0-rc.1"
    [[ ! -e $directory || -z $(ls -A "$directory") ]] || refuse "$directory is not an empty directory; delete it, or name another"
    for program in git mvn helm sha256sum; do
        command -v $program >/dev/null || refuse "$program is not on the PATH; a release needs git, Maven, Helm and sha256sum"
    done
    if [ -n "$native" ]; then
        command -v buildah >/dev/null || refuse "buildah is not on the PATH; --native needs it for the image"
        [ -n "$executable" ] || "$checkout/scripts/build-native.sh" --check
    fi
    [ -e "$checkout/.git" ] || refuse "$checkout is not a Git clone; a release is built from a commit"
    git -C "$checkout" diff --quiet HEAD || refuse "$checkout has changes that the release would lack; commit or stash them"
}

check_executable() {
    local actual expected="mini-kafka $version (commit $commit)"
    [[ -f $executable && -x $executable ]] || refuse "$executable is not an executable file"
    [ -f "$executable-notices/release" ] || refuse "$executable-notices is missing; scripts/build-native.sh writes it beside the executable"
    actual=$("$executable" --version) || refuse "$executable does not run on this machine"
    [ "$actual" = "$expected" ] || refuse "$executable is '$actual'; this release needs '$expected'"
    "$checkout/mini-kafka-native/check-glibc.sh" "$executable"
    echo "It contains Java $(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$executable-notices/release")."
}

# The copy has no files of earlier builds, and its manual shows the coordinates of the release.
copy_sources() {
    local usual
    git -C "$checkout" archive HEAD | tar -x --no-same-permissions
    usual=$(sed -n 's|.*<revision>\(.*\)</revision>|\1|p' pom.xml)
    find README.md docs -name '*.md' -exec sed -i "s/${usual//./\\.}/$version/g" {} +
}

# Maven deploys to a directory. Tests are compiled because the test kit contains some of their classes.
build() {
    mvn -B deploy -Prelease -pl '!mini-kafka-integration-tests' -DskipTests -Dmaven.install.skip \
        "${identity[@]}" "-DaltDeploymentRepository=release::file:$work/deployed"
    mv mini-kafka-distribution/target/mini-kafka*.{tar.gz,deb,cdx.json} "$files"
    helm package mini-kafka-distribution/helm/mini-kafka --version "$version" --app-version "$version" --destination "$files"
}

add_native() {
    if [ -z "$executable" ]; then
        executable=$work/mini-kafka
        MAVEN_ARGUMENTS=${identity[*]} scripts/build-native.sh "$executable"
        check_executable
    fi
    "$executable" demo
    mini-kafka-native/package.sh "$executable" "$files/mini-kafka-$version.tar.gz" "$files"
}

# The public modules are the bill of materials and those that it lists.
collect_public_modules() {
    mkdir -p "$files/maven/io/minikafka"
    sed -n '/<\/parent>/,$ s|.*<artifactId>\(mini-kafka-.*\)</artifactId>|\1|p' mini-kafka-bom/pom.xml | while read -r module; do
        mv "$work/deployed/io/minikafka/$module" "$files/maven/io/minikafka"
    done
}

native='' executable=''
arguments=()
for argument; do
    case $argument in
        --native) native=yes ;;
        --native=?*) native=yes executable=$(realpath -m -- "${argument#*=}") ;;
        *) arguments+=("$argument") ;;
    esac
done
set -- "${arguments[@]}"
case $#:${1:-}:${2:-}: in
    *:-h:* | *:--help:*) echo "$usage" && exit ;;
    *:-*) refuse "the arguments are '$*'; the only options are --native and --help" ;;
    [12]:*) ;;
    *) echo "$usage" >&2 && exit 2 ;;
esac
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
version=$1
directory=$(realpath -m -- "${2:-$checkout/mini-kafka-distribution/target/release-$version}")
check_request
commit=$(git -C "$checkout" rev-parse --short=12 HEAD)
identity=("-Drevision=$version" "-Dcommit=$commit")
[ -z "$executable" ] || check_executable
mkdir -p "$directory"

work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
files=$work/files
mkdir "$work/sources" "$files"
cd "$work/sources"
copy_sources
build
[ -z "$native" ] || add_native
collect_public_modules

cd "$files"
find -- * -type f | LC_ALL=C sort | xargs sha256sum >"$work/SHA256SUMS"
mv -- * "$work/SHA256SUMS" "$directory" # the checksums come last, and so mark a complete release
echo "Mini Kafka $version is in $directory. Nothing was published."
