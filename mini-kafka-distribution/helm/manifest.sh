#!/bin/sh
# Prints config/kubernetes.yaml, which is the chart with its default values and without its hook.
set -eu

objects=$(helm template kafka "$(dirname "$0")/mini-kafka" --no-hooks --kube-version 1.28.0)
cat <<TEXT
# Three brokers in Kubernetes 1.28 or newer. Set the image, and run: kubectl apply -f config/kubernetes.yaml
# Clients in the cluster connect to kafka:9092. docs/operate/kubernetes.md explains this file.
# It is generated from the Helm chart by mini-kafka-distribution/helm/manifest.sh.
TEXT
printf '%s\n' "$objects" | sed '1d; /^# Source: /d; /^$/d'
