package io.minikafka.broker.topic;

import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.MetadataCommand.BeginLeaderEpochs;
import io.minikafka.broker.metadata.MetadataCommand.ReserveProducerIds;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;

/**
 * A log that has lost its end gives the same offsets to other records. A single broker writes those in a new leader epoch, as a cluster
 * does after an election. So a consumer or a queue can tell that they are not the ones that it has read.
 */
public final class LostRecords {
    private static final int SKIPPED_PRODUCER_IDS = 1_000_000;

    private LostRecords() {}

    /**
     * Begins a new epoch in each topic that may have lost records. Called at the start, when the logs are open and before anybody writes.
     * The epochs are on the disk when it returns: another power cut could take all records that have them, and none may be used twice.
     * Every unclean stop counts, because a failed fsync loses records even if the machine goes on.
     */
    public static void beginEpochs(int broker, MetadataStore metadata, LogManager logs, DataFolder folder) {
        Map<String, Integer> epochs = new HashMap<>();
        for (TopicImage topic : metadata.image().topics().values()) {
            if (!topic.isInternal()
                    && (!folder.stoppedCleanly()
                            || topic.partitions().stream()
                                    .anyMatch(id -> logs.log(id)
                                            .filter(LostRecords::hasNewLoss)
                                            .isPresent()))) {
                epochs.put(topic.name(), latestEpoch(topic, logs) + 1);
            }
        }
        try {
            // The logs of a copy may have later ids than topics.json, and would take new batches for retries.
            if (folder.isUncleanCopy()) {
                metadata.submit(new ReserveProducerIds(SKIPPED_PRODUCER_IDS)).join();
            }
            if (!epochs.isEmpty()) {
                metadata.submit(new BeginLeaderEpochs(broker, epochs)).join();
            }
        } catch (CompletionException e) {
            if (BrokerException.of(e).code() == ErrorCode.KAFKA_STORAGE_ERROR
                    && !folder.lostLastWrites()
                    && epochs.keySet().stream()
                            .flatMap(name -> metadata.image().topics().get(name).partitions().stream())
                            .flatMap(id -> logs.log(id).stream())
                            .noneMatch(LostRecords::hasNewLoss)) {
                return; // only the process has ended, so a broker with a full disk may serve what it has
            }
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "records may have been lost, and the new leader epochs cannot be stored: "
                            + BrokerException.of(e).getMessage() + "; remove the cause, and start the broker again",
                    e);
        }
    }

    /** The ends of the logs that may have lost records. Called at the start, before anybody writes. */
    public static Map<TopicPartition, Long> ends(TopicRegistry registry, boolean afterPowerCut) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (Partition partition : registry.partitions()) {
            boolean mayHaveLost = afterPowerCut || hasNewLoss(partition.log());
            // A log that is out of service looks empty, and a mirror copies the same records again.
            if (mayHaveLost && !partition.isOutOfService() && !partition.isMirrored()) {
                ends.put(partition.id(), partition.log().logEndOffset());
            }
        }
        return ends;
    }

    /** A loss that is only still reported has had its consequences at an earlier start. */
    private static boolean hasNewLoss(PartitionLog log) {
        return !log.lossesAtOpen().isEmpty() || !log.gaps().isEmpty();
    }

    private static int latestEpoch(TopicImage topic, LogManager logs) {
        int latest = 0;
        for (TopicPartition id : topic.partitions()) {
            latest = Math.max(latest, topic.replicas().get(id.partition()).leaderEpoch());
            latest = Math.max(
                    latest, logs.log(id).map(log -> log.epochs().latest()).orElse(0));
        }
        return latest;
    }
}
