package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The records of one poll, by partition and in the order of their offsets. Unmodifiable; any thread may read it. */
public final class ConsumerRecords<K, V> implements Iterable<ConsumerRecord<K, V>> {
    private static final ConsumerRecords<?, ?> EMPTY = new ConsumerRecords<>(Map.of());

    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition;
    private final Map<TopicPartition, OffsetAndMetadata> nextOffsets;
    private final int count;
    /** How far the last loop has come in each partition. A partition for which the application has not asked has none. */
    private final Map<TopicPartition, Cursor> cursors = new ConcurrentHashMap<>();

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
        List<ConsumerRecord<K, V>> records = byPartition.getOrDefault(partition, List.of());
        markPassed(partition); // it may be read by index
        return new AbstractList<>() {
            @Override
            public ConsumerRecord<K, V> get(int index) {
                return records.get(index);
            }

            @Override
            public int size() {
                return records.size();
            }

            @Override
            public Iterator<ConsumerRecord<K, V>> iterator() {
                return new Loop(List.of(partition));
            }
        };
    }

    /** The records of one topic, partition by partition. */
    public Iterable<ConsumerRecord<K, V>> records(String topic) {
        List<TopicPartition> ofTopic = new ArrayList<>(byPartition.keySet());
        ofTopic.removeIf(partition -> !partition.topic().equals(topic));
        ofTopic.stream().filter(partition -> !cursors.containsKey(partition)).forEach(this::markPassed);
        return () -> new Loop(ofTopic);
    }

    private void markPassed(TopicPartition partition) {
        if (byPartition.containsKey(partition)) {
            Cursor passed = new Cursor();
            passed.hasEnded = true;
            cursors.put(partition, passed);
        }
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

    /** Forgets the loops of interceptors. */
    void resetIterations() {
        cursors.clear();
    }

    /** Of a partition with records. Does not count as reading. */
    long firstOffset(TopicPartition partition) {
        return byPartition.get(partition).get(0).offset();
    }

    /** The records at which this thread has left a loop early, as by an exception. */
    List<ConsumerRecord<K, V>> interrupted() {
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        cursors.forEach((partition, cursor) -> {
            if (cursor.isOfThisThread() && !cursor.hasEnded) {
                records.add(byPartition.get(partition).get(cursor.reached - 1));
            }
        });
        return records;
    }

    /** The records that the last loop has not reached, if this thread has begun to read and has stopped early. */
    ConsumerRecords<K, V> unreached(Predicate<TopicPartition> wanted) {
        if (cursors.values().stream().noneMatch(Cursor::isOfThisThread)) {
            return empty();
        }
        Map<TopicPartition, List<ConsumerRecord<K, V>>> rest = new HashMap<>();
        byPartition.forEach((partition, records) -> {
            Cursor cursor = cursors.get(partition);
            int reached = cursor == null ? 0 : cursor.reached;
            boolean isOpen = cursor == null || (cursor.isOfThisThread() && !cursor.hasEnded);
            if (isOpen && reached < records.size() && wanted.test(partition)) {
                rest.put(partition, records.subList(reached, records.size()));
            }
        });
        return new ConsumerRecords<>(rest);
    }

    /** Partition by partition, each in the order of its offsets. */
    @Override
    public Iterator<ConsumerRecord<K, V>> iterator() {
        return new Loop(byPartition.keySet());
    }

    private static final class Cursor {
        final Thread thread = Thread.currentThread();
        int reached; // written by the loop
        volatile boolean hasEnded; // written by the loop

        boolean isOfThisThread() {
            return thread.equals(Thread.currentThread());
        }
    }

    private final class Loop implements Iterator<ConsumerRecord<K, V>> {
        private final Collection<TopicPartition> chosen;
        private final Iterator<TopicPartition> rest;
        private TopicPartition partition; // null before the first hasNext
        private List<ConsumerRecord<K, V>> records = List.of();
        private Cursor cursor = new Cursor();
        private boolean hasBegun;

        Loop(Collection<TopicPartition> chosen) {
            this.chosen = chosen;
            this.rest = chosen.iterator();
        }

        @Override
        public boolean hasNext() {
            while (cursor.reached == records.size()) {
                cursor.hasEnded = true;
                if (!rest.hasNext()) {
                    chosen.forEach(ConsumerRecords.this::markPassed); // an inner loop may have replaced its cursors
                    return false;
                }
                partition = rest.next();
                records = byPartition.getOrDefault(partition, List.of());
                cursor = new Cursor();
            }
            return true;
        }

        /** An earlier loop may only have checked the records, so a new one replaces it. {@code iterator().next()} does not. */
        @Override
        public ConsumerRecord<K, V> next() {
            if (!hasBegun && partition != null) {
                chosen.forEach(cursors::remove);
            }
            hasBegun = true;
            if (!hasNext()) {
                throw new NoSuchElementException("there are no more records");
            }
            if (cursor.reached++ == 0) {
                cursors.putIfAbsent(partition, cursor);
            }
            return records.get(cursor.reached - 1);
        }
    }
}
