package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.Receive;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.rpc.Connection;
import io.minikafka.consumer.Delivery.State;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The records of one response, and what the application has decided about them. On the polling thread. */
final class HeldRecords<K, V> {
    final Connection connection;
    final boolean receiveAcknowledges; // whether the broker takes acknowledgements in a receive
    private final long lockEndNanos; // of the records that were not renewed
    private final Map<TopicPartition, Part<K, V>> parts = new LinkedHashMap<>();

    /** The deliveries of one partition, ascending. */
    static final class Part<K, V> {
        final TopicIdPartition id;
        final List<Delivery<K, V>> deliveries;

        Part(TopicIdPartition id, List<Delivery<K, V>> deliveries) {
            this.id = id;
            this.deliveries = deliveries;
        }
    }

    private HeldRecords(ShareResponse response) {
        this.connection = response.connection;
        this.receiveAcknowledges = response.reply.result().acknowledged.isPresent();
        this.lockEndNanos = response.arrivedNanos + TimeUnit.MILLISECONDS.toNanos(response.reply.result().lockMs);
    }

    /** Deserializes all records of the response, which it only borrows. */
    static <K, V> HeldRecords<K, V> read(ShareResponse response, RecordParser<K, V> parser, boolean checkCrcs) {
        HeldRecords<K, V> held = new HeldRecords<>(response);
        ByteBuf attachment = response.reply.attachment();
        for (Receive.Partition element : response.reply.result().partitions) {
            ByteBuf batches = attachment.readSlice(Math.min(element.size, attachment.readableBytes()));
            DeliveryReader<K, V> reader =
                    new DeliveryReader<>(element.id.partition, element.acquired, parser, checkCrcs);
            held.parts.put(element.id.partition, new Part<>(element.id, reader.read(batches.nioBuffer())));
        }
        return held;
    }

    Iterable<Part<K, V>> parts() {
        return parts.values();
    }

    /** Adds the records in these states to {@code taken}, up to one that cannot be read. If that would be the first, throws why. */
    void take(Set<State> states, Map<TopicPartition, List<ConsumerRecord<K, V>>> taken) {
        for (Part<K, V> part : parts.values()) {
            List<ConsumerRecord<K, V>> records = new ArrayList<>();
            for (Delivery<K, V> delivery : part.deliveries) {
                if (!states.contains(delivery.state)) {
                    continue;
                }
                if (delivery.failure != null && !(taken.isEmpty() && records.isEmpty())) {
                    break;
                }
                delivery.state = State.RETURNED;
                if (delivery.failure != null) {
                    delivery.decision = Acknowledge.Type.RELEASE;
                    throw delivery.failure;
                }
                records.add(delivery.record);
            }
            if (!records.isEmpty()) {
                taken.computeIfAbsent(part.id.partition, partition -> new ArrayList<>())
                        .addAll(records);
            }
        }
    }

    /** A later response has delivered this record again. */
    void forget(ConsumerRecord<K, V> record) {
        find(record.topicPartition(), record.offset()).ifPresent(delivery -> delivery.state = State.GONE);
    }

    int recordCount() {
        int count = 0;
        for (Part<K, V> part : parts.values()) {
            for (Delivery<K, V> delivery : part.deliveries) {
                count += delivery.record == null ? 0 : 1;
            }
        }
        return count;
    }

    boolean hasRecordsToRelease() {
        return parts.values().stream()
                .flatMap(part -> part.deliveries.stream())
                .anyMatch(delivery -> delivery.state != State.GONE
                        && delivery.decision != Acknowledge.Type.ACCEPT
                        && delivery.decision != Acknowledge.Type.REJECT);
    }

    boolean isFinished() {
        return parts.values().stream()
                .allMatch(part -> part.deliveries.stream().allMatch(delivery -> delivery.state == State.GONE));
    }

    /** The delivery of this offset, if the application has got it and it is still held. */
    Optional<Delivery<K, V>> find(TopicPartition partition, long offset) {
        Part<K, V> part = parts.get(partition);
        int low = 0;
        int high = part == null ? -1 : part.deliveries.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            Delivery<K, V> delivery = part.deliveries.get(middle);
            if (offset < delivery.first) {
                high = middle - 1;
            } else if (offset > delivery.last) {
                low = middle + 1;
            } else {
                boolean isKnown = delivery.state != State.NEW && delivery.state != State.GONE;
                return isKnown && delivery.decision != Acknowledge.Type.GAP ? Optional.of(delivery) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** A record that the application has got, and has not acknowledged. */
    Optional<ConsumerRecord<K, V>> undecided() {
        return parts.values().stream()
                .flatMap(part -> part.deliveries.stream())
                .filter(delivery -> delivery.state == State.RETURNED && delivery.decision == null)
                .findFirst()
                .map(delivery -> delivery.record);
    }

    void acceptReturned() {
        parts.values()
                .forEach(part -> part.deliveries.forEach(delivery -> {
                    if (delivery.state == State.RETURNED && delivery.decision == null) {
                        delivery.decision = Acknowledge.Type.ACCEPT;
                    }
                }));
    }

    /**
     * Releases the records of these topics that are in these states, and have no final decision.
     *
     * @param keepsUnreturned whether a record keeps its delivery if the application has never got it
     */
    void release(Predicate<String> topics, Set<State> states, boolean keepsUnreturned) {
        parts.forEach((partition, part) -> {
            if (topics.test(partition.topic())) {
                part.deliveries.stream()
                        .filter(delivery -> states.contains(delivery.state))
                        .filter(delivery -> delivery.decision == null || delivery.decision == Acknowledge.Type.RENEW)
                        .forEach(delivery -> delivery.giveBack(
                                keepsUnreturned && delivery.state == State.NEW
                                        ? Acknowledge.UNTRIED
                                        : Acknowledge.BACKOFF));
            }
        });
    }

    /** Forgets the records that no poll has returned if their locks have ended: another worker may have them. */
    void dropExpired(long nowNanos) {
        if (!connection.isOpen() || nowNanos - lockEndNanos > 0) {
            parts.values().forEach(part -> part.deliveries.removeIf(delivery -> delivery.state == State.NEW));
        }
    }
}
