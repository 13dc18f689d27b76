package io.minikafka.broker.feature.queue;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionTransactions;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.CountJobs;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the offsets of a backlog that are no jobs: transaction markers, gaps, and aborted records that the queue will skip. It reads
 * each batch about once, without decoding its records, and only in partitions with a transactional producer.
 *
 * <p>Threads: one at a time.
 */
final class BacklogScans {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long MAX_REQUEST_BYTES = 16 << 20;

    /** What lies beyond so many chunks of a backlog stays counted. */
    private static final int MAX_CHUNKS = 1000;

    /** Beyond this, the backlogs that were not counted for the longest time are forgotten. */
    private static final int MAX_REMEMBERED_CHUNKS = 100_000;

    private final TopicRegistry registry;
    private final Map<Key, Scan> scans = new LinkedHashMap<>(16, 0.75f, true);
    private long bytesLeft; // of the current request

    private record Key(String groupId, TopicPartition partition) {}

    /** What a scan is valid for. Another leader may have other records. */
    private record Log(String topicId, int leaderEpoch, IsolationLevel isolation) {}

    /** The running total of offsets without a job at the ends of chunks. The differences between these totals are the counts. */
    private static final class Scan {
        final Log log;
        final NavigableMap<Long, Long> totals = new TreeMap<>();
        long lastChunkBytes = CHUNK_BYTES;

        Scan(Log log) {
            this.log = log;
        }
    }

    private record Chunk(long next, long withoutJob, int bytes) {}

    BacklogScans(TopicRegistry registry) {
        this.registry = registry;
    }

    CountJobs.Result count(CountJobs.Request request) {
        bytesLeft = MAX_REQUEST_BYTES;
        CountJobs.Result result =
                new CountJobs.Result(request.backlogs.stream().map(this::count).toList());
        long chunks = scans.values().stream().mapToLong(BacklogScans::weight).sum();
        for (Iterator<Scan> oldest = scans.values().iterator(); chunks > MAX_REMEMBERED_CHUNKS; oldest.remove()) {
            chunks -= weight(oldest.next());
        }
        return result;
    }

    private static int weight(Scan scan) {
        return 5 + scan.totals.size();
    }

    private CountJobs.Count count(CountJobs.Backlog backlog) {
        Key key = new Key(backlog.groupId, backlog.partition);
        long blocked = 0;
        try {
            Partition partition = registry.partition(Access.BROKER, AclOperation.READ, backlog.partition);
            IsolationLevel isolation =
                    backlog.readCommitted ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
            // Only the local log: the samples for the metrics would download from the bucket again and again.
            long from = Math.max(backlog.from, partition.log().logStartOffset());
            long to = Math.min(backlog.to, partition.readableOffset(isolation));
            blocked = backlog.readCommitted ? Math.max(0, backlog.to - Math.max(from, to)) : 0;
            if (from < to && (scans.containsKey(key) || hasTransactions(partition))) {
                Log log = new Log(partition.topicId(), partition.leaderEpoch(), isolation);
                Scan scan = scans.compute(
                        key, (same, old) -> old != null && isValid(old, log, from, to) ? old : new Scan(log));
                if (bytesLeft > 0 || scan.totals.isEmpty()) {
                    moveStart(partition, scan, from);
                }
                extend(partition, scan, to);
                return new CountJobs.Count(
                        scan.totals.lastEntry().getValue()
                                - scan.totals.ceilingEntry(from).getValue(),
                        scan.totals.lastKey(),
                        blocked);
            }
        } catch (BrokerException e) {
            scans.remove(key); // what cannot be read stays counted
        }
        return new CountJobs.Count(0, backlog.from, blocked);
    }

    private static boolean hasTransactions(Partition partition) {
        return partition.transactions().producers().stream().anyMatch(producer -> producer.coordinatorEpoch() >= 0);
    }

    private static boolean isValid(Scan scan, Log log, long from, long to) {
        return scan.log.equals(log)
                && scan.totals.firstKey() <= from
                && from < scan.totals.lastKey()
                && scan.totals.lastKey() <= to;
    }

    /** Workers have advanced into a chunk, so the rest of that chunk is read again. */
    private void moveStart(Partition partition, Scan scan, long from) {
        Map.Entry<Long, Long> known = scan.totals.ceilingEntry(from);
        long total = known == null ? 0 : known.getValue();
        for (long next = from; known != null && next < known.getKey(); ) {
            Chunk chunk = read(partition, scan.log.isolation, next, known.getKey());
            total -= chunk.withoutJob;
            next = chunk.next;
        }
        scan.totals.headMap(from).clear();
        scan.totals.put(from, total);
    }

    private void extend(Partition partition, Scan scan, long to) {
        while (scan.totals.lastKey() < to && bytesLeft > 0 && scan.totals.size() <= MAX_CHUNKS) {
            Map.Entry<Long, Long> last = scan.totals.lastEntry();
            Chunk chunk = read(partition, scan.log.isolation, last.getKey(), to);
            if (scan.totals.size() > 1 && scan.lastChunkBytes + chunk.bytes <= CHUNK_BYTES) {
                scan.totals.remove(last.getKey());
                scan.lastChunkBytes += chunk.bytes;
            } else {
                scan.lastChunkBytes = chunk.bytes;
            }
            scan.totals.put(chunk.next, last.getValue() + chunk.withoutJob);
        }
    }

    private Chunk read(Partition partition, IsolationLevel isolation, long from, long to) {
        try (LogRegion region = partition.readWithTransactions(from, CHUNK_BYTES, isolation)) {
            bytesLeft -= region.sizeInBytes();
            RegionTransactions transactions = region.transactions();
            long next = from;
            long jobs = 0;
            for (RecordBatch batch : RecordBatches.in(region.readFully())) {
                boolean isAborted = transactions.next(batch) == RegionTransactions.Outcome.ABORTED;
                long end = Math.min(to, batch.nextOffset());
                if (!batch.isControl() && !(isAborted && isolation == IsolationLevel.READ_COMMITTED)) {
                    jobs += Math.max(0, Math.min(batch.recordCount(), end - Math.max(from, batch.baseOffset())));
                }
                next = Math.max(next, end);
            }
            if (next == from) {
                throw new BrokerException(
                        ErrorCode.OFFSET_NOT_AVAILABLE, partition.id() + " has no batch at offset " + from);
            }
            return new Chunk(next, next - from - jobs, region.sizeInBytes());
        }
    }
}
