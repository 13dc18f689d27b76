#!/bin/sh
# Clients write and read for a long time while brokers are killed again and again. Prints one line of counts, and ends with 1 if a
# record was lost, doubled or reordered. Each run draws a new seed unless one is given.
#
#   soak.sh [MINUTES [SEED]]                  topics of each kind on one broker; 10 minutes unless given
#   soak.sh --transactions [MINUTES [SEED]]   clients that copy records in transactions, and are killed too
#   soak.sh --cluster [--brokers N] [MINUTES [SEED [FAULT...]]]
#       three brokers, or N. Their network and a disk fail too if this runs as root and finds ip and nft
#   soak.sh --queues [MINUTES [SEED [SETUP...]]]
#       workers of a queue, which are killed too. The setups share the time: ONE_BROKER, THREE_BROKERS, POWER_CUTS and
#       POWER_CUTS_WITHOUT_SYNC. 480 minutes before a release
#   soak.sh --languages [KILLS [SEED]]
#       clients in Java, Python and JavaScript; 10 kills unless given. Needs python3-confluent-kafka, and kafkajs with
#       kafkajs-snappy on NODE_PATH
#
# Before a release, the simulations run with many more seeds than in the profile "full":
#
#   soak.sh --simulation [--transactions] [SEEDS [FIRST]]
#       a cluster, or transactions on one broker; 1,000,000 seeds unless given, on all cores. Names each seed that fails
set -eu
cd "$(dirname "$0")/.."
module=mini-kafka-integration-tests
program=io.minikafka.it.soak.Soak
case ${1:-} in
    --cluster)
        program=io.minikafka.it.soak.ClusterSoak
        shift
        ;;
    --queues)
        program=io.minikafka.it.soak.QueueSoak
        shift
        ;;
    --languages)
        program=io.minikafka.it.compatibility.Chaos
        shift
        ;;
    --simulation)
        module=mini-kafka-broker
        program=io.minikafka.broker.simulation.ManySeeds
        shift
        ;;
esac
mvn -B -q -pl $module -am test-compile dependency:build-classpath \
    -Dmdep.includeScope=test -Dmdep.outputFile=target/classpath </dev/null
exec java "-Dminikafka.seed=$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')" \
    -cp "$module/target/test-classes:$module/target/classes:$(cat $module/target/classpath)" "$program" "$@"
