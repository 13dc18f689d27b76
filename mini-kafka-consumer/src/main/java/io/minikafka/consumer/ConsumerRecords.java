package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The records of one poll, by partition and in the order of their offsets. Unmodifiable; any thread may read it. */
public final class ConsumerRecords<K, V> implements Iterable<ConsumerRecord<K, V>> {
    private static final ConsumerRecords<?, ?> EMPTY = new ConsumerRecords<>(Map.of());

    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition;
    private final Map<TopicPartition, OffsetAndMetadata> nextOffsets;
    private final int count;

    /** For tests. Takes ownership of the map. */
    public ConsumerRecords(Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition) {
        this(byPartition, offsetsAfter(byPartition));
    }

    /** For interceptors and tests. Takes ownership of the maps. */
    @NullMarked
    public ConsumerRecords(
            Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition,
            Map<TopicPartition, OffsetAndMetadata> nextOffsets) {
        this.byPartition = byPartition;
        this.nextOffsets = nextOffsets;
        int sum = 0;
        for (List<ConsumerRecord<K, V>> records : byPartition.values()) {
            sum += records.size();
        }
        this.count = sum;
    }

    private static <K, V> Map<TopicPartition, OffsetAndMetadata> offsetsAfter(
            Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        byPartition.forEach((partition, records) -> {
            if (!records.isEmpty()) {
                ConsumerRecord<K, V> last = records.get(records.size() - 1);
                offsets.put(partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
            }
        });
        return offsets;
    }

    @SuppressWarnings("unchecked") // it is empty
    public static <K, V> ConsumerRecords<K, V> empty() {
        return (ConsumerRecords<K, V>) EMPTY;
    }

    /** The records of one partition; may be empty. */
    public List<ConsumerRecord<K, V>> records(TopicPartition partition) {
        return Collections.unmodifiableList(byPartition.getOrDefault(partition, List.of()));
    }

    /** The records of one topic, partition by partition. */
    public Iterable<ConsumerRecord<K, V>> records(String topic) {
        List<List<ConsumerRecord<K, V>>> lists = new ArrayList<>();
        byPartition.forEach((partition, records) -> {
            if (partition.topic().equals(topic)) {
                lists.add(records);
            }
        });
        return () -> new Concatenated<>(lists.iterator());
    }

    /** The partitions that have records. */
    public Set<TopicPartition> partitions() {
        return Collections.unmodifiableSet(byPartition.keySet());
    }

    /** What to commit when these records are processed: each position that the poll has moved, even without a record. */
    public Map<TopicPartition, OffsetAndMetadata> nextOffsets() {
        return Collections.unmodifiableMap(nextOffsets);
    }

    public int count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Whether the poll has moved a position. */
    boolean hasProgress() {
        return !nextOffsets.isEmpty();
    }

    /** Partition by partition, each in the order of its offsets. */
    @Override
    public Iterator<ConsumerRecord<K, V>> iterator() {
        return new Concatenated<>(byPartition.values().iterator());
    }

    private static final class Concatenated<T> implements Iterator<T> {
        private final Iterator<List<T>> lists;
        private Iterator<T> current = Collections.emptyIterator();

        Concatenated(Iterator<List<T>> lists) {
            this.lists = lists;
        }

        @Override
        public boolean hasNext() {
            while (!current.hasNext() && lists.hasNext()) {
                current = lists.next().iterator();
            }
            return current.hasNext();
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException("there are no more records");
            }
            return current.next();
        }
    }
}
