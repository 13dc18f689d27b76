package io.minikafka.broker.group.store;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.model.Ownership;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Lists;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How groups are written. {@code GroupLoader} reads it; {@code docs/internals/file-formats.md} describes it. */
public final class GroupRecords {
    public static final String OFFSET = "offset";
    public static final String PENDING_OFFSET = "pendingOffset";
    public static final String MEMBER = "member";
    public static final String GROUP = "group";
    public static final String CLASSIC = "classic";
    // The records of share groups, which their GroupKind reads and writes.
    public static final String SHARE = "share";
    public static final String QUEUE = "queue";
    public static final String QUEUE_PAGE = "queuePage";
    // The same for streams groups.
    public static final String STREAMS = "streams";
    public static final String STREAMS_MEMBER = "streamsMember";

    /** The topic id of records of older versions, which wrote none. No topic has it. */
    public static final String NO_TOPIC_ID = "";

    private GroupRecords() {}

    public static StateRecord offset(String groupId, TopicPartition partition, CommittedOffset committed) {
        return StateRecord.of(offsetKey(groupId, partition), out -> writeOffset(out, committed));
    }

    private static void writeOffset(JsonGenerator out, CommittedOffset committed) throws IOException {
        out.writeNumberField("offset", committed.offset());
        if (committed.leaderEpoch() >= 0) {
            out.writeNumberField("leaderEpoch", committed.leaderEpoch());
        }
        out.writeStringField("metadata", committed.metadata());
        out.writeNumberField("commitTimeMs", committed.commitTimeMs());
        writeTopicId(out, committed.topicId());
        if (committed.origin() != OffsetOrigin.UNKNOWN) {
            out.writeStringField("origin", committed.origin().name().toLowerCase(Locale.ROOT));
        }
        if (committed.firstPartitions() > 0) {
            out.writeNumberField("firstPartitions", committed.firstPartitions());
        }
        if (committed.isLeft()) {
            out.writeBooleanField("left", true);
        }
    }

    /** An offset that the producer's transaction commits when it ends. */
    public static StateRecord pendingOffset(
            String groupId, long producerId, short producerEpoch, TopicPartition partition, CommittedOffset committed) {
        return StateRecord.of(pendingKey(groupId, producerId, partition), out -> {
            out.writeNumberField("producerEpoch", producerEpoch);
            writeOffset(out, committed);
        });
    }

    public static StateRecord noPendingOffset(String groupId, long producerId, TopicPartition partition) {
        return StateRecord.tombstone(pendingKey(groupId, producerId, partition));
    }

    /** Changes no group, because no topic has an empty name. */
    public static StateRecord noPendingOffsets(long producerId) {
        return noPendingOffset("", producerId, new TopicPartition("", 0));
    }

    private static byte[] pendingKey(String groupId, long producerId, TopicPartition partition) {
        return key(PENDING_OFFSET, groupId, out -> {
            out.writeNumberField("producerId", producerId);
            Lists.writePartition(out, partition);
        });
    }

    public static StateRecord noOffset(String groupId, TopicPartition partition) {
        return StateRecord.tombstone(offsetKey(groupId, partition));
    }

    static StateRecord metadata(String groupId, GroupMetadata metadata) {
        return StateRecord.of(groupKey(groupId), out -> {
            out.writeNumberField("epoch", metadata.epoch());
            if (metadata.emptySinceMs() != GroupMetadata.NOT_EMPTY) {
                out.writeNumberField("emptySinceMs", metadata.emptySinceMs());
            }
            Json.writeIfPresent(out, "classicType", metadata.classicType());
        });
    }

    public static StateRecord noGroup(String groupId) {
        return StateRecord.tombstone(groupKey(groupId));
    }

    /** A classic group after a complete rebalance. */
    public static StateRecord classic(String groupId, ClassicMembers members) {
        ClassicMembers.Generation generation = members.generation();
        return StateRecord.of(key(CLASSIC, groupId, out -> {}), out -> {
            out.writeNumberField("generation", generation.id());
            out.writeStringField("protocolType", generation.protocolType());
            out.writeStringField("protocol", generation.protocol());
            out.writeStringField("leader", generation.leader());
            if (!generation.epochs().isEmpty()) {
                writeEpochs(out, generation.epochs());
            }
            Json.writeObjects(out, "members", members.members().values(), GroupRecords::writeClassicMember);
        });
    }

    private static void writeEpochs(JsonGenerator out, Map<String, Integer> epochs) throws IOException {
        Json.writeObjects(out, "epochs", new TreeMap<>(epochs).entrySet(), (fields, member) -> {
            fields.writeStringField("memberId", member.getKey());
            fields.writeNumberField("epoch", member.getValue());
        });
    }

    private static void writeClassicMember(JsonGenerator out, ClassicMember member) throws IOException {
        out.writeStringField("memberId", member.id());
        writeIdentity(out, member.identity());
        out.writeNumberField("sessionTimeoutMs", member.sessionTimeoutMs());
        out.writeNumberField("rebalanceTimeoutMs", member.rebalanceTimeoutMs());
        writeProtocols(out, member.protocols());
        Json.writeBytes(out, "assignment", member.assignment().array());
    }

