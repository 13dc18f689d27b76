package io.minikafka.cli.records;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells a user whose {@code --where} has found nothing which of its fields the records lack. The broker sends only matches, so this reads the
 * last records of each partition without the condition.
 */
final class MissingFields {
    private static final int SAMPLE_RECORDS = 1000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private final CommonOptions common;
    private final ConditionFields fields;
    private long seen;

    MissingFields(CommonOptions common, String condition) {
        this.common = common;
        this.fields = new ConditionFields(condition);
    }

    /** @param searchSettings those of the consumer that has searched */
    void tell(InputWarnings warnings, Map<String, String> searchSettings, List<TopicPartition> partitions) {
        if (Stream.of("key", "value", "headers").noneMatch(fields::namesFieldsOf)) {
            return;
        }
        Map<String, String> settings = new HashMap<>(searchSettings);
        List.of(
                        "fetch.where",
                        "fetch.search",
                        "fetch.match.case",
                        "fetch.skip.untestable",
                        "group.id",
                        "group.instance.id",
                        "max.poll.records")
                .forEach(settings::remove);
        settings.put("default.api.timeout.ms", Long.toString(MAX_WAIT.toMillis()));
        boolean isAll;
        try {
            isAll = sample(settings, partitions);
        } catch (BrokerException e) {
            return; // the search has succeeded, and this is only advice
        }
        if (seen > 0) {
            String which = isAll ? "no record" : "no record in a sample of the last " + Amount.count(seen);
            fields.missing().forEach(field -> warnings.tell(which, "has " + field, ""));
        }
    }

    /** Returns whether it has read all records. */
    private boolean sample(Map<String, String> settings, List<TopicPartition> partitions) {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        try (Decoder decoder = new Decoder(common, new InputWarnings(nowhere, "consume"), true);
                MiniKafkaConsumer<byte[], byte[]> consumer = new MiniKafkaConsumer<>(settings, bytes, bytes)) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> first = consumer.beginningOffsets(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            int each = Math.max(1, SAMPLE_RECORDS / partitions.size());
            ends.forEach((partition, end) -> consumer.seek(partition, Math.max(first.get(partition), end - each)));
            Source source = new AssignedSource(consumer, ends);
            long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
            while (!source.isDone() && System.nanoTime() - deadlineNanos < 0) {
                source.next().forEach(record -> see(record, decoder));
            }
            return source.isDone()
                    && partitions.stream().allMatch(partition -> ends.get(partition) - first.get(partition) <= each);
        }
    }

    private void see(ConsumerRecord<byte[], byte[]> record, Decoder decoder) {
        seen++;
        fields.see(new DecodedRecord(record, decoder, ValueType.AUTO, ValueType.AUTO));
    }
}
