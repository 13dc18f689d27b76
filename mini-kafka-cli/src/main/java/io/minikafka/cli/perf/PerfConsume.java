package io.minikafka.cli.perf;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.OpenTransactions;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code perf consume}. */
@Command(name = "consume", description = "Reads a topic as fast as possible, from its beginning to its current end.")
public final class PerfConsume extends ClientCommand {
    private static final Duration POLL = Duration.ofSeconds(1);

    @Mixin
    private ClientSettings settings;

    @Mixin
    private PerfTopic topic;

    @Option(
            names = {"-n", "--records"},
            paramLabel = "N",
            description = "Reads at most N records. Default: all.")
    private Long records;

    @Override
    public Integer call() {
        long limit = records == null ? Long.MAX_VALUE : records;
        OptionValue.requireAtLeast("--records", limit, 1);
        Map<String, String> consumerSettings = settings.over(
                common, Map.of("enable.auto.commit", "false", "auto.offset.reset", "earliest"), ConsumerConfig.KEYS);
        List<TopicPartition> partitions = IntStream.range(0, topic.require(common, AclOperation.READ))
                .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                .toList();
        streams.interrupts().explain("the measurement was interrupted", "--records N makes it shorter");
        if (!"read_uncommitted".equals(consumerSettings.get("isolation.level"))) {
            try (Session session = new Session(common, AclOperation.READ)) {
                new OpenTransactions(streams)
                        .in(session, partitions, Long.MAX_VALUE)
                        .await(session);
            }
        }
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (MiniKafkaConsumer<byte[], byte[]> consumer = new MiniKafkaConsumer<>(consumerSettings, bytes, bytes)) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            measure(consumer, ends, limit);
        }
        return ExitCode.OK;
    }

    private void measure(MiniKafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, long limit) {
        Progress progress = new Progress(streams);
        List<TopicPartition> left = new ArrayList<>(ends.keySet());
        consumer.seekToBeginning(left);
        long startNanos = System.nanoTime();
        long firstNanos = 0;
        long count = 0;
        long size = 0;
        dropDone(consumer, ends, left);
        while (count < limit && !left.isEmpty()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                firstNanos = firstNanos == 0 ? System.nanoTime() - startNanos : firstNanos;
                count++;
                size += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
            }
            dropDone(consumer, ends, left);
            long soFar = count;
            progress.show(() -> Amount.count(soFar, "record") + ", " + Amount.count((long) (soFar / progress.seconds()))
                    + " records/s");
        }
        progress.clear();
        report(new Throughput(count, size, (System.nanoTime() - startNanos) / 1e9), firstNanos / 1e6);
    }

    private static void dropDone(
            MiniKafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, List<TopicPartition> left) {
        left.removeIf(partition -> consumer.position(partition) >= ends.get(partition));
    }

    private void report(Throughput throughput, double firstMs) {
        throughput.print(
                streams.out(),
                common.json(),
                "consume",
                List.of(">FIRST AFTER"),
                List.of(String.format("%.1f ms", firstMs)),
                out -> out.writeNumberField("firstRecordMs", firstMs));
    }
}
