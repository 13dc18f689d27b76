#!/bin/bash
# Does what health checks and init services ask of Kafka's scripts, cub and nc. Links give it those names, and
# docs/reference/containers.md lists what each one does. It refuses everything else, and names the command to use.
set -euf

# A compose file may replace the PATH.
PATH=$PATH${JAVA_HOME:+:$JAVA_HOME/bin}

readonly NOT_FOUND=4 # an exit code of the command line
tool=${0##*/}
tool=${tool%.sh}
instead='mini-kafka help'
servers=
config=()
patience=60 # seconds for which Kafka's tools wait for a broker

fail() {
    echo "$tool: $1" >&2
    exit "${2:-1}"
}

refuse() {
    fail "$1 is not supported in the image of Mini Kafka; use $instead" 2
}

# Sets $words to the arguments, with --name=value as two words.
split_options() {
    words=()
    for word; do
        case $word in
            --*=*) words+=("${word%%=*}" "${word#*=}") ;;
            *) words+=("$word") ;;
        esac
    done
}

# Moves the next word to $word, and fails if there is none.
next() {
    [ ${#words[@]} -gt 0 ] || return 1
    word=${words[0]}
    words=("${words[@]:1}")
}

# Moves the value of the option in $word to $word.
value() {
    next || fail "$word needs a value" 2
}

# Kafka's clients also take addresses such as PLAINTEXT://kafka:9092 and :9092.
take_servers() {
    value
    servers=$(sed -E 's# ##g; s#[A-Za-z0-9_-]+://##g; s#(^|,):#\1localhost:#g' <<<"$word")
}

take_config() {
    value
    [ -r "$word" ] || fail "the file $word cannot be read" 2
    config=(--command-config "$word")
    local millis
    millis=$(sed -nE 's/^\s*default\.api\.timeout\.ms\s*[=:]\s*([0-9]+)\s*$/\1/p' "$word" | tail -n 1)
    [ -z "$millis" ] || patience=$(((10#$millis + 999) / 1000))
}

# Arguments: host, port, seconds.
is_open() {
    # shellcheck disable=SC2016 # the inner shell expands them
    timeout "$3" bash -c ': <>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null
}

# Init services rely on Kafka's tools to wait for a broker, whereas the command line fails at once.
await_port() {
    [ -n "$servers" ] || fail "--bootstrap-server HOST:PORT is missing" 2
    local server host
    while ((SECONDS < patience)); do
        for server in ${servers//,/ }; do
            [[ $server =~ ^\[?([^]]+)\]?:([0-9]+)$ ]] || fail "$server is not HOST:PORT" 2
            host=${BASH_REMATCH[1]}
            ! is_open "$host" "${BASH_REMATCH[2]}" 2 || return 0
        done
        sleep 0.5
    done
}

# Runs the command line. The container's options for Java are for the broker: they have its heap, and agents that open ports.
cli() {
    await_port
    local options program=(/opt/mini-kafka/mini-kafka)
    if [ ! -x /opt/mini-kafka/lib/mini-kafka ]; then # only the image of the native executable has this file
        # shellcheck source=config/container-java.sh
        . /opt/mini-kafka/container-java.sh
        mapfile -t options < <(JAVA_TOOL_OPTIONS='' JDK_JAVA_OPTIONS='' command_options)
        program=(java -Xmx128m -XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 "${options[@]}"
            -jar /opt/mini-kafka/lib/mini-kafka-cli.jar)
    fi
    env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS -u MINI_KAFKA_OPTS \
        "${program[@]}" "$1" "$2" --bootstrap-server "$servers" "${config[@]}" \
        --timeout "$((patience - SECONDS > 2 ? patience - SECONDS : 2))" "${@:3}"
}

metadata() {
    cli rpc metadata --json '{"topics":[]}'
}

topics() {
    instead='mini-kafka topics'
    local action='' topic='' internal=--internal if_exists='' of_create=() status=0
    while next; do
        case $word in
            --bootstrap-server) take_servers ;;
            --command-config) take_config ;;
            --list | --create | --describe | --delete)
                [ -z "$action" ] || refuse "$action with $word"
                action=$word
                ;;
            --topic)
                [ -z "$topic" ] || refuse "a second --topic"
                value
                topic=$word
                [[ $topic =~ ^[A-Za-z0-9._-]+$ ]] || refuse "the pattern '$topic'"
                ;;
            --partitions | --replication-factor | --config)
                of_create+=("$word")
                value
                of_create+=("$word")
                ;;
            --if-not-exists) of_create+=("$word") ;;
            --if-exists) if_exists=yes ;;
            --exclude-internal) internal= ;;
            --zookeeper) instead='--bootstrap-server HOST:PORT, or mini-kafka topics' refuse "$word" ;;
            *) refuse "$word" ;;
        esac
    done
    [ "$action" = --create ] || [ ${#of_create[@]} -eq 0 ] || refuse "${of_create[0]} without --create"
    case $action:$topic in
        --list:*) cli topics list --names ${internal:+"$internal"} -- ${topic:+"$topic"} || status=$? ;;
        --create:?*) cli topics create "${of_create[@]}" -- "$topic" || exit ;;
        --describe:?*) cli topics describe -- "$topic" || status=$? ;;
        --describe:)
            if_exists=yes
            cli topics describe '*' || status=$?
            ;;
        --delete:?*) cli topics delete --yes -- "$topic" || status=$? ;;
        :*) refuse "a call without --list, --create, --describe or --delete" ;;
        *) fail "$action needs --topic" 2 ;;
    esac
    [ "$status:$if_exists" = $NOT_FOUND:yes ] || exit "$status"
}

api_versions() {
    instead='mini-kafka rpc apiVersions'
    while next; do
        case $word in
            --bootstrap-server) take_servers ;;
            --command-config) take_config ;;
            *) refuse "$word" ;;
        esac
    done
    cli rpc apiVersions --json
}

cluster_id() {
    instead='mini-kafka cluster'
    { next && [ "$word" = cluster-id ]; } || refuse "a command other than cluster-id"
    while next; do
        case $word in
            --bootstrap-server | -b) take_servers ;;
            --command-config | --config | -c) take_config ;;
            *) refuse "$word" ;;
        esac
    done
    local answer
    answer=$(metadata)
    [[ $answer =~ \"clusterId\":\"([^\"]+)\" ]] || fail "the broker has not told the id of its cluster: $answer"
    echo "Cluster ID: ${BASH_REMATCH[1]}"
}

# cub kafka-ready BROKERS SECONDS waits until the cluster has so many brokers.
kafka_ready() {
    instead='cub kafka-ready -b HOST:PORT BROKERS SECONDS, or mini-kafka doctor'
    { next && [ "$word" = kafka-ready ]; } || refuse "a command other than kafka-ready"
    local numbers=() found
    while next; do
        case $word in
            -b | --bootstrap_broker_list) take_servers ;;
            -c | --config) take_config ;;
            '' | *[!0-9]*) refuse "$word" ;;
            *) numbers+=($((10#$word))) ;;
        esac
    done
    { [ ${#numbers[@]} -eq 2 ] && [ -n "$servers" ]; } || refuse "a call without -b and two numbers"
    patience=${numbers[1]}
    while :; do
        found=$(metadata | grep -o '"port":' | wc -l)
        ((found == 0 || found < numbers[0])) || return 0
        ((SECONDS < patience)) || fail "$found of ${numbers[0]} brokers are ready after $patience s"
        sleep 1
    done
}

random_uuid() {
    instead='the start command alone, because the broker prepares its data directory, and mini-kafka users for logins'
    [ "${words[*]}" = random-uuid ] || refuse "a command other than random-uuid"
    local id=-
    while [[ $id == -* ]]; do # it would look like an option
        id=$(head -c 16 /dev/urandom | base64 | tr '+/' '-_' | tr -d =)
    done
    echo "$id"
}

is_this_container() {
    local address
    address=$(getent ahosts "$1" | head -n 1 | cut -d ' ' -f 1)
    [[ $address == 127.* || " ::1 0.0.0.0 $(hostname -I) " == *" $address "* ]]
}

# nc -z HOST PORT. The broker opens its ports before it is ready, so a port of this container is also asked for that.
port_check() {
    instead='nc -z [-v] [-w SECONDS] HOST PORT, or container-health.sh'
    local scan='' verbose='' seconds=10 address=() status
    while next; do
        if [[ $word =~ ^-([zv]*)(w([0-9]*))?$ ]]; then
            [[ $word != *z* ]] || scan=yes
            [[ $word != *v* ]] || verbose=yes
            case $word in
                *w) value && seconds=$word ;;
                *w*) seconds=${word#*w} ;;
            esac
        else
            [[ $word != -* ]] || refuse "$word"
            address+=("$word")
        fi
    done
    [[ $scan && ${#address[@]} -eq 2 && ${address[1]} =~ ^[0-9]+$ ]] || refuse "a call without -z, a host and one port"
    local host=${address[0]} port=${address[1]}
    is_open "$host" "$port" "$seconds" || fail "cannot connect to $host port $port"
    if is_this_container "$host"; then
        [[ $host != *:* ]] || host=[$host]
        status=$(curl --silent --location --insecure --noproxy '*' --max-time "$seconds" --output /dev/null \
            --write-out '%{http_code}:%{exitcode}' "http://$host:$port/health/ready" || true)
        # 28 is a timeout. Other errors come from a listener that asks for a certificate.
        [[ $status != 503:* && $status != *:28 ]] || fail "the broker at $host port $port is not ready"
    fi
    [ -z "$verbose" ] || echo "Connection to $host $port port succeeded" >&2
}

split_options "$@"
case $tool in
    kafka-topics) topics ;;
    kafka-broker-api-versions) api_versions ;;
    kafka-cluster) cluster_id ;;
    kafka-storage) random_uuid ;;
    cub) kafka_ready ;;
    nc) port_check ;;
    kafka-metadata-quorum) instead='mini-kafka cluster describe, or container-health.sh' refuse "this script" ;;
    kafka-configs) instead='mini-kafka configs, mini-kafka users or mini-kafka quotas' refuse "this script" ;;
    kafka-acls) instead='mini-kafka acls' refuse "this script" ;;
    kafka-consumer-groups) instead='mini-kafka groups' refuse "this script" ;;
    kafka-console-producer) instead='mini-kafka produce' refuse "this script" ;;
    kafka-console-consumer) instead='mini-kafka consume' refuse "this script" ;;
    *) refuse "this name" ;;
esac
