package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.group.Group;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.group.OffsetReset;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.api.AlterOffsets;
import java.util.List;
import java.util.Set;

/** Adds share groups to the group coordinator. */
public final class ShareKind implements GroupKind.WithStartOffsets<ShareMembers> {

    public static final ShareKind KIND = new ShareKind();

    private ShareKind() {}

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public Set<String> recordTypes() {
        return Set.of(GroupRecords.SHARE, GroupRecords.QUEUE, GroupRecords.QUEUE_PAGE);
    }

    @Override
    public GroupKind.Replay<ShareMembers> newReplay() {
        return new QueueRecords.Replay();
    }

    @Override
    public ShareMembers create(GroupParts group, String host) {
        return new ShareMembers(group, GroupQueues.create(group, host));
    }

    @Override
    public List<AlterOffsets.Moved> alterOffsets(Group group, OffsetReset reset) {
        return reset.purge() ? QueueResets.purge(group, reset) : QueueResets.move(group, reset);
    }
}
