#!/bin/sh
# Removes the brokers with an id of REPLICAS or more from the cluster, which moves their partitions to the others.
# Helm runs it before it changes the StatefulSet, and changes nothing if it fails. templates/scale-down.yaml sets the variables.
set -euf
umask 077
cd /var/tmp

echo "security.protocol=$PROTOCOL" >client.properties
if [ -n "${TRUSTED:-}" ]; then
    printf '%s\n' "$TRUSTED" >trusted.pem
    echo "ssl.truststore.location=$PWD/trusted.pem" >>client.properties
fi
if [ -n "${PASSWORD:-}" ]; then
    printf '%s' "$PASSWORD" >password
    printf '%s\n' user=admin "password=\${file:$PWD/password}" >>client.properties
fi
staying=$(seq -s , -f "$NAME-%g.$DOMAIN:9092" 0 $((REPLICAS - 1)))

cluster() {
    mini-kafka cluster "$@" --bootstrap-server "$staying" --command-config client.properties
}

# FORMER_REPLICAS is outdated in a rollback, and 0 if the chart was rendered without access to Kubernetes.
deletes_pods() {
    [ "$FORMER_REPLICAS" -gt "$REPLICAS" ] || getent hosts "$NAME-$REPLICAS.$DOMAIN" >/dev/null
}

refuse() {
    echo "The pods stay as they are, because $1. Solve that, and run the same Helm command again." >&2
    exit 1
}

while described=$(cluster describe --json); do
    highest=$(printf '%s\n' "$described" | grep -o '"id":[0-9]*' | cut -d : -f 2 | sort -n | tail -n 1)
    if [ "$highest" -lt "$REPLICAS" ]; then
        echo "No broker with an id of $REPLICAS or more belongs to the cluster."
        exit
    fi
    cluster remove "$highest" --yes || refuse "broker $highest was not removed"
done

if deletes_pods; then
    refuse "the cluster does not answer, and the brokers from id $REPLICAS on may have the only copy of some records"
fi
# The upgrade may be the one that repairs the cluster.
echo "The cluster does not answer. The change goes on, because it does not scale down."
