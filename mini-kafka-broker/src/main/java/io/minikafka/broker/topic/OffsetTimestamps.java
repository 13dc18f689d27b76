package io.minikafka.broker.topic;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionTransactions;
import io.minikafka.broker.security.Access;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.RecordNumbers;
import io.minikafka.common.api.UnreadRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the first record at or after an offset, and its timestamp. It reads one batch from the log and remembers the result;
 * if that batch has no such record, it reads the next ones, up to a limit.
 *
 * <p>Threads: one at a time. The thread may wait for the disk.
 */
public final class OffsetTimestamps {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetTimestamps.class);

    /** How many results are remembered. A group asks for the same offset until it commits a newer one. */
    private static final int MAX_REMEMBERED = 20_000;

    /** Groups are sampled far more often, so a result that was not needed for so long belongs to an old commit. */
    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How many empty batches in a row one call reads. The next call continues after them. */
    private static final int MAX_EMPTY_BATCHES = 100;

    /** An offset of a topic. The id tells the topic from a deleted one of the same name. */
    private record Place(String topicId, int partition, long offset, IsolationLevel isolation) {}

    /** How far a search has come: to a record, or to the offset at which it continues. */
    private record Search(long offset, boolean isFound, long timestamp, boolean isTransactional) {
        static Search from(long offset) {
            return new Search(offset, false, RecordBatch.NO_TIMESTAMP, false);
        }
    }

    private record Remembered(Search search, long usedNanos) {}

    private final TopicRegistry topics;
    private final Map<Place, Remembered> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Place, Remembered> eldest) {
            return size() > MAX_REMEMBERED;
        }
    };

    public OffsetTimestamps(TopicRegistry topics) {
        this.topics = topics;
    }

    /**
     * The timestamp in ms since the epoch. Empty if there is no such record, if it has no timestamp, or if the partition
     * does not exist or cannot be read.
     */
    public OptionalLong timestampAt(TopicPartition id, long offset) {
        try {
            Partition partition = topics.partition(Access.BROKER, AclOperation.READ, id);
            return time(search(partition, offset, IsolationLevel.READ_UNCOMMITTED).timestamp);
        } catch (BrokerException e) {
            LOG.debug("The timestamp of {} at offset {} is not known", id, offset, e);
            return OptionalLong.empty();
        }
    }

    /** The first record from {@code offset} on that every consumer receives. Empty if that is not known. */
    public Optional<UnreadRecord> unreadFrom(TopicPartition id, long offset) {
        try {
            Partition partition = topics.partition(Access.BROKER, AclOperation.READ, id);
            long stableOffset = partition.lastStableOffset();
            Search first = search(partition, offset, IsolationLevel.READ_UNCOMMITTED);
            if (first.isTransactional) {
                first = search(partition, offset, IsolationLevel.READ_COMMITTED);
            }
            if (first.offset >= stableOffset) {
                return Optional.of(RetentionRisk.none(-1));
            }
            if (!first.isFound) {
                return Optional.empty();
            }
            return Optional.of(
                    topics.isDeletionPaused(partition)
                            ? RetentionRisk.none(first.offset)
                            : RetentionRisk.of(partition, first.offset, first.timestamp));
        } catch (BrokerException e) {
            LOG.debug("The first record of {} from offset {} is not known", id, offset, e);
            return Optional.empty();
        }
    }

    /** Empty if the partition cannot be read here. Any thread may call it, because it reads no file. */
    public Optional<RecordNumbers> numbers(PartitionLag lag) {
        try {
            Partition partition = topics.partition(Access.BROKER, AclOperation.READ, lag.partition);
            return Optional.of(new RecordNumbers(
                    partition.numberOf(lag.logEndOffset - lag.lag),
                    partition.numberOf(lag.logEndOffset),
                    partition.numberOf(Math.min(partition.fetches.lowest(), lag.logEndOffset)),
                    partition.numberOf(Math.max(partition.transactions().countedFrom(), partition.fetches.skippedTo))));
        } catch (BrokerException e) {
            return Optional.empty();
        }
    }

    private Search search(Partition partition, long offset, IsolationLevel isolation) {
        long start = Math.max(offset, partition.logStartOffset());
        long end = partition.readableOffset(isolation);
        Place place = new Place(partition.topicId(), partition.id().partition(), start, isolation);
        Remembered known = remembered.get(place);
        Search search = known == null ? Search.from(start) : known.search;
        for (int i = 0; i < MAX_EMPTY_BATCHES && !search.isFound && search.offset < end; i++) {
            try (LogRegion region = partition.read(search.offset, 1, isolation)) {
                search = region.isEmpty() ? Search.from(end) : inFirstBatch(region, start);
            }
        }
        remember(place, search);
        return search;
    }

    private void remember(Place place, Search search) {
        long nowNanos = System.nanoTime();
        remembered.put(place, new Remembered(search, nowNanos));
        Iterator<Remembered> eldest = remembered.values().iterator();
        while (nowNanos - eldest.next().usedNanos > UNUSED_NANOS) {
            eldest.remove();
        }
    }

    private static Search inFirstBatch(LogRegion region, long start) {
        RecordBatch batch = RecordBatch.at(region.readFully(), 0);
        if (!batch.isControl() && region.transactions().next(batch) == RegionTransactions.Outcome.READABLE) {
            try (RecordCursor records =
                    batch.records(InflateBudget.ofEachBatch(RecordBatch.DEFAULT_MAX_INFLATED_BYTES))) {
                while (records.next()) {
                    if (records.offset() >= start) {
                        return new Search(records.offset(), true, records.timestamp(), batch.isTransactional());
                    }
                }
            }
        }
        return Search.from(batch.nextOffset());
    }

    private static OptionalLong time(long timestamp) {
        return timestamp < 0 ? OptionalLong.empty() : OptionalLong.of(timestamp);
    }
}
