package io.minikafka.broker.topic;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.metadata.TopicRestore;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;

/**
 * The mirror or the restore that writes a partition in place of clients, and what those are told meanwhile. A restore also keeps readers off.
 *
 * <p>Threads: any, but only the metadata thread sets the mirror and the restore.
 */
final class PartitionImport {
    private final TopicPartition id;
    private volatile Optional<TopicMirror> mirror = Optional.empty();
    private volatile TopicRestore restore; // null unless it is unfinished
    private volatile boolean sealed; // set by the mirror, cleared by the metadata thread

    PartitionImport(TopicPartition id) {
        this.id = id;
    }

    /** Once this returns with a mirror, no client appends to the log any more. */
    void mirroredBy(Optional<TopicMirror> next, PartitionLog log) {
        if (!next.equals(mirror)) {
            mirror = next;
            guard(log);
            sealed = false;
        }
    }

    /** The same for an unfinished restore. */
    void restoredBy(Optional<TopicRestore> next, PartitionLog log) {
        if (next.isPresent() != (restore != null)) {
            restore = next.orElse(null);
            guard(log);
        }
    }

    void guard(PartitionLog log) {
        TopicRestore from = restore;
        if (from != null) {
            log.refuseClients(Optional.of(() -> notRestored(from)));
            return;
        }
        Optional<TopicMirror> now = mirror;
        log.refuseClients(now.isEmpty() ? Optional.empty() : Optional.of(() -> refusal(now.get())));
    }

    /** The mirror has written its last batch. */
    void seal() {
        sealed = true;
    }

    boolean isActive() {
        return mirror.isPresent() || restore != null;
    }

    /** Whether no transaction of this cluster can have records in the log. */
    boolean excludesTransactions() {
        Optional<TopicMirror> now = mirror;
        return restore != null || (now.isPresent() && now.get().confirmed());
    }

    void requireRestored() {
        TopicRestore now = restore;
        if (now != null) {
            throw notRestored(now);
        }
    }

    void requireInactive() {
        requireRestored();
        Optional<TopicMirror> now = mirror;
        if (now.isPresent()) {
            throw refusal(now.get());
        }
    }

    private BrokerException notRestored(TopicRestore from) {
        return BrokerException.ofElement(ErrorCode.LEADER_NOT_AVAILABLE, from.unfinished(id.topic()));
    }

    /** After the seal clients try again: another broker may have told them already that the mirror is promoted. */
    private BrokerException refusal(TopicMirror by) {
        return sealed
                ? BrokerException.ofElement(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        id + " can be changed as soon as mirror " + by.mirror() + " has ended")
                : BrokerException.ofElement(
                        ErrorCode.POLICY_VIOLATION,
                        "topic " + id.topic() + " is read-only while mirror " + by.mirror()
                                + " copies it; change it at the source, or end that with: mini-kafka mirror promote "
                                + by.mirror());
    }
}
