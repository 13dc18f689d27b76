package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.DeadRun;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.metadata.DeadLetterSources;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.Futures;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Copies some dead records, in steps. Each copy is a batch of its own, so that a record that is refused holds up no other.
 *
 * <p>Threads: one at a time; {@link #step} runs on the worker thread.
 */
final class DeadLetterCopy {
    /** An upper bound for what a copy adds to a record: the batch header and the dead-letter headers. */
    private static final int MAX_ADDED_BYTES = 5 << 10;

    private static final int STEP_BYTES = 1 << 20;
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final QueueContext context;
    private final String group;
    private final LeaderLog log;
    private final Queue<Dead> rest = new ArrayDeque<>();
    private final Map<Long, CompletableFuture<Outcome>> begun = new LinkedHashMap<>(); // in this step, by offset
    private ShareSettings settings;
    private TopicImage target; // of this step
    private int bytes; // of this step
    private Optional<CompletableFuture<Void>> download = Optional.empty();

    /** Without a failure, the record is finished: it is copied, or the log no longer has it. */
    record Outcome(long offset, boolean isCopied, Optional<BrokerException> failure) {}

    private record Dead(long offset, DeadRun run) {}

    DeadLetterCopy(QueueContext context, String group, ShareSettings settings, LeaderLog log, List<DeadRun> runs) {
        this.context = context;
        this.group = group;
        this.settings = settings;
        this.log = log;
        for (DeadRun run : runs) {
            for (long offset = run.first(); offset <= run.last(); offset++) {
                rest.add(new Dead(offset, run));
            }
        }
    }

    /** What the next step has to wait for, if the last one has ended at a record that is only in the bucket. */
    Optional<CompletableFuture<Void>> download() {
        return download;
    }

    boolean isOver() {
        return rest.isEmpty();
    }

    /** Fails the records of the current step and all remaining ones. Called when a step has failed as a whole. */
    List<Outcome> failRest(BrokerException failure) {
        List<Outcome> failed = Stream.concat(
                        begun.keySet().stream(), rest.stream().map(Dead::offset))
                .map(offset -> new Outcome(offset, false, Optional.of(failure)))
                .toList();
        rest.clear();
        return failed;
    }

    /** Completes when {@link #step} may run. */
    CompletableFuture<?> prepare() {
        CompletableFuture<?> provided = settings.hasAutomaticDeadLetters()
                ? context.deadLetterTopics()
                        .provide(group, source())
                        .thenRun(() -> settings = context.settings().share(group))
                : CompletableFuture.completedFuture(null);
        return provided.thenCompose(done -> {
            target = topic();
            return protect(target);
        });
    }

    CompletableFuture<List<Outcome>> step() {
        begun.clear();
        bytes = 0;
        download = Optional.empty();
        long startNanos = System.nanoTime();
        do {
            try {
                copyFromNextBatch(target);
            } catch (NotLocalException e) {
                download = Optional.of(e.retry());
                break;
            } catch (RuntimeException e) {
                end(rest.remove(), Optional.of(BrokerException.of(e)));
            }
        } while (hasRoom() && System.nanoTime() - startNanos < STEP_NANOS);
        return Futures.results(List.copyOf(begun.values()));
    }

    private boolean hasRoom() {
        return !rest.isEmpty() && bytes < STEP_BYTES;
    }

    private TopicImage topic() {
        String name = settings.deadLetterTopic()
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.LEADER_NOT_AVAILABLE, "the group has no dead-letter topic yet"));
        return context.metadata()
                .image()
                .topic(name)
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "the dead-letter topic " + name + " does not exist"));
    }

    private String source() {
        return log.partition().id().topic();
    }

    /**
     * Keeps dead letters from those who may not read their source, unless an administrator has named the topic. An automatic name does
     * not count as that, because commands and exported files fill it in. The stored source holds if the ACLs change later, and the check
     * of today's ACLs where no source is known: at a mirror, or at a broker of the previous release.
     */
    private CompletableFuture<?> protect(TopicImage topic) {
        boolean isShared = settings.deadLetterUser().isEmpty()
                && DeadLetterSources.namedIn(topic, context.metadata().image()).isEmpty();
        if (isShared || !settings.copyRecord()) {
            return CompletableFuture.completedFuture(null);
        }
        if (context.authorizer().exposes(source(), topic.name())) {
            throw BrokerException.ofElement(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "the ACLs may let somebody read the dead-letter topic " + topic.name()
                            + " who may not read topic " + source()
                            + "; change them, or let an administrator name a topic other than dlq.TOPIC with"
                            + " mini-kafka queues set --dead-letters");
        }
        return topic.deadLetterSources().contains(source())
                ? CompletableFuture.completedFuture(null)
                : context.metadata().submit(new DeadLetterSources.Add(topic.name(), source()));
    }

    /** Copies dead records from one batch. An exception applies to the first record in {@code rest}. */
    private void copyFromNextBatch(TopicImage topic) {
        long offset = rest.element().offset;
        long end = log.readableOffset();
        if (offset >= end) {
            throw BrokerException.ofElement(
                    ErrorCode.OFFSET_NOT_AVAILABLE, "the new leader cannot read offset " + offset + " yet");
        }
        try (LogRegion region = offset < log.startOffset() ? LogRegion.empty() : log.read(offset, end, 1)) {
            if (!region.isEmpty()) {
                copyFrom(RecordBatch.at(region.readFully(), 0), topic);
            }
        }
        if (!rest.isEmpty() && rest.element().offset == offset) { // deleted, or compacted away
            end(rest.remove(), Optional.empty());
        }
    }

    private void copyFrom(RecordBatch batch, TopicImage topic) {
        if (!batch.isCrcValid()) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_MESSAGE, "the batch at offset " + batch.baseOffset() + " is damaged on disk");
        }
        try (RecordCursor record = batch.records()) {
            while (hasRoom() && record.next() && record.offset() <= rest.element().offset) {
                if (record.offset() == rest.element().offset) {
                    Dead dead = rest.element();
                    begun.put(
                            dead.offset,
                            append(dead, batch, record, topic)
                                    .handle((done, thrown) -> new Outcome(
                                            dead.offset,
                                            true,
                                            Optional.ofNullable(thrown).map(BrokerException::of))));
                    rest.remove();
                }
            }
        }
    }

    private void end(Dead dead, Optional<BrokerException> failure) {
        begun.put(dead.offset, CompletableFuture.completedFuture(new Outcome(dead.offset, false, failure)));
    }

    private CompletableFuture<Void> append(Dead dead, RecordBatch source, RecordCursor record, TopicImage topic) {
        TopicPartition from = log.partition().id();
        boolean isWhole = settings.copyRecord();
        List<Header> headers = new ArrayList<>(isWhole ? record.headers() : List.of());
        headers.removeIf(header -> header.key().startsWith(QueueHeaders.DEAD_PREFIX)); // of an earlier copy
        headers.add(header(QueueHeaders.DEAD_TOPIC, from.topic()));
        headers.add(header(QueueHeaders.DEAD_PARTITION, from.partition()));
        headers.add(header(QueueHeaders.DEAD_OFFSET, dead.offset));
        headers.add(header(QueueHeaders.DEAD_GROUP, group));
        headers.add(header(QueueHeaders.DEAD_DELIVERY_COUNT, dead.run.deliveryCount()));
        headers.add(header(QueueHeaders.DEAD_MESSAGE, dead.run.reason()));
        byte[] key = record.key();
        int mostBytes = (isWhole ? record.sizeInBytes() : 0) + MAX_ADDED_BYTES;
        // Consumers refuse to decompress more than that.
        Compression codec =
                mostBytes > RecordBatch.DEFAULT_MAX_INFLATED_BYTES ? Compression.NONE : source.compression();
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[mostBytes], codec);
        builder.append(
                context.clock().clients().millis(), isWhole ? key : null, isWhole ? record.value() : null, headers);
        bytes += builder.sizeInBytes();
        ByteBuffer batch =
                builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        int count = topic.partitionCount();
        int number = key == null ? from.partition() % count : KeyHash.partitionFor(key, count);
        return context.appender()
                .append(new TopicIdPartition(new TopicPartition(topic.name(), number), topic.topicId()), batch);
    }

    private static Header header(String name, Object value) {
        return new Header(name, value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
