#!/bin/sh
# Attacks brokers with a heap of 256 MB, and checks that other clients get their answers within 100 ms at the median, and 1 s at most.
# Nothing else may run on the machine. The profile "full" runs the same attacks for a second each, and only checks for answers.
#
#   attack.sh [SECONDS [TESTS]]    each attack for 5 seconds unless given; all of them, or such as 'AttacksTest#huge*'
set -eu
cd "$(dirname "$0")/.."
exec mvn -B verify -pl mini-kafka-integration-tests -am "-Dtest=${2:-*AttacksTest}" -Dsurefire.failIfNoSpecifiedTests=false \
    -Dminikafka.forks=1 -Dminikafka.quiet=true "-Dminikafka.attack.seconds=${1:-5}" -Djunit.jupiter.execution.timeout.mode=disabled \
    </dev/null
