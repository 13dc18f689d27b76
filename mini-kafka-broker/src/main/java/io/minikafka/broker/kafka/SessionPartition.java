package io.minikafka.broker.kafka;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.FetchRequest.FetchPartition;
import io.minikafka.wire.message.FetchResponse.PartitionData;
import java.util.Optional;

/**
 * One partition of a {@link FetchSession}: what the client asks for, and what it was told last.
 *
 * <p>Threads: the client's event loop; {@link #run} is for the threads that append.
 */
final class SessionPartition implements Runnable {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final FetchSession session;
    private final PartitionKey key;
    private FetchPartition asked;
    private long toldHighWatermark = UNKNOWN;
    private long toldLogStartOffset = UNKNOWN;
    private Partition partition; // null until it is found
    private boolean watched;

    /** A partition that the client has not fetched in this session yet. */
    SessionPartition(FetchSession session, PartitionKey key) {
        this.session = session;
        this.key = key;
    }

    PartitionKey key() {
        return key;
    }

    FetchPartition asked() {
        return asked;
    }

    void ask(FetchPartition request) {
        asked = request;
    }

    /**
     * The partition as it is now: since the last fetch its topic may have been deleted, or created. If a fetch waits, the partition is
     * watched from now on, so that no change after the read is missed.
     */
    Partition find(TopicRegistry topics, Access access) {
        Partition found = session.rack().isEmpty() ? withoutRack(topics, access) : readable(topics, access);
        if (found != partition) {
            unwatch(); // the log of the deleted topic never changes again
            partition = found;
        }
        if (session.hasWaiter()) {
            watch();
        }
        return found;
    }

    /** A follower serves a client that has chosen it. One that has missed a change of leader learns of the new leader instead. */
    private Partition withoutRack(TopicRegistry topics, Access access) {
        try {
            return led(topics, access);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_LEADER_OR_FOLLOWER || !session.acceptsFollowers()) {
                throw e;
            }
            Partition replica = readable(topics, access);
            if (asked.currentLeaderEpoch >= 0 && asked.currentLeaderEpoch != replica.leaderEpoch()) {
                throw e;
            }
            return replica;
        }
    }

    private Partition led(TopicRegistry topics, Access access) {
        return key.topic().isEmpty()
                ? topics.partition(access, AclOperation.READ, key.topicId(), key.partition())
                : topics.partition(access, AclOperation.READ, key.topic(), key.partition());
    }

    private Partition readable(TopicRegistry topics, Access access) {
        Optional<String> name = key.topic().isEmpty() ? topics.topicName(key.topicId()) : Optional.of(key.topic());
        return name.isEmpty()
                ? led(topics, access)
                : topics.readable(access, new TopicPartition(name.get(), key.partition()), Optional.empty());
    }

    /** Whether the last answer that named the partition had these offsets. */
    boolean isTold(long highWatermark, long logStartOffset) {
        return highWatermark == toldHighWatermark && logStartOffset == toldLogStartOffset;
    }

    /** The client gets {@code data}. After an error it is told the offsets again. */
    void told(PartitionData data) {
        boolean failed = data.errorCode != KafkaErrors.NONE;
        toldHighWatermark = failed ? UNKNOWN : data.highWatermark;
        toldLogStartOffset = failed ? UNKNOWN : data.logStartOffset;
    }

    /** Whether the next change of the log marks the partition. */
    boolean isWatched() {
        return watched;
    }

    void watch() {
        if (!watched && partition != null) {
            watched = true;
            partition.addWaiter(this, session.isolation());
        }
    }

    void unwatch() {
        if (watched) {
            watched = false;
            partition.removeWaiter(this);
        }
    }

    /** The log has changed. It tells that once, so the partition is not watched any more when the session hears of it. */
    @Override
    public void run() {
        session.mark(this);
    }

    void noLongerWatched() {
        watched = false;
    }
}
