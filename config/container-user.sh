#!/bin/sh
# Adds the user of an image, and the directories that it may write to. Both Dockerfiles run it.
set -eu

useradd --uid 10001 --no-create-home mini-kafka
# A new volume gets the owner of the directory at which it is mounted. Other images of Kafka have their volumes at these.
# A container that runs with another user id has the group 0.
install -d -o mini-kafka -g 0 -m 775 /var/lib/kafka /bitnami /bitnami/kafka /kafka
install -d -o mini-kafka -g 0 -m 770 /data /var/lib/kafka/data /bitnami/kafka/data
# Each user may write to these, as to /tmp itself, because a container may run as another user.
install -d -o mini-kafka -m 1777 /tmp/kraft-combined-logs /tmp/kafka-logs
