package io.minikafka.broker.start;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.slf4j.LoggerFactory;

/**
 * Estimates the heap that a coordinator needs for its topic, for {@link HeapNeed}. The size of the files does not tell, because most
 * records have been replaced by later ones. So it counts the keys.
 *
 * <p>Threads: one.
 */
final class StateLogBytes {
    /** A group or a transactional id. */
    private static final int BYTES_OF_OWNER = 300;

    /** A committed offset, for example. */
    private static final int BYTES_OF_KEY = 110;

    /** No record takes more heap for each of its bytes. */
    private static final int MOST_PER_BYTE = 10;

    /** The keys are JSON. One that names no group, such as that of a transactional id, is its own owner. */
    private static final String GROUP = "\"group\":\"";

    private final Map<Integer, Integer> owners = new HashMap<>(); // of the keys with a value; both as hashes

    private StateLogBytes() {}

    /** @param negligible a result up to this is rough, so that a usual start reads one partition at most */
    static long of(List<File> partitions, long negligible) {
        long fileBytes = partitions.stream().mapToLong(StateLogBytes::fileBytes).sum();
        if (fileBytes * MOST_PER_BYTE <= negligible) {
            return fileBytes;
        }
        File median = partitions.stream()
                .sorted(Comparator.comparingLong(StateLogBytes::fileBytes))
                .toList()
                .get(partitions.size() / 2);
        long sampled = of(median) * partitions.size();
        return sampled <= negligible
                ? sampled
                : partitions.stream().mapToLong(StateLogBytes::of).sum();
    }

    private static long fileBytes(File partition) {
        return segments(partition).stream().mapToLong(File::length).sum();
    }

    private static List<File> segments(File partition) {
        File[] files = partition.listFiles((folder, name) -> name.endsWith(SegmentFiles.LOG));
        return files == null ? List.of() : Arrays.stream(files).sorted().toList();
    }

    private static long of(File partition) {
        StateLogBytes keys = new StateLogBytes();
        segments(partition).forEach(keys::read);
        return (long) BYTES_OF_KEY * keys.owners.size()
                + BYTES_OF_OWNER * keys.owners.values().stream().distinct().count();
    }

    private void read(File segment) {
        try (FileChannel channel = FileChannel.open(segment.toPath())) {
            int bytes = (int) Math.min(Integer.MAX_VALUE, channel.size());
            BatchWalker batches = new BatchWalker(channel, 0, bytes, BatchWalker.FAR_BYTES);
            while (batches.advance()) {
                add(batches.read());
            }
        } catch (IOException | BrokerException e) {
            LoggerFactory.getLogger(StateLogBytes.class)
                    .debug("The rest of {} is left out of the estimate", segment, e);
        }
    }

    private void add(RecordBatch batch) {
        if (batch.isControl() || !batch.isCrcValid()) {
            return;
        }
        try (RecordCursor record = batch.records()) {
            while (record.next()) {
                if (record.hasKey()) {
                    add(record.key(), record.hasValue());
                }
            }
        }
    }

    private void add(byte[] key, boolean hasValue) {
        if (hasValue) {
            owners.put(hash(key, 0, key.length), ownerHash(key));
        } else {
            owners.remove(hash(key, 0, key.length));
        }
    }

    private static int ownerHash(byte[] key) {
        int field = new String(key, StandardCharsets.ISO_8859_1).indexOf(GROUP);
        if (field < 0) {
            return hash(key, 0, key.length);
        }
        int start = field + GROUP.length();
        int end = start;
        while (end < key.length - 1 && key[end] != '"') {
            end += key[end] == '\\' ? 2 : 1;
        }
        return hash(key, start, end - start);
    }

    private static int hash(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
