package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.members.AssignmentPolicy;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.members.NoMembers;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A streams group without members. It keeps its topology compressed, and builds what a request needs for that request only. On the
 * coordinator's owner only.
 */
final class IdleStreamsGroup implements StreamsGroup, NoMembers {
    /** This object with its parts, without the packed bytes and the homes. */
    private static final int OWN_BYTES = 120;

    private final Supplier<GroupParts> group;
    private final byte[] packed;
    private final TaskHomes homes;
    private final GroupMemory.Account memory;

    /** @param packed by {@link TopologyRecord#pack} */
    IdleStreamsGroup(Supplier<GroupParts> group, byte[] packed, TaskHomes homes) {
        GroupParts parts = group.get();
        this.group = group;
        this.packed = packed;
        this.homes = homes;
        this.memory = parts.context().memory().account(parts.id());
        memory.set(OWN_BYTES + packed.length + homes.bytes());
    }

    private static <M extends Members, T> T ask(M temporary, Function<M, T> question) {
        try {
            return question.apply(temporary);
        } finally {
            temporary.close(ClassicMembers.rebalancing());
        }
    }

    /** Without members, a streams group answers as a consumer group does. */
    private Members noConsumers() {
        return group.get().reconciler().apply(AssignmentPolicy.CONSUMERS);
    }

    @Override
    public StreamsView view() {
        return ask(TopologyRecord.unpack(packed).load(group.get()), StreamsGroup::view);
    }

    @Override
    public StateLayout layout() {
        return TopologyRecord.unpack(packed).layout();
    }

    @Override
    public TaskHomes homes() {
        return homes;
    }

    @Override
    public Set<String> describedTopics() {
        return TopologyRecord.unpack(packed).topics();
    }

    @Override
    public Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        return ask(noConsumers(), none -> none.checkCommit(request, element));
    }

    @Override
    public void checkFetch(Optional<String> memberId, int memberEpoch) {
        Members none = noConsumers();
        try {
            none.checkFetch(memberId, memberEpoch);
        } finally {
            none.close(ClassicMembers.rebalancing());
        }
    }

    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        return ask(noConsumers(), none -> none.leave(leaving));
    }

    @Override
    public BrokerException refusal(ErrorCode code) {
        return StreamsMembers.refusal(group.get().id(), code);
    }

    @Override
    public long bytes() {
        return memory.bytes();
    }

    @Override
    public void close(BrokerException reason) {
        memory.set(0);
    }
}
