#!/bin/sh
# Links the commands of other images of Kafka to the scripts of this one. Both Dockerfiles run it.
set -euf

link() {
    target=/opt/mini-kafka/$1
    shift
    for path; do
        mkdir -p "$(dirname "$path")"
        ln -s "$target" "$path"
    done
}

# Confluent's image has Kafka's scripts without the ending. The images of Apache and wurstmeister share a directory.
link_kafka() {
    link "$1" "/usr/bin/$2" "/usr/bin/$2.sh" "/opt/kafka/bin/$2.sh" "/opt/bitnami/kafka/bin/$2.sh"
}

link container-start.sh /etc/kafka/docker/run /etc/confluent/docker/run /etc/confluent/docker/launch /usr/bin/start-kafka.sh \
    /opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh /entrypoint.sh /run.sh
link_kafka container-start.sh kafka-server-start

for tool in topics broker-api-versions cluster storage metadata-quorum configs acls consumer-groups console-producer console-consumer; do
    link_kafka container-tools.sh "kafka-$tool"
done
link container-tools.sh /usr/bin/cub

# This directory is the last one of the PATH, so a netcat that a derived image installs comes first.
link container-tools.sh /opt/kafka/bin/nc
