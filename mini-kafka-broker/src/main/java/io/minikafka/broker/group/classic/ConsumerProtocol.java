package io.minikafka.broker.group.classic;

import io.minikafka.common.TopicPartition;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * What consumers write into the bytes of a classic group: topics and partitions. Both come first in every version of Kafka's
 * ConsumerProtocolSubscription and ConsumerProtocolAssignment; the rest is skipped.
 */
public final class ConsumerProtocol {
    /** The protocol type of consumers. */
    public static final String TYPE = "consumer";

    /** Assignments have the same fields in all versions up to this one. */
    private static final int LATEST_VERSION = 3;

    private ConsumerProtocol() {}

    /** The topics of a subscription; empty if the bytes are no subscription. */
    public static Optional<SortedSet<String>> topics(Bytes subscription) {
        return read(subscription, (in, topics) -> topics.add(string(in)));
    }

    /** The partitions of an assignment; empty if the bytes are no assignment. */
    public static Optional<SortedSet<TopicPartition>> partitions(Bytes assignment) {
        return assignment.size() == 0
                ? Optional.of(new TreeSet<>())
                : read(assignment, ConsumerProtocol::readPartitions);
    }

    /** Whether an assignment has user data after its partitions. */
    public static boolean hasUserData(Bytes assignment) {
        ByteBuffer in = ByteBuffer.wrap(assignment.array());
        try {
            in.getShort(); // version
            readAll(in, ConsumerProtocol::readPartitions, new TreeSet<TopicPartition>());
            return in.getInt() > 0;
        } catch (BufferUnderflowException e) {
            return false;
        }
    }

    /**
     * An assignment without user data.
     *
     * @param subscription of the member, whose version the assignment gets; empty for the first version
     */
    public static Bytes assignment(SortedSet<TopicPartition> partitions, Bytes subscription) {
        int version = subscription.size() < Short.BYTES
                ? 0
                : ByteBuffer.wrap(subscription.array()).getShort();
        SortedMap<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                .add(partition.partition()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            out.writeShort(Math.max(0, Math.min(version, LATEST_VERSION)));
            out.writeInt(byTopic.size());
            for (Map.Entry<String, List<Integer>> topic : byTopic.entrySet()) {
                byte[] name = topic.getKey().getBytes(StandardCharsets.UTF_8);
                out.writeShort(name.length);
                out.write(name);
                out.writeInt(topic.getValue().size());
                for (int partition : topic.getValue()) {
                    out.writeInt(partition);
                }
            }
            out.writeInt(-1); // no user data
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.of(bytes.toByteArray());
    }

    /**
     * The partitions that a cooperative consumer keeps while it joins. From version 1 on, they follow topics and user
     * data.
     */
    public static SortedSet<TopicPartition> ownedPartitions(Bytes subscription) {
        ByteBuffer in = ByteBuffer.wrap(subscription.array());
        SortedSet<TopicPartition> owned = new TreeSet<>();
        try {
            if (in.getShort() >= 1) {
                readAll(in, (from, topics) -> topics.add(string(from)), new TreeSet<String>());
                int userDataBytes = Math.max(0, in.getInt()); // -1 for none
                in.position(in.position() + Math.min(userDataBytes, in.remaining()));
                readAll(in, ConsumerProtocol::readPartitions, owned);
            }
            return owned;
        } catch (BufferUnderflowException e) {
            return new TreeSet<>();
        }
    }

    private static void readPartitions(ByteBuffer in, SortedSet<TopicPartition> partitions) {
        String topic = string(in);
        for (int left = count(in); left > 0; left--) {
            partitions.add(new TopicPartition(topic, in.getInt()));
        }
    }

    /** Whether two members want the same topics. What they own at the moment makes no difference. */
    static boolean isSameSubscription(Bytes one, Bytes other) {
        return one.equals(other) || (topics(one).isPresent() && topics(one).equals(topics(other)));
    }

    private static <T> Optional<SortedSet<T>> read(Bytes bytes, BiConsumer<ByteBuffer, SortedSet<T>> element) {
        ByteBuffer in = ByteBuffer.wrap(bytes.array());
        SortedSet<T> elements = new TreeSet<>();
        try {
            in.getShort(); // version
            readAll(in, element, elements);
            return Optional.of(elements);
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static <T> void readAll(
            ByteBuffer in, BiConsumer<ByteBuffer, SortedSet<T>> element, SortedSet<T> elements) {
        for (int left = count(in); left > 0; left--) {
            element.accept(in, elements);
        }
    }

    /** A count that the rest cannot hold ends like a missing byte, before anything is allocated for it. */
    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }

    private static String string(ByteBuffer in) {
        int length = in.getShort();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] utf8 = new byte[length];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
