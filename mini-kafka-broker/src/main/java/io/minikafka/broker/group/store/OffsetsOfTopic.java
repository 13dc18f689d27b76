package io.minikafka.broker.group.store;

import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the positions of all groups in one topic, in a copy of {@code __consumer_offsets}. Threads: one. */
public final class OffsetsOfTopic {
    private static final long NOT_PENDING = -1;

    private final String topic;
    private final String topicId;
    private final Map<Slot, Offset> offsets = new HashMap<>();
    private final Map<Slot, Integer> pendingEpochs = new HashMap<>();

    /** A committed offset, or the oldest unfinished record of a share group. */
    public record Offset(int partition, long offset, String metadata) {}

    /** The offsets of one group, in the order of their partitions. */
    public record OfGroup(String groupId, boolean isShare, List<Offset> offsets) {}

    private record Slot(String groupId, boolean isShare, int partition, long producerId) {}

    public OffsetsOfTopic(String topic, String topicId) {
        this.topic = topic;
        this.topicId = topicId;
    }

    /** Takes the next record. The value of a tombstone is null. */
    public void replay(byte[] key, byte[] value) {
        JsonObject name = Json.readObject("key", key);
        String type = name.string("type");
        boolean isShare = type.equals(GroupRecords.QUEUE);
        boolean isPending = type.equals(GroupRecords.PENDING_OFFSET);
        boolean isOfTopic = isShare
                ? name.string("topicId").equals(topicId)
                : (isPending || type.equals(GroupRecords.OFFSET))
                        && name.string("topic").equals(topic);
        if (!isOfTopic) {
            return;
        }
        Slot slot = new Slot(
                name.string("group"),
                isShare,
                name.int32("partition"),
                isPending ? name.int64("producerId") : NOT_PENDING);
        offsets.remove(slot);
        pendingEpochs.remove(slot);
        if (value != null) {
            JsonObject in = Json.readObject(type, value);
            long offset = in.int64(isShare ? "start" : "offset");
            if (offset >= 0 && in.string("topicId", topicId).equals(topicId)) {
                offsets.put(slot, new Offset(slot.partition, offset, in.string("metadata", "")));
                if (isPending) {
                    pendingEpochs.put(slot, in.int32("producerEpoch"));
                }
            }
        }
    }

    /** Returns the groups in the order of their ids. The pending offsets of the given epochs, by producer id, count as committed. */
    public List<OfGroup> groups(Map<Long, Integer> committedEpochs) {
        Map<String, Map<Integer, Offset>> byGroup = new TreeMap<>();
        Set<String> shareGroups = new HashSet<>();
        offsets.forEach((slot, offset) -> {
            if (slot.producerId == NOT_PENDING) {
                byGroup.computeIfAbsent(slot.groupId, id -> new TreeMap<>()).putIfAbsent(slot.partition, offset);
            } else if (pendingEpochs.get(slot).equals(committedEpochs.get(slot.producerId))) {
                byGroup.computeIfAbsent(slot.groupId, id -> new TreeMap<>()).put(slot.partition, offset);
            }
            if (slot.isShare) {
                shareGroups.add(slot.groupId);
            }
        });
        return byGroup.entrySet().stream()
                .map(group -> new OfGroup(
                        group.getKey(),
                        shareGroups.contains(group.getKey()),
                        List.copyOf(group.getValue().values())))
                .toList();
    }
}
