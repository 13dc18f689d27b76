package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.SavedRange;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.rpc.JsonObject;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the partitions of one restored topic that this broker leads.
 *
 * <p>Threads: {@link #poll} on one thread at a time. The copy runs on {@code thread}, and publishes its state in the concurrent collections.
 */
final class LeaderCopy {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCopy.class);
    private static final int MAX_LOSSES = 20;

    private final RestoreParts parts;
    private final TopicImage topic;
    private final Executor thread;
    private final Waiting waiting;
    private final Map<Integer, RestoredPartition> logs = new ConcurrentHashMap<>();
    /** Each sealed log, with the time of its oldest record. */
    private final Map<RestoredPartition, Long> sealed = new ConcurrentHashMap<>();

    private final List<String> losses = new CopyOnWriteArrayList<>();
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private String startedBy = ""; // the id of a run

    /** What a run asks of the leaders. See {@link SavedCoordinators#committedEpochs}. */
    record Terms(String runId, boolean acceptsLoss, Map<Long, Integer> committedEpochs) {
        static Terms read(JsonObject in) {
            return new Terms(
                    in.string("runId"),
                    in.bool("acceptsLoss", false),
                    in
                            .list(
                                    "committed",
                                    one -> Map.entry(one.int64("producerId"), one.int32("epoch", 0, Short.MAX_VALUE)))
                            .stream()
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        }

        boolean commits(long producerId, int epoch) {
            Integer committed = committedEpochs.get(producerId);
            return committed != null && committed == epoch;
        }

        JsonObject toJson() {
            return JsonObject.EMPTY
                    .with("runId", runId)
                    .with("acceptsLoss", acceptsLoss)
                    .with(
                            "committed",
                            committedEpochs.entrySet().stream()
                                    .map(one -> JsonObject.EMPTY
                                            .with("producerId", one.getKey())
                                            .with("epoch", one.getValue().longValue()))
                                    .toList());
        }
    }

    /** How far a broker is with the partitions that it leads now. {@code oldestMs} covers the sealed ones. */
    record Report(List<Integer> sealed, long copiedOffsets, long oldestMs, String waitingFor, List<String> losses) {
        static Report read(JsonObject in) {
            return new Report(
                    in.int32s("sealed"),
                    in.int64("copiedOffsets"),
                    in.int64("oldestMs"),
                    in.string("waitingFor"),
                    in.strings("losses"));
        }

        JsonObject toJson() {
            return JsonObject.EMPTY
                    .with("sealed", sealed.stream().map(Integer::longValue).toList())
                    .with("copiedOffsets", copiedOffsets)
                    .with("oldestMs", oldestMs)
                    .with("waitingFor", waitingFor)
                    .with("losses", losses);
        }
    }

    LeaderCopy(RestoreParts parts, TopicImage topic, Executor thread) {
        this.parts = parts;
        this.topic = topic;
        this.thread = thread;
        this.waiting = parts.newWaiting();
    }

    boolean isObsolete() {
        return parts.topic(topic.name(), topic.topicId())
                .filter(TopicImage::isBeingRestored)
                .isEmpty();
    }

    /** Starts a copy if a partition needs one. It does not wait, and throws the failure of a copy once, for the run that started it. */
    Report poll(Terms terms) {
        if (running.isDone()) {
            CompletableFuture<Void> ended = running;
            running = CompletableFuture.completedFuture(null);
            if (startedBy.equals(terms.runId)) {
                Failures.await(ended);
            }
            logs.values().removeIf(log -> !log.isLed() || !sealed.containsKey(log));
            if (!unfilled().isEmpty()) {
                startedBy = terms.runId;
                running = CompletableFuture.runAsync(() -> copy(terms), thread);
            }
        }
        List<RestoredPartition> led =
                logs.values().stream().filter(RestoredPartition::isLed).toList();
        List<RestoredPartition> done = led.stream().filter(sealed::containsKey).toList();
        return new Report(
                done.stream().map(log -> log.partition.id().partition()).toList(),
                led.stream().mapToLong(RestoredPartition::copiedOffsets).sum(),
                done.stream().mapToLong(sealed::get).min().orElse(Long.MAX_VALUE),
                waiting.reason(),
                List.copyOf(losses));
    }

    private List<Partition> replicas() {
        return topic.partitions().stream()
                .flatMap(id -> parts.broker.registry().replica(id).stream())
                .filter(replica -> replica.topicId().equals(topic.topicId()))
                .toList();
    }

    private List<Partition> unfilled() {
        return replicas().stream()
                .filter(parts.broker.registry()::leads)
                .filter(leader -> !logs.containsKey(leader.id().partition()))
                .toList();
    }

    private void copy(Terms terms) {
        Bucket bucket = waiting.patient(parts.backup.bucket());
        SavedTopic saved = parts.load(bucket, topic.restore().orElseThrow());
        DiskRoom room = new DiskRoom(parts, waiting);
        room.require(saved, replicas());
        Download download = new Download(bucket, saved.chain(), parts.downloads, new IntoLogs(terms, room));
        Set<PartitionId> wanted = new HashSet<>();
        for (Partition leader : unfilled()) {
            int number = leader.id().partition();
            SavedRange range = saved.partition(number).range();
            RestoredPartition log = new RestoredPartition(leader, parts.broker.registry(), range, waiting);
            logs.put(number, log);
            wanted.add(saved.idOf(number));
            if (log.endOffset() > range.startOffset()) {
                download.resume(saved.idOf(number), Math.min(log.endOffset(), range.endOffset()));
            }
        }
        download.run(wanted);
    }

    private final class IntoLogs implements Download.Target {
        private final Terms terms;
        private final DiskRoom room;

        IntoLogs(Terms terms, DiskRoom room) {
            this.terms = terms;
            this.room = room;
        }

        @Override
        public void begin(PartitionId id, long offset) {
            logs.get(id.partition()).begin(offset);
        }

        @Override
        public void append(PartitionId id, ByteBuffer batches) {
            room.require(batches.remaining());
            logs.get(id.partition()).append(batches);
            room.appended(logs.get(id.partition()), batches.remaining());
        }

        @Override
        public void skip(LostRange lost) {
            RestoredPartition log = logs.get(lost.partition().partition());
            String loss = "offsets " + lost.firstOffset() + " to " + (lost.endOffset() - 1) + " of "
                    + log.partition.id() + " are lost, because " + lost.cause();
            if (!terms.acceptsLoss) {
                throw Failures.lasting(loss + ". Put the object back, or add --accept-incomplete, after which"
                        + " transactions may lack records, and keys may have earlier values");
            }
            log.skip(lost);
            LOG.warn("Restore of topic {}: {}", topic.name(), loss);
            if (losses.size() <= MAX_LOSSES) {
                losses.add(
                        losses.size() < MAX_LOSSES
                                ? loss
                                : "the log of broker " + parts.broker.config().brokerId() + " names more lost offsets");
            }
        }

        @Override
        public void finish(PartitionId id, long startOffset) {
            RestoredPartition log = logs.get(id.partition());
            log.seal(producer -> terms.commits(producer.producerId(), producer.producerEpoch()));
            sealed.put(log, log.oldestMs());
        }
    }
}
