package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.DueTime;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A record of a dead-letter topic. */
final class Letter {
    /** What a record, and each of its headers, takes in the heap beside its bytes. */
    private static final int OBJECT_BYTES = 64;

    final long offset;
    final byte[] key; // may be null
    final byte[] value; // may be null
    final List<Header> headers;
    final long heapBytes;

    Letter(RecordCursor record) {
        this.offset = record.offset();
        this.key = record.key();
        this.value = record.value();
        this.headers = record.headers();
        this.heapBytes = record.sizeInBytes() + OBJECT_BYTES * (1L + headers.size());
    }

    /** The last header with this name; empty text if there is none. */
    String header(String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            Header header = headers.get(i);
            if (header.key().equals(name)) {
                return header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return "";
    }

    /** The headers of the original record, without a delay that is over. A job that was never delivered has not waited. */
    List<Header> copiedHeaders() {
        boolean hasWaited = !header(QueueHeaders.DEAD_DELIVERY_COUNT).equals("0");
        return headers.stream()
                .filter(header -> !header.key().startsWith(QueueHeaders.DEAD_PREFIX))
                .filter(header -> !(hasWaited && DueTime.isSetBy(header)))
                .toList();
    }

    /**
     * The partition for its copy: the one that it came from, unless its topic was created again with fewer. Empty if it cannot be copied.
     *
     * @param partitionCounts of the topics that may get copies
     */
    Optional<TopicPartition> target(Map<String, Integer> partitionCounts) {
        return origin().filter(origin -> partitionCounts.containsKey(origin.topic()))
                .map(origin -> {
                    int count = partitionCounts.get(origin.topic());
                    if (origin.partition() < count) {
                        return origin;
                    }
                    return new TopicPartition(
                            origin.topic(),
                            key == null ? origin.partition() % count : KeyHash.partitionFor(key, count));
                });
    }

    /** The partition that it came from. Empty if it names none, or has no copy of its record. */
    private Optional<TopicPartition> origin() {
        String number = header(QueueHeaders.DEAD_PARTITION);
        boolean hasCopy = key != null || value != null || !copiedHeaders().isEmpty();
        return hasCopy && number.matches("[0-9]{1,9}")
                ? Optional.of(new TopicPartition(header(QueueHeaders.DEAD_TOPIC), Integer.parseInt(number)))
                : Optional.empty();
    }

    /** Whether its key, value or headers contain these bytes. */
    boolean contains(byte[] part) {
        return isIn(part, value)
                || isIn(part, key)
                || headers.stream()
                        .anyMatch(header -> isIn(part, header.key().getBytes(StandardCharsets.UTF_8))
                                || isIn(part, header.value()));
    }

    private static boolean isIn(byte[] part, byte[] bytes) {
        for (int i = 0; bytes != null && i <= bytes.length - part.length; i++) {
            if (bytes[i] == part[0] && Arrays.equals(bytes, i, i + part.length, part, 0, part.length)) {
                return true;
            }
        }
        return false;
    }
}