    private static void writeProtocols(JsonGenerator out, List<Protocol> protocols) throws IOException {
        Json.writeObjects(out, "protocols", protocols, (fields, protocol) -> {
            fields.writeStringField("name", protocol.name());
            Json.writeBytes(fields, "metadata", protocol.metadata().array());
        });
    }

    private static void writeIdentity(JsonGenerator out, MemberIdentity identity) throws IOException {
        out.writeStringField("instanceId", identity.instanceId().orElse(null));
        out.writeStringField("clientId", identity.clientId());
        out.writeStringField("host", identity.host());
    }

    public static StateRecord noClassic(String groupId) {
        return StateRecord.tombstone(key(CLASSIC, groupId, out -> {}));
    }

    public static StateRecord noMember(String type, String groupId, String memberId) {
        return StateRecord.tombstone(memberKey(type, groupId, memberId));
    }

    public static StateRecord member(String type, String groupId, Member member) {
        return StateRecord.of(memberKey(type, groupId, member.id()), out -> {
            writeIdentity(out, member.identity());
            out.writeNumberField("epoch", member.epoch());
            out.writeNumberField("previousEpoch", member.previousEpoch());
            Lists.writeStrings(out, "subscribedTopics", member.subscription().names());
            if (!member.subscription().regex().text().isEmpty()) {
                out.writeStringField(
                        "subscribedRegex", member.subscription().regex().text());
            }
            out.writeStringField("assignor", member.subscription().assignor().orElse(null));
            out.writeNumberField("rebalanceTimeoutMs", member.subscription().rebalanceTimeoutMs());
            out.writeNumberField("sessionTimeoutMs", member.subscription().sessionTimeoutMs());
            if (!member.subscription().protocols().isEmpty()) {
                writeProtocols(out, member.subscription().protocols());
            }
            writeOwned(out, member);
            member.details().writeFields(out);
        });
    }

    /** One element for all partitions of a topic that were assigned by the same answer: thousands stay small. */
    private static void writeOwned(JsonGenerator out, Member member) throws IOException {
        SortedMap<TopicPartition, Ownership> owned = member.owned();
        SortedMap<String, Map<SameOwnership, List<Integer>>> byTopic = new TreeMap<>();
        owned.forEach((partition, ownership) -> byTopic.computeIfAbsent(
                        partition.topic(), topic -> new TreeMap<>(SameOwnership.ORDER))
                .computeIfAbsent(
                        new SameOwnership(ownership.topicId(), ownership.sinceEpoch(), ownership.assigned()),
                        alike -> new ArrayList<>())
                .add(partition.partition()));
        out.writeArrayFieldStart("held");
        for (Map.Entry<String, Map<SameOwnership, List<Integer>>> topic : byTopic.entrySet()) {
            for (Map.Entry<SameOwnership, List<Integer>> alike :
                    topic.getValue().entrySet()) {
                out.writeStartObject();
                out.writeStringField("topic", topic.getKey());
                writeTopicId(out, alike.getKey().topicId());
                out.writeNumberField("sinceEpoch", alike.getKey().sinceEpoch());
                writeAssigned(out, alike.getKey(), member.epoch());
                Lists.writeInts(out, "partitions", alike.getValue());
                out.writeEndObject();
            }
        }
        out.writeEndArray();
    }

    /** A partition that is assigned and revoked within one epoch is stored as assigned, with a mark. */
    private static void writeAssigned(JsonGenerator out, SameOwnership ownership, int epoch) throws IOException {
        boolean revoking = !ownership.assigned() && ownership.sinceEpoch() == epoch;
        out.writeBooleanField("assigned", ownership.assigned() || revoking);
        if (revoking) {
            out.writeBooleanField("revoking", true);
        }
    }

    /** Records of older versions have no topic id. */
    private static void writeTopicId(JsonGenerator out, String topicId) throws IOException {
        if (!topicId.equals(NO_TOPIC_ID)) {
            out.writeStringField("topicId", topicId);
        }
    }

    private record SameOwnership(String topicId, int sinceEpoch, boolean assigned) {
        static final Comparator<SameOwnership> ORDER = Comparator.comparing(SameOwnership::topicId)
                .thenComparingInt(SameOwnership::sinceEpoch)
                .thenComparing(SameOwnership::assigned);
    }

    private static byte[] offsetKey(String groupId, TopicPartition partition) {
        return key(OFFSET, groupId, out -> Lists.writePartition(out, partition));
    }

    private static byte[] memberKey(String type, String groupId, String memberId) {
        return key(type, groupId, out -> out.writeStringField("memberId", memberId));
    }

    private static byte[] groupKey(String groupId) {
        return key(GROUP, groupId, out -> {});
    }

    /** The same name always gives the same bytes, as compaction needs it. */
    public static byte[] key(String type, String groupId, Json.Writer fields) {
        return Json.bytes(Json.objectOf(out -> {
            out.writeStringField("type", type);
            out.writeStringField("group", groupId);
            fields.writeTo(out);
        }));
    }
}
