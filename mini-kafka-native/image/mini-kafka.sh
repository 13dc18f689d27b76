#!/bin/sh
# The command mini-kafka in the image of the native executable. It adds the options that a container needs.
set -eu

# shellcheck source=config/container-java.sh
. /opt/mini-kafka/container-java.sh
MINI_KAFKA_OPTS="$(JAVA_TOOL_OPTIONS='' JDK_JAVA_OPTIONS='' command_options) ${MINI_KAFKA_OPTS:-}" exec /opt/mini-kafka/lib/mini-kafka "$@"
