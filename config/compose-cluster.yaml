# Three brokers: docker compose -f config/compose-cluster.yaml up --wait
# Programs on the host connect to localhost:9092,localhost:9093,localhost:9094, other containers to
# kafka-1:19092,kafka-2:19092,kafka-3:19092. docs/operate/containers.md says how to build the image.
name: mini-kafka-cluster

x-broker: &broker
  image: mini-kafka
  pull_policy: never
  restart: unless-stopped
  read_only: true
  stop_grace_period: 1m
  healthcheck:
    test: ["CMD", "container-health.sh", "in-sync"]
    interval: 5s
    start_period: 10m

x-settings: &settings
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:19093,2@kafka-2:19093,3@kafka-3:19093
  KAFKA_LISTENERS: CONTAINERS://:19092,CONTROLLER://:19093,HOST://:9092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,CONTROLLER:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  MINI_KAFKA_CLUSTER_REMOVAL_FILE: /var/tmp/removed # or the restart would make a removed broker join again

services:
  kafka-1:
    <<: *broker
    ports:
      - "127.0.0.1:9092:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://kafka-1:19092,HOST://localhost:9092
    volumes:
      - data-1:/var/lib/kafka/data
  kafka-2:
    <<: *broker
    ports:
      - "127.0.0.1:9093:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://kafka-2:19092,HOST://localhost:9093
    volumes:
      - data-2:/var/lib/kafka/data
  kafka-3:
    <<: *broker
    ports:
      - "127.0.0.1:9094:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://kafka-3:19092,HOST://localhost:9094
    volumes:
      - data-3:/var/lib/kafka/data

volumes:
  data-1:
  data-2:
  data-3:
