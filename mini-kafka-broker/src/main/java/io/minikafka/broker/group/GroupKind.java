package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A type of group that a feature adds to the classic and consumer groups. Every
 * broker loads the kinds, so only the methods that concern a particular group may load further classes.
 *
 * <p>Threads: the coordinator's owner.
 */
public interface GroupKind<M extends Members> {

    /** Collects the stored records of one group while its coordinator loads. */
    interface Replay<M extends Members> {

        /** Takes the next record. {@code value} is empty for a tombstone. */
        void replay(JsonObject key, Optional<JsonObject> value);

        /** Whether the records describe a group that has not been deleted. */
        boolean exists();

        /** Builds the group after its last record. */
        M load(GroupParts group);
    }

    GroupType type();

    /** The values of {@code type} in the keys of its records in {@code __consumer_offsets}. */
    Set<String> recordTypes();

    /** Called at the first record of a group that has one of the {@link #recordTypes}. */
    Replay<M> newReplay();

    /** A kind whose groups have {@code StartOffsets} in place of committed offsets. They keep it until they are deleted. */
    interface WithStartOffsets<M extends Members> extends GroupKind<M> {

        /** Stores a new group. Its memory is charged to the client at {@code host}. */
        M create(GroupParts group, String host);

        /** Serves {@code alterOffsets} for a group that has this kind, or for a request that asks for this kind. */
        List<AlterOffsets.Moved> alterOffsets(Group group, OffsetReset reset);
    }

    /** A kind whose groups commit offsets, and are reconciled like consumer groups. An empty one takes the type of its next member. */
    interface WithCommits<M extends Members> extends GroupKind<M> {

        /** The one of its {@link #recordTypes} that stores a member. The core reads these records. */
        String memberRecordType();

        /** Reads what {@code MemberDetails.writeFields} has added to such a record. */
        MemberDetails readDetails(JsonObject value);

        /** The tombstone that takes this kind from an empty group. */
        StateRecord tombstone(String groupId);
    }
}
