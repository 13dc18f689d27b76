package io.minikafka.broker.group;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.model.MemberSubscription;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.model.Ownership;
import io.minikafka.broker.group.model.TopicRegex;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the records of {@link GroupRecords}. The last value of each key counts, so it does not matter which of the others
 * compaction has removed. A record that this version cannot read is skipped and reported; it stays in the log for the
 * version that wrote it.
 *
 * <p>Older versions wrote no topic ids. Their records count for the topic that has the name now, unless it was created
 * later.
 */
final class GroupLoader {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLoader.class);

    private final SortedMap<String, LoadedGroup> groups = new TreeMap<>();
    private final Map<String, Integer> skipped = new TreeMap<>();
    private final Map<String, GroupKind<?>> kindsByRecordType = new HashMap<>();
    private final GroupTopics topics;
    private final GroupMemory memory;
    private final long nowNanos;

    /** @param nowNanos counts as the time at which members were asked to revoke partitions */
    GroupLoader(GroupTopics topics, GroupMemory memory, List<GroupKind<?>> kinds, long nowNanos) {
        kinds.forEach(kind -> kind.recordTypes().forEach(type -> kindsByRecordType.put(type, kind)));
        this.topics = topics;
        this.memory = memory;
        this.nowNanos = nowNanos;
    }

    void accept(byte[] key, byte[] value) {
        try {
            JsonObject name = Json.readObject("key", key);
            String type = name.string("type");
            Optional<JsonObject> content = Optional.ofNullable(value).map(bytes -> Json.readObject(type, bytes));
            LoadedGroup group = groups.computeIfAbsent(name.string("group"), id -> new LoadedGroup(id, memory));
            switch (type) {
                case GroupRecords.OFFSET -> {
                    TopicPartition partition =
                            new TopicPartition(name.string("topic").intern(), name.int32("partition"));
                    group.put(partition, content.map(in -> offset(partition.topic(), in)));
                }
                case GroupRecords.PENDING_OFFSET -> {
                    TopicPartition partition = new TopicPartition(name.string("topic"), name.int32("partition"));
                    group.putPending(
                            name.int64("producerId"),
                            (short) (int)
                                    content.map(in -> in.int32("producerEpoch")).orElse(0),
                            partition,
                            content.map(in -> offset(partition.topic(), in)));
                }
                case GroupRecords.MEMBER -> {
                    String memberId = name.string("memberId");
                    group.put(type, memberId, content.map(in -> member(memberId, in)));
                }
                case GroupRecords.CLASSIC -> group.putClassic(content.map(GroupLoader::classic));
                case GroupRecords.GROUP -> group.putMetadata(content.map(GroupLoader::metadata));
                default -> {
                    if (kindsByRecordType.get(type) instanceof GroupKind.WithCommits<?> kind
                            && kind.memberRecordType().equals(type)) {
                        String memberId = name.string("memberId");
                        group.put(
                                type,
                                memberId,
                                content.map(in -> member(memberId, in).with(kind.readDetails(in))));
                    } else if (kindsByRecordType.containsKey(type)) {
                        group.replayOf(kindsByRecordType.get(type)).replay(name, content);
                    } else {
                        skipped.merge("type " + type, 1, Integer::sum);
                    }
                }
            }
            if (group.memberBytes() > 0 && memory.areMembersTooLarge()) {
                dropMembersOfTheLargestGroup();
            }
        } catch (BrokerException e) {
            skipped.merge(e.getMessage(), 1, Integer::sum);
        }
    }

    /** Members join again by themselves, offsets would be lost. So one large group cannot stop the others from loading. */
    private void dropMembersOfTheLargestGroup() {
        groups.values().stream()
                .max((one, other) -> Long.compare(one.memberBytes(), other.memberBytes()))
                .filter(group -> group.memberBytes() > 0)
                .ifPresent(LoadedGroup::dropMembers);
    }

    private static GroupMetadata metadata(JsonObject in) {
        return new GroupMetadata(
                in.int32("epoch"),
                in.int64("emptySinceMs", 0, Long.MAX_VALUE, GroupMetadata.NOT_EMPTY),
                Optional.ofNullable(in.string("classicType", null)).map(String::intern));
    }

    private CommittedOffset offset(String topic, JsonObject in) {
        long commitTimeMs = in.int64("commitTimeMs");
        return new CommittedOffset(
                in.string("topicId", topicIdAt(commitTimeMs, topic)).intern(),
                in.int64("offset"),
                in.int32("leaderEpoch", -1, Integer.MAX_VALUE, -1),
                in.string("metadata", ""),
                commitTimeMs,
                in.has("origin") ? in.oneOf("origin", OffsetOrigin.class) : OffsetOrigin.UNKNOWN,
                in.int32("firstPartitions", 0, Integer.MAX_VALUE, 0),
                in.bool("left", false));
    }

    /** The id of the topic that had the name at that time, as far as is known. -1 is before every known time. */
    private String topicIdAt(long timeMs, String topic) {
        return topics.topic(topic)
                .filter(now -> now.createdMs() <= timeMs)
                .map(GroupTopic::id)
                .orElse(GroupRecords.NO_TOPIC_ID);
    }

    private Member member(String memberId, JsonObject in) {
        MemberSubscription subscription = new MemberSubscription(
                new TreeSet<>(in.strings("subscribedTopics")),
                TopicRegex.of(in.string("subscribedRegex", ""), topics, Access.BROKER),
                Optional.ofNullable(in.string("assignor", null)),
                in.int32("rebalanceTimeoutMs"),
                in.int32("sessionTimeoutMs"),
                in.has("protocols") ? protocols(in) : List.of());
        SortedMap<TopicPartition, Ownership> owned = new TreeMap<>();
        for (SortedMap<TopicPartition, Ownership> sameAnswer : in.list("held", this::owned)) {
            owned.putAll(sameAnswer);
        }
        return new Member(
                identity(memberId, in),
                subscription,
                in.int32("epoch"),
                in.int32("previousEpoch"),
                owned,
                MemberDetails.NONE);
    }

    private static MemberIdentity identity(String memberId, JsonObject in) {
        return new MemberIdentity(
                memberId, Optional.ofNullable(in.string("instanceId", null)), in.string("clientId"), in.string("host"));
    }

    private SortedMap<TopicPartition, Ownership> owned(JsonObject in) {
        String topic = in.string("topic");
        String topicId = in.string("topicId", topicIdAt(-1, topic));
        boolean assigned = in.bool("assigned", true) && !in.bool("revoking", false);
        Ownership ownership = new Ownership(topicId, in.int32("sinceEpoch"), assigned, nowNanos);
        SortedMap<TopicPartition, Ownership> owned = new TreeMap<>();
        in.int32s("partitions").forEach(p -> owned.put(new TopicPartition(topic, p), ownership));
        return owned;
    }

    private static ClassicMembers classic(JsonObject in) {
        Map<String, Integer> epochs =
                new TreeMap<>(in.mapOrEmpty("epochs", one -> one.string("memberId"), one -> one.int32("epoch")));
        return ClassicMembers.stable(
                new ClassicMembers.Generation(
                        in.int32("generation"),
                        in.string("protocolType"),
                        in.string("protocol"),
                        in.string("leader"),
                        epochs),
                in.list("members", GroupLoader::classicMember));
    }

    private static ClassicMember classicMember(JsonObject in) {
        return new ClassicMember(
                identity(in.string("memberId"), in),
                in.int32("sessionTimeoutMs"),
                in.int32("rebalanceTimeoutMs"),
                protocols(in),
                bytes(in, "assignment"));
    }

    private static List<Protocol> protocols(JsonObject in) {
        return in.list("protocols", protocol -> new Protocol(protocol.string("name"), bytes(protocol, "metadata")));
    }

    private static Bytes bytes(JsonObject in, String name) {
        return Optional.ofNullable(in.bytes(name)).map(Bytes::of).orElse(Bytes.EMPTY);
    }

    /** The groups count no longer in the memory. */
    void close() {
        groups.values().forEach(LoadedGroup::release);
    }

    /** All groups that exist. */
    SortedMap<String, LoadedGroup> groups() {
        skipped.forEach((what, count) ->
                LOG.warn("skipped {} record(s) of __consumer_offsets that this version cannot read: {}", count, what));
        skipped.clear();
        groups.values().removeIf(group -> !group.exists());
        groups.values().forEach(LoadedGroup::settleConflicts);
        return groups;
    }
}
