package io.minikafka.benchmarks.worker;

import java.util.Map;

/** The tasks that need only a few lines. */
final class Tasks {
    private static final int INDEX_INTERVAL_BYTES = 4096; // the default of both brokers

    private Tasks() {}

    /**
     * Creates a topic and returns when all its partitions answer. Kafka reports a topic as created before its broker
     * leads the partitions. If an idempotent producer sends in this moment, it can fail with
     * OUT_OF_ORDER_SEQUENCE_NUMBER and not recover.
     */
    static Map<String, Double> createTopic(Clients clients, Parameters parameters) {
        int partitions = parameters.number("partitions");
        clients.createTopic(
                parameters.address(),
                parameters.map("connection"),
                parameters.topic(),
                partitions,
                parameters.map("configs"));
        return Map.of("records", (double) records(clients, parameters, partitions));
    }

    /** Writes two batches to each partition. The second one creates an index entry. */
    static Map<String, Double> touch(Clients clients, Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer = clients.producer(parameters.address(), Map.of("acks", "1"), acknowledged)) {
            for (int batch = 0; batch < 2; batch++) {
                for (int partition = 0; partition < parameters.number("partitions"); partition++) {
                    producer.send(parameters.topic(), partition, new byte[INDEX_INTERVAL_BYTES]);
                }
                producer.flush();
            }
        }
        return Map.of("records", (double) acknowledged.count());
    }

    /** Returns the number of records in the topic, from its end offsets. */
    static long records(Clients clients, Parameters parameters, int partitions) {
        try (Clients.Receiving consumer = clients.consumer(parameters.address(), parameters.map("connection"))) {
            consumer.assign(parameters.topic(), partitions);
            return consumer.endOffsets();
        }
    }

    /** The id of the broker that leads partition 0. */
    static Map<String, Double> leader(Clients clients, Parameters parameters) {
        return Map.of("broker", (double) clients.leader(parameters.address(), parameters.topic()));
    }

    static Map<String, Double> deleteTopic(Clients clients, Parameters parameters) {
        clients.deleteTopic(parameters.address(), parameters.map("connection"), parameters.topic());
        return Map.of();
    }

    /** Sends the first record of a new producer and waits until it is acknowledged. This also creates the topic. */
    static Map<String, Double> first(Clients clients, Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer =
                clients.producer(parameters.address(), Map.of("linger.ms", "0"), acknowledged)) {
            producer.send(parameters.topic(), new byte[100]);
            producer.flush();
        }
        return Map.of("records", (double) acknowledged.count());
    }
}
