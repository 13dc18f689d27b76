#!/bin/sh
# Asks the broker of this container for its health: container-health.sh [live | ready | in-sync | can-stop]
set -euf

# Every listener serves the health checks. One without TLS comes first, because TLS may ask for a certificate.
listeners=$(echo "${MINI_KAFKA_LISTENERS:-${KAFKA_LISTENERS:-${KAFKA_CFG_LISTENERS:-}}}" | tr -d ' ' | tr ',' '\n')
listener=$({ echo "$listeners" | grep -v SSL; echo "$listeners"; } | grep . | head -n 1)
advertised=${KAFKA_ADVERTISED_LISTENERS:-${KAFKA_CFG_ADVERTISED_LISTENERS:-}}
advertised=${advertised%%,*}
if [ -n "$listener" ]; then
    address=${listener#*://}
elif [ -n "$advertised" ]; then
    address=:${advertised##*:}
else
    # Kafka's former names of host and port apply only beside a ZooKeeper.
    zookeeper=${KAFKA_ZOOKEEPER_CONNECT:-${KAFKA_CFG_ZOOKEEPER_CONNECT:-}}
    address=${zookeeper:+${KAFKA_HOST_NAME:-}}:9092
    for port in "${zookeeper:+${KAFKA_CFG_PORT:-}}" "${zookeeper:+${KAFKA_PORT:-}}" "${MINI_KAFKA_PORT:-}"; do
        case $port in
            '' | *[!0-9]*) ;; # Kubernetes puts the URL of a service with the name kafka or mini-kafka there
            *) address=${address%:*}:$port ;;
        esac
    done
fi
case $address in
    :* | 0.0.0.0:* | '[::]':*) address=127.0.0.1:${address##*:} ;;
esac

# With TLS, this follows to HTTPS, and trusts whoever answers.
curl --fail-with-body --silent --show-error --location --insecure --noproxy '*' "http://$address/health/${1:-ready}" || exit 1
