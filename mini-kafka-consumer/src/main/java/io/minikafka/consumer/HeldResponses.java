package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.Delivery.State;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All responses of which a share consumer holds records, the newest first. Only {@code acquire} makes them more than one, and
 * only the newest has records that were not returned yet. On the polling thread.
 */
final class HeldResponses<K, V> implements Iterable<HeldRecords<K, V>> {
    private final Deque<HeldRecords<K, V>> responses = new ArrayDeque<>();

    void add(HeldRecords<K, V> response) {
        responses.addFirst(response);
    }

    @Override
    public Iterator<HeldRecords<K, V>> iterator() {
        return responses.iterator();
    }

    /** As {@link HeldRecords#find}. */
    Optional<Delivery<K, V>> find(TopicPartition partition, long offset) {
        for (HeldRecords<K, V> response : responses) {
            Optional<Delivery<K, V>> found = response.find(partition, offset);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Whether leaving the group makes a record available again. */
    boolean hasRecordsToRelease() {
        return responses.stream().anyMatch(HeldRecords::hasRecordsToRelease);
    }

    /** For {@code poll}, before which all records were decided. */
    ConsumerRecords<K, V> takeNewAndRenewed() {
        ConsumerRecords<K, V> records = take(EnumSet.of(State.NEW, State.RENEWED));
        if (records.isEmpty()) {
            responses.clear();
        }
        return records;
    }

    /** For {@code acquire}, which keeps earlier records until they are finished. */
    ConsumerRecords<K, V> takeNew() {
        responses.removeIf(HeldRecords::isFinished);
        return take(EnumSet.of(State.NEW));
    }

    private ConsumerRecords<K, V> take(Set<State> states) {
        Map<TopicPartition, List<ConsumerRecord<K, V>>> taken = new LinkedHashMap<>();
        for (HeldRecords<K, V> response : responses) {
            taken.values().forEach(records -> records.forEach(response::forget));
            response.take(states, taken);
        }
        if (responses.size() > 1) {
            taken.values().forEach(records -> records.sort(Comparator.comparingLong(ConsumerRecord::offset)));
        }
        return new ConsumerRecords<>(taken, Map.of());
    }
}
