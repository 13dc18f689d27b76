package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** A KafkaProducer writes records of 10 KB at a limited rate. Each key occurs twice, so that compaction has work. */
final class BulkTask {
    private static final int VALUE_BYTES = 10_000;

    private BulkTask() {}

    static Map<String, Double> run(Parameters parameters) {
        long records = parameters.number("megabytes") * 1_000_000L / VALUE_BYTES;
        long gapNanos = VALUE_BYTES * 1000L / parameters.number("megabytesPerSecond");
        Values values = Values.of(Integer.toString(VALUE_BYTES));
        Acknowledged acknowledged = new Acknowledged();
        Map<String, Object> settings = KafkaClients.settings(parameters.address(), Map.of("batch.size", "131072"));
        long startNanos = System.nanoTime();
        try (KafkaProducer<Long, byte[]> producer =
                new KafkaProducer<>(settings, new LongSerializer(), new ByteArraySerializer())) {
            for (long number = 0; number < records; number++) {
                long earlyNanos = startNanos + number * gapNanos - System.nanoTime();
                if (earlyNanos > TimeUnit.MILLISECONDS.toNanos(1)) {
                    LockSupport.parkNanos(earlyNanos);
                }
                producer.send(
                        new ProducerRecord<>(parameters.topic(), number / 2, values.get(number)),
                        (metadata, exception) -> acknowledged.done(exception));
            }
        }
        return Map.of("records", (double) acknowledged.count(), "seconds", (System.nanoTime() - startNanos) / 1e9);
    }
}
