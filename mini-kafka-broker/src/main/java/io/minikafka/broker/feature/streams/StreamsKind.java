package io.minikafka.broker.feature.streams;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.rpc.JsonObject;
import java.util.Set;

/** Adds streams groups to the group coordinator. */
public final class StreamsKind implements GroupKind.WithCommits<StreamsGroup> {
    public static final StreamsKind KIND = new StreamsKind();

    private StreamsKind() {}

    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public Set<String> recordTypes() {
        return Set.of(GroupRecords.STREAMS, GroupRecords.STREAMS_MEMBER);
    }

    @Override
    public GroupKind.Replay<StreamsGroup> newReplay() {
        return new TopologyRecord.Replay();
    }

    @Override
    public String memberRecordType() {
        return GroupRecords.STREAMS_MEMBER;
    }

    @Override
    public MemberDetails readDetails(JsonObject value) {
        return StreamsDetails.read(value);
    }

    @Override
    public StateRecord tombstone(String groupId) {
        return TopologyRecord.tombstone(groupId);
    }
}
