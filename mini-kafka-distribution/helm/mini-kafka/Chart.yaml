apiVersion: v2
name: mini-kafka
description: Mini Kafka as one broker or a cluster
type: application
version: 0.0.0 # a release sets the version and appVersion
kubeVersion: ">=1.28.0-0" # a broker takes its id from the label with its pod's index
