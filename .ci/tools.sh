# shellcheck shell=bash
# Installs the programs that the tests need, and exports the variables by which the tests find them. .ci/run sources this file.

have() {
    command -v "$1" >/dev/null
}

install() {
    if [ -z "${apt_is_up_to_date:-}" ]; then
        as_root apt-get update -q
        apt_is_up_to_date=yes
    fi
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

have chromium || install chromium
have chromedriver || install chromium-driver
have promtool || install prometheus
# Kafka's clients in other languages.
have kcat || install kcat
have jq || install jq
/usr/bin/python3 -c 'import confluent_kafka, kafka' 2>/dev/null || install python3-confluent-kafka python3-kafka
[ -d /usr/share/gocode/src/github.com/Shopify/sarama ] || install golang-github-shopify-sarama-dev
have go || install golang-go
# Networks that are cut between the brokers of a cluster; only root can have them.
have ip || install iproute2
have nft || install nftables
# The image and its base.
have buildah || install buildah
[ -x /usr/sbin/debootstrap ] || install debootstrap
have curl || install curl
have openssl || install openssl
have rsync || install rsync
have shellcheck || install shellcheck
NODE_PATH=$(npm root --global)
export NODE_PATH
[ -d "$NODE_PATH/kafkajs-snappy" ] ||
    as_root npm install --global --no-audit --no-fund kafkajs@2.2.4 kafkajs-snappy@1.1.0
# Clients of the schema registry. Debian's confluent-kafka is too old for them.
[ -d "$NODE_PATH/@kafkajs/confluent-schema-registry" ] ||
    as_root npm install --global --no-audit --no-fund --ignore-scripts \
        @confluentinc/schemaregistry@1.10.1 @kafkajs/confluent-schema-registry@4.1.0
# The schema of OpenRPC documents, and that of JSON Schema to which it refers.
[ -d "$NODE_PATH/@open-rpc/meta-schema" ] ||
    as_root npm install --global --no-audit --no-fund --ignore-scripts \
        @open-rpc/meta-schema@1.14.9 @json-schema-tools/meta-schema@1.8.3
python=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/python
export MINI_KAFKA_TEST_PYTHON=$python/bin/python
if ! "$MINI_KAFKA_TEST_PYTHON" -c 'import confluent_kafka.schema_registry.protobuf' 2>/dev/null; then
    rm -rf "$python"
    if have micromamba; then
        micromamba create -q -y -p "$python" -c conda-forge python-confluent-kafka=2.14 \
            attrs authlib cachetools fastavro googleapis-common-protos httpx jsonschema orjson protobuf
    else
        install python3-venv
        /usr/bin/python3 -m venv "$python"
        "$python/bin/pip" install -q 'confluent-kafka[avro,json,protobuf]==2.14.*'
    fi
fi
# The S3 store for the tests of the bucket.
seaweedfs=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/seaweedfs
export MINI_KAFKA_TEST_WEED=$seaweedfs/bin/weed
if [ ! -x "$MINI_KAFKA_TEST_WEED" ]; then
    if have micromamba; then
        rm -rf "$seaweedfs"
        micromamba create -q -y -p "$seaweedfs" -c conda-forge seaweedfs=4.18
    elif have weed; then
        MINI_KAFKA_TEST_WEED=weed
    else
        echo "The tests with SeaweedFS are skipped, because neither weed nor micromamba is on the PATH."
        MINI_KAFKA_TEST_WEED=none
    fi
fi

# Puts a program of conda-forge on the PATH: from_conda PROGRAM PACKAGE=VERSION. Without micromamba, it must be there already.
from_conda() {
    local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/${2/=/-}
    if [ ! -x "$prefix/exported/$1" ] && have micromamba; then
        [ -d "$prefix/exported" ] || { rm -rf "$prefix" && micromamba create -q -y -p "$prefix" -c conda-forge "$2"; } || return
        # The programs of the package's dependencies must not hide those of the system.
        mkdir -p "$prefix/exported"
        ln -sf "../bin/$1" "$prefix/exported/$1"
    fi
    PATH=$prefix/exported:$PATH
    have "$1" || echo "The tests that need $1 will fail, because neither $1 nor micromamba is on the PATH." >&2
}

# The JDK that runs under Wine. Without micromamba, MINI_KAFKA_TEST_WINDOWS_JDK must name one.
windows_jdk() {
    local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/openjdk-25-win-64
    [ -z "${MINI_KAFKA_TEST_WINDOWS_JDK:-}" ] || return 0
    export MINI_KAFKA_TEST_WINDOWS_JDK=$prefix/Library/lib/jvm
    if [ ! -f "$MINI_KAFKA_TEST_WINDOWS_JDK/bin/java.exe" ] && have micromamba; then
        rm -rf "$prefix"
        micromamba create -q -y -p "$prefix" --platform win-64 -c conda-forge openjdk=25 || {
            echo "There is no JDK 25 for Windows. Name one in MINI_KAFKA_TEST_WINDOWS_JDK, or set that to none to skip Wine." >&2
            return 1
        }
    fi
}

# The identity provider, from Maven's repository.
keycloak() {
    local version=26.7.3 cache=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka
    export MINI_KAFKA_TEST_KEYCLOAK=$cache/keycloak-$version
    if [ ! -d "$MINI_KAFKA_TEST_KEYCLOAK" ]; then
        have unzip || install unzip
        rm -rf "$cache/keycloak-download"
        mvn -B -q -N dependency:copy "-Dartifact=org.keycloak:keycloak-quarkus-dist:$version:zip" "-DoutputDirectory=$cache/keycloak-download"
        unzip -q "$cache/keycloak-download/keycloak-quarkus-dist-$version.zip" -d "$cache/keycloak-download"
        mv "$cache/keycloak-download/keycloak-$version" "$MINI_KAFKA_TEST_KEYCLOAK"
        rm -rf "$cache/keycloak-download"
    fi
}

# Kafka Connect with its libraries, and Debezium, which brings the JDBC driver; from Maven's repository.
connect() {
    local kafka=4.4.0 debezium=3.7.1.Final
    export MINI_KAFKA_TEST_CONNECT=${XDG_CACHE_HOME:-$HOME/.cache}/mini-kafka/connect-$kafka-debezium-$debezium
    [ ! -d "$MINI_KAFKA_TEST_CONNECT" ] || return 0
    local download=$MINI_KAFKA_TEST_CONNECT-download
    rm -rf "$download"
    mkdir -p "$download/plugins"
    cat >"$download/pom.xml" <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.minikafka</groupId><artifactId>connect</artifactId><version>0</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId><version>$kafka</version></dependency>
  </dependencies>
</project>
POM
    mvn -B -q -f "$download/pom.xml" dependency:copy-dependencies dependency:copy "-DoutputDirectory=$download/libs" \
        "-Dartifact=io.debezium:debezium-connector-postgres:$debezium:tar.gz:plugin"
    tar -xzf "$download"/libs/debezium-*.tar.gz -C "$download/plugins"
    mv "$download" "$MINI_KAFKA_TEST_CONNECT"
}

# Installs the large programs that only this suite needs.
install_tools_of() {
    case $1 in
        install | projects) # what users of an older Java see
            compgen -G '/usr/lib/jvm/java-17-openjdk-*/bin/java' >/dev/null || install openjdk-17-jre-headless
            MINI_KAFKA_TEST_JDK_17=$(printf '%s\n' /usr/lib/jvm/java-17-openjdk-* | head -n 1)
            export MINI_KAFKA_TEST_JDK_17
            ;;
    esac
    case $1 in
        browser)
            [ -x /usr/sbin/nginx ] || install nginx
            [ -d "$NODE_PATH/axe-core" ] || as_root npm install --global --no-audit --no-fund --ignore-scripts axe-core@4.14.2
            ;;
        databases)
            compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || install postgresql
            MINI_KAFKA_TEST_POSTGRES=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)
            export MINI_KAFKA_TEST_POSTGRES
            from_conda duckdb duckdb-cli=1.5
            connect
            ;;
        disk)
            have gcc || install gcc libc6-dev
            have pkg-config || install pkg-config
            pkg-config --exists fuse3 || install libfuse3-dev
            [ -x /usr/sbin/mkfs.ext4 ] || install e2fsprogs
            ;;
        install)
            from_conda helm kubernetes-helm=4.2
            from_conda actionlint actionlint=1.7
            have readelf || install binutils
            ;;
        keycloak)
            keycloak
            [ -d "$NODE_PATH/oidc-provider" ] || as_root npm install --global --no-audit --no-fund --ignore-scripts oidc-provider@9.17.0
            ;;
        native)
            have gcc || install gcc libc6-dev
            [ -f "$(gcc -print-file-name=libz.a)" ] || install zlib1g-dev
            have unzip || install unzip
            have xz || install xz-utils
            ;;
        portable)
            have bsdtar || install libarchive-tools
            have wine || install wine wine64
            windows_jdk
            ;;
        container)
            have systemd-nspawn || install systemd-container
            have lintian || install lintian
            from_conda helm kubernetes-helm=4.2
            from_conda etcd etcd=3.4
            from_conda kubectl kubernetes-client=1.34
            from_conda kube-apiserver kubernetes-server=1.34
            from_conda kube-controller-manager kubernetes-server=1.34
            ;;
    esac
}
