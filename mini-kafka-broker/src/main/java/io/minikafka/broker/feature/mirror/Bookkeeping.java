package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores in the metadata what the leaders of mirrored partitions find: stops, progress, and the transactions that they are going to
 * abort. It also seals the partitions of a mirror that has ended.
 *
 * <p>Threads: {@code loop}.
 */
final class Bookkeeping {
    private static final Logger LOG = LoggerFactory.getLogger(Bookkeeping.class);

    private final MetadataStore metadata;
    private final Executor loop;
    private final Runnable again;
    private boolean isStoring;

    /** @param again schedules another call of {@link #run} */
    Bookkeeping(MetadataStore metadata, Executor loop, Runnable again) {
        this.metadata = metadata;
        this.loop = loop;
        this.again = again;
    }

    /** Logs what a mirror leaves behind, because the metadata may keep only a part of the messages. */
    static void logLeftovers(MirrorImage mirror, List<String> messages) {
        messages.forEach(message -> LOG.warn("Mirror {} ends: {}", mirror.name(), ShortLists.oneLine(message)));
    }

    void run(Collection<PartitionCopy> copies) {
        Map<String, List<PartitionCopy>> abortingByMirror = new HashMap<>();
        Map<String, List<PartitionCopy>> newsByTopic = new HashMap<>();
        for (PartitionCopy copy : copies) {
            if (copy.mirror.state() == MirrorState.SEALING) {
                Optional<Boolean> aborts = copy.hasOpenTransaction();
                if (aborts.isEmpty()) {
                    again.run();
                } else if (aborts.get() && !copy.isAbortStored) {
                    abortingByMirror
                            .computeIfAbsent(copy.mirror.name(), name -> new ArrayList<>())
                            .add(copy);
                } else {
                    copy.seal(loop, again);
                }
            } else if (hasUnstoredStop(copy) || copy.unstoredProgress().isPresent()) {
                newsByTopic
                        .computeIfAbsent(copy.partition.topicId(), id -> new ArrayList<>())
                        .add(copy);
            }
        }
        if (isStoring) {
            return;
        }
        List<CompletableFuture<?>> stores = new ArrayList<>();
        abortingByMirror.values().forEach(aborting -> stores.add(storeAborts(aborting)));
        for (List<PartitionCopy> ofTopic : newsByTopic.values()) {
            if (stores.size() < TargetCluster.AT_ONCE) {
                stores.add(storeNews(ofTopic));
            }
        }
        if (!stores.isEmpty()) {
            isStoring = true;
            Futures.allOf(stores)
                    .whenCompleteAsync(
                            (done, failure) -> {
                                isStoring = false;
                                again.run();
                            },
                            loop);
        }
    }

    private static boolean hasUnstoredStop(PartitionCopy copy) {
        return !copy.stopReason.isEmpty() && !copy.isStopStored();
    }

    /** Stores which partitions have a transaction to abort. This precedes the abort markers, so that the list survives a crash. */
    private CompletableFuture<?> storeAborts(List<PartitionCopy> aborting) {
        List<String> messages = Leftovers.aborted(
                aborting.stream().map(copy -> copy.partition.id()).toList());
        MirrorImage mirror = aborting.get(0).mirror;
        logLeftovers(mirror, messages);
        return metadata.submit(new MirrorCommand.Leave(mirror.name(), mirror.createdMs(), messages))
                .thenRunAsync(() -> aborting.forEach(copy -> copy.isAbortStored = true), loop);
    }

    /** Stores why partitions of one topic have stopped. If none has newly stopped, stores their progress. */
    private CompletableFuture<?> storeNews(List<PartitionCopy> ofTopic) {
        String mirror = ofTopic.get(0).mirror.name();
        String topic = ofTopic.get(0).partition.id().topic();
        String topicId = ofTopic.get(0).partition.topicId();
        Map<Integer, String> reasons = ofTopic.stream()
                .filter(Bookkeeping::hasUnstoredStop)
                .collect(Collectors.toMap(copy -> copy.partition.id().partition(), copy -> copy.stopReason));
        if (!reasons.isEmpty()) {
            return metadata.submit(new MirrorCommand.Stop(mirror, topic, topicId, reasons))
                    .thenRun(() -> LOG.error(
                            "Mirror {} stops the partitions {} of topic {}: {}",
                            mirror,
                            reasons.keySet(),
                            topic,
                            reasons.values().iterator().next()));
        }
        Map<Integer, TopicMirror.Progress> progress = ofTopic.stream()
                .collect(Collectors.toMap(
                        copy -> copy.partition.id().partition(),
                        copy -> copy.unstoredProgress().orElseThrow()));
        return metadata.submit(new MirrorCommand.Advance(mirror, topic, topicId, progress));
    }
}
