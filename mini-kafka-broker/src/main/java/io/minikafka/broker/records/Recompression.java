package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.TopicCompression;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Compressor;
import io.minikafka.common.record.Recompressor;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.netty.util.concurrent.FastThreadLocal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compresses batches with the codec of their topic, unless the topic leaves the codec to the producers. As in Kafka, a
 * batch that has this codec already is not changed, whatever its level.
 *
 * <p>Threads: the event loops, and the one for slow writes. Each has its own compressors, at most one for each codec, and
 * closes them when it ends.
 */
final class Recompression {
    /** Limits the heap for a decompressed batch; a batch of {@code message.max.bytes} is always allowed. */
    private static final int MAX_HELD_BYTES = 8 << 20;

    private final FastThreadLocal<Recompressors> ofThread = new FastThreadLocal<>() {
        @Override
        protected Recompressors initialValue() {
            return new Recompressors();
        }

        @Override
        protected void onRemoval(Recompressors recompressors) {
            recompressors.close();
        }
    };

    /** Whether {@link #apply} may take more than some milliseconds: a good compression makes a megabyte a second. */
    boolean isSlow(Partition partition, ByteBuffer batches) {
        Optional<Compression> wanted = partition.compression().type();
        if (wanted.isEmpty()) {
            return false;
        }
        for (RecordBatch batch : RecordBatches.in(batches)) {
            boolean changes = batch.compression() != wanted.get();
            if (changes
                    && (batch.compression() != Compression.NONE
                            || batch.sizeInBytes() > Cost.MAX_INLINE_RECOMPRESSED_BYTES)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns {@code batches} itself if nothing has to change, otherwise new batches.
     *
     * @param batches validated, from position 0 to the limit; not modified
     * @throws BrokerException MESSAGE_TOO_LARGE if one is too large, decompressed or compressed again;
     *     UNSUPPORTED_COMPRESSION_TYPE if a library is missing
     */
    ByteBuffer apply(Partition partition, ByteBuffer batches) {
        TopicCompression wanted = partition.compression(); // once: it may be altered meanwhile
        if (wanted.type().isEmpty()) {
            return batches;
        }
        Compression type = wanted.type().get();
        List<ByteBuffer> stored = new ArrayList<>();
        long changedBytes = 0;
        long size = 0;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            boolean asItIs = batch.compression() == type;
            ByteBuffer next = asItIs ? batch.slice() : recompress(partition, type, wanted.level(), batch);
            changedBytes += asItIs ? 0 : next.remaining();
            if (changedBytes > maxHeldBytes(partition)) {
                throw new BrokerException(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "batches for " + partition.id() + " that take " + changedBytes + " bytes as "
                                + type.configName() + " (compression.type); allowed at once: "
                                + maxHeldBytes(partition) + " bytes");
            }
            stored.add(next);
            size += next.remaining();
        }
        return changedBytes > 0 ? joined(stored, size) : batches;
    }

    private static int maxHeldBytes(Partition partition) {
        return Math.max(MAX_HELD_BYTES, partition.maxMessageBytes());
    }

    private ByteBuffer recompress(Partition partition, Compression type, int level, RecordBatch batch) {
        int maxBytes = partition.maxMessageBytes();
        ByteBuffer stored = ofThread.get().recompressor(type, level).recompress(batch, maxHeldBytes(partition));
        if (stored.remaining() > maxBytes) {
            throw new BrokerException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "a batch of " + batch.sizeInBytes() + " bytes for " + partition.id() + ", stored as "
                                    + type.configName() + " (compression.type) in " + stored.remaining() + "; allowed: "
                                    + maxBytes + " bytes (max.message.bytes)")
                    .with(ErrorDetail.SETTING, "max.message.bytes");
        }
        return stored;
    }

    private static ByteBuffer joined(List<ByteBuffer> batches, long size) {
        if (batches.size() == 1) {
            return batches.get(0);
        }
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(size));
        batches.forEach(all::put);
        return all.flip();
    }

    /** The compressors of one thread. */
    private static final class Recompressors implements AutoCloseable {
        private record Leveled(int level, Recompressor recompressor) {}

        private final Map<Compression, Leveled> kept = new EnumMap<>(Compression.class);

        Recompressor recompressor(Compression type, int level) {
            Leveled known = kept.get(type);
            if (known != null && known.level == level) {
                return known.recompressor;
            }
            Leveled added = new Leveled(level, new Recompressor(Compressor.open(type, level)));
            kept.put(type, added);
            if (known != null) {
                known.recompressor.close();
            }
            return added.recompressor;
        }

        @Override
        public void close() {
            kept.values().forEach(leveled -> leveled.recompressor.close());
        }
    }
}
