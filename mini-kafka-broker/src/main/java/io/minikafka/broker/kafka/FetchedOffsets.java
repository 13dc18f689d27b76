package io.minikafka.broker.kafka;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.records.PartitionReader;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.FetchRequest.FetchPartition;
import io.minikafka.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * The regions of {@code __consumer_offsets} in one response to Fetch, which are sent in Kafka's binary format.
 *
 * <p>Threads: the client's event loop reads, and then a worker's thread translates.
 */
public final class FetchedOffsets {
    /** The limit for one response, both for what is read and for what is sent. Only a single batch is read beyond it. */
    private static final int MAX_BYTES = 1_000_000;

    private final Function<ErrorCode, Short> codes;
    private final IdentityHashMap<LogRegion, Part> parts = new IdentityHashMap<>();
    private int storedBytes;

    private record Part(long fetchOffset, PartitionData data) {}

    /** @param codes gives the number of an error */
    FetchedOffsets(Function<ErrorCode, Short> codes) {
        this.codes = codes;
    }

    /** As {@link PartitionReader#read}, within the limit. */
    LogRegion read(PartitionReader reader, Partition log, FetchPartition asked, IsolationLevel isolation) {
        int room = parts.isEmpty() ? Integer.MAX_VALUE : MAX_BYTES - storedBytes;
        return reader.read(log, asked.fetchOffset, Math.min(asked.partitionMaxBytes, MAX_BYTES), isolation, room);
    }

    /** Notes a region that {@link #read} has returned. {@code data} will get its translation. */
    void add(LogRegion region, long fetchOffset, PartitionData data) {
        if (!region.isEmpty()) {
            parts.put(region, new Part(fetchOffset, data));
            storedBytes += region.sizeInBytes();
        }
    }

    public int storedBytes() {
        return storedBytes;
    }

    /**
     * Takes over the regions of the whole response, and returns those to send. A partition that cannot be translated gets an error in place
     * of its records.
     */
    public List<LogRegion> translate(List<LogRegion> regions) {
        List<LogRegion> sent = new ArrayList<>(regions.size());
        for (LogRegion region : regions) {
            Part part = parts.get(region);
            if (part == null) {
                sent.add(region);
                continue;
            }
            try (region) {
                LogRegion translated = LogRegion.inMemory(
                        OffsetCommitBatches.translate(region.readFully(), part.fetchOffset, MAX_BYTES));
                part.data.records = translated::sizeInBytes;
                sent.add(translated);
            } catch (BrokerException e) {
                part.data.records = null;
                part.data.errorCode = codes.apply(e.code());
            }
        }
        return sent;
    }
}
