package io.minikafka.cli.copy;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.AssignedSource;
import io.minikafka.cli.records.FilterOptions;
import io.minikafka.cli.records.RecordFilter;
import io.minikafka.cli.records.Source;
import io.minikafka.cli.records.StartOffsets;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the committed records of the source that the options select. It fails rather than skip a deleted record. */
final class SourceReader implements AutoCloseable {
    private final Streams streams;
    private final CommonOptions common;
    private final CopyJob job;
    private final FilterOptions options;
    private final MiniKafkaConsumer<byte[], byte[]> consumer;
    private RecordFilter filter;
    private Map<TopicPartition, Long> ends; // null until they are needed

    SourceReader(Streams streams, CommonOptions common, CopyJob job, FilterOptions options) {
        Map<String, String> own = new HashMap<>(Map.of(
                "enable.auto.commit", "false",
                "auto.offset.reset", "none",
                "isolation.level", "read_committed",
                "fetch.max.wait.ms", "10",
                "fetch.match.case", "false",
                "fetch.skip.untestable", "false",
                "default.api.timeout.ms", Long.toString(common.timeoutMs())));
        options.addTo(own);
        Map<String, String> settings = common.clientSettings(own);
        if (Stream.of("fetch.search", "fetch.where")
                .anyMatch(name -> settings.containsKey(name) && !own.containsKey(name))) {
            throw CliException.usage(
                    "fetch.search and fetch.where of --command-config cannot select the records of a copy",
                    "use --search or --where");
        }
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        this.streams = streams;
        this.common = common;
        this.job = job;
        this.options = options;
        this.filter = options.inThisProcess();
        this.consumer = new MiniKafkaConsumer<>(settings, bytes, bytes);
    }

    /** Leaves out the records that are older than the start of this copy. */
    void selectFor(Position position) {
        filter = options.inThisProcess(position.fromMs(), OptionalLong.empty());
    }

    /** The offset of a place in each partition, up to the end that it had at the first call. */
    List<Long> offsets(StartPlace place) {
        if (ends == null) {
            ends = consumer.endOffsets(job.sources());
        }
        Map<TopicPartition, Long> found = new StartOffsets(consumer, ends).of(place);
        return job.sources().stream().map(found::get).toList();
    }

    /** The offsets up to which transactions have ended now. */
    List<Long> currentEnds() {
        return job.sources().stream()
                .map(consumer.endOffsets(job.sources())::get)
                .toList();
    }

    /** Gives {@code each} the selected records of these ranges, in the order of each partition, and shows the progress. */
    void read(List<Range> ranges, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        Source source = open(ranges);
        Progress progress = new Progress(streams);
        long all = source.remaining();
        long remaining = all;
        long advancedNanos = System.nanoTime();
        try {
            while (!source.isDone()) {
                if (streams.interrupts().happened()) {
                    throw streams.interrupts().explanation().orElseThrow();
                }
                source.next().stream().filter(filter).forEach(each);
                long left = source.remaining();
                if (left < remaining) {
                    remaining = left;
                    advancedNanos = System.nanoTime();
                } else if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - advancedNanos) > common.timeoutMs()) {
                    throw new CliException(
                            ExitCode.UNREACHABLE,
                            "no record of " + job.source().name() + " came for " + Amount.time(common.timeoutMs())
                                    + " (--timeout)",
                            "mini-kafka doctor looks for the cause; " + TopicsCopy.AGAIN);
                }
                progress.show(() -> Progress.bar(all - left, all) + "  " + Amount.count(all - left) + " of "
                        + Amount.count(all) + " read; Ctrl-C stops");
            }
        } finally {
            progress.clear();
        }
    }

    /** As {@link #read}, and then gives the records to {@code chunks}, as {@code chunker} collects them. */
    void readChunks(
            List<Range> ranges,
            Chunker chunker,
            Consumer<ConsumerRecord<byte[], byte[]>> each,
            Consumer<Chunk> chunks) {
        read(ranges, each.andThen(record -> chunker.add(record, chunks)));
        chunker.take().ifPresent(chunks);
    }

    @Override
    public void close() {
        consumer.close();
    }

    private Source open(List<Range> ranges) {
        List<Range> filled =
                ranges.stream().filter(range -> range.from() < range.until()).toList();
        Map<TopicPartition, Long> limits = new HashMap<>();
        filled.forEach(range -> limits.put(job.from(range.partition()), range.until()));
        consumer.assign(limits.keySet());
        filled.forEach(range -> consumer.seek(job.from(range.partition()), range.from()));
        consumer.resume(limits.keySet());
        return new AssignedSource(consumer, limits);
    }
}
