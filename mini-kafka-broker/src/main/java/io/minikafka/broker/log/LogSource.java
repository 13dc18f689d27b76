package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who may append records to a log: clients, a mirror, or the leader on another broker.
 *
 * <p>Threads: the holder of the log's append lock.
 */
final class LogSource {
    private final TopicPartition partition;
    private boolean follows; // only the batches of another broker are appended
    private Supplier<BrokerException> mirrored; // the refusal for clients; null unless a mirror writes the log

    LogSource(TopicPartition partition) {
        this.partition = partition;
    }

    void lead() {
        follows = false;
    }

    void follow() {
        follows = true;
    }

    void refuseClients(Optional<Supplier<BrokerException>> refusal) {
        mirrored = refusal.orElse(null);
    }

    void requireLeader() {
        if (follows) {
            throw BrokerException.ofElement(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker does not lead " + partition + " any more");
        }
    }

    void requireClients() {
        requireLeader();
        if (mirrored != null) {
            throw mirrored.get();
        }
    }

    void requireMirror(int mirrorsEpoch, int latestEpoch) {
        requireLeader();
        if (mirrored == null || latestEpoch > mirrorsEpoch) {
            throw BrokerException.ofElement(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, partition + " has a new leader, or is no longer mirrored");
        }
    }

    /** Decides how full the disk may be for these batches. */
    DiskUse diskUse(ByteBuffer batches, LogConfig config) {
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (!batch.isControl()) {
                return follows ? config.diskUse().replicated() : mirrored == null ? config.diskUse() : DiskUse.RECORDS;
            }
        }
        return DiskUse.STATE;
    }
}
