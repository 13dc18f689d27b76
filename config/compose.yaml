# One broker: docker compose -f config/compose.yaml up --wait
# Programs on the host connect to localhost:9092, other containers to kafka:19092. docs/operate/containers.md says how to build the image.
name: mini-kafka
services:
  kafka:
    image: mini-kafka
    pull_policy: never
    restart: unless-stopped
    read_only: true
    stop_grace_period: 1m
    ports:
      - "127.0.0.1:9092:9092"
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: CONTAINERS://:19092,HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://kafka:19092,HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
    volumes:
      - data:/var/lib/kafka/data
volumes:
  data:
