package io.minikafka.benchmarks.worker;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Writes one record to each partition of a topic, all at once, and reads until each partition has returned the given number. */
final class EveryPartitionTask {
    private static final long MAX_SECONDS = 60;

    private EveryPartitionTask() {}

    static Map<String, Double> run(Clients clients, Parameters parameters) {
        int partitions = parameters.number("partitions");
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer =
                clients.producer(parameters.address(), Map.of("batch.size", "1024"), acknowledged)) {
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(parameters.topic(), partition, new byte[100]);
            }
            producer.flush();
        }
        double written = (double) acknowledged.count();
        read(clients, parameters, partitions, parameters.number("records"));
        return Map.of("records", written);
    }

    private static void read(Clients clients, Parameters parameters, int partitions, int expected) {
        int[] counts = new int[partitions];
        BitSet complete = new BitSet();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_SECONDS);
        try (Clients.Receiving consumer = clients.consumer(parameters.address(), Map.of())) {
            consumer.assign(parameters.topic(), partitions);
            while (complete.cardinality() < partitions) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            "only " + complete.cardinality() + " of " + partitions + " partitions have their records");
                }
                consumer.poll(100, (partition, value) -> complete.set(partition, ++counts[partition] == expected));
            }
        }
    }
}
