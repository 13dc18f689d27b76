package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** One consumer reads all partitions from the beginning to the end. */
final class ConsumeTask {
    private static final int MAX_SECONDS = 300;

    private ConsumeTask() {}

    /** Reads each record once. The time begins when the consumer is connected. */
    static Map<String, Double> once(Clients clients, Parameters parameters) {
        long[] records = new long[1];
        try (Clients.Receiving consumer = clients.consumer(parameters.address(), Map.of())) {
            consumer.assign(parameters.topic(), parameters.number("partitions"));
            long all = consumer.endOffsets();
            Stopwatch time = new Stopwatch(MAX_SECONDS);
            while (records[0] < all && !time.isOver()) {
                consumer.poll(1000, (partition, value) -> records[0]++);
            }
            if (records[0] != all) {
                throw new IllegalStateException("the consumer has read " + records[0] + " of " + all + " records");
            }
            return Map.of("seconds", time.seconds());
        }
    }

    /** Repeats until the time is over. */
    static Map<String, Double> run(Clients clients, Parameters parameters) {
        long all = parameters.number("records");
        AtomicLong bytes = new AtomicLong();
        long[] records = new long[1];
        Clients.Sink sink = (partition, value) -> {
            records[0]++;
            bytes.setPlain(bytes.getPlain() + value.length);
        };
        try (Clients.Receiving consumer = clients.consumer(parameters.address(), parameters.map("settings"))) {
            consumer.assign(parameters.topic(), parameters.number("partitions"));
            Stopwatch time = parameters.seconds();
            long end = all;
            while (!time.isOver()) {
                if (records[0] >= end) {
                    end += all;
                    consumer.seekToBeginning();
                }
                consumer.poll(1000, sink);
            }
            return Map.of("records", (double) records[0], "seconds", time.seconds(), "bytes", (double) bytes.get());
        }
    }
}
