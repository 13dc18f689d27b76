package io.minikafka.broker.group.store;

import java.util.Optional;

/**
 * What is stored of a group besides its members and offsets.
 *
 * @param epoch of a consumer group, the generation of a classic one; continues when the members have left
 * @param emptySinceMs {@link #NOT_EMPTY} while there are members, and if there never were any
 * @param classicType the protocol type of a classic group; empty for a consumer group
 */
public record GroupMetadata(int epoch, long emptySinceMs, Optional<String> classicType) {
    public static final long NOT_EMPTY = -1;
    public static final GroupMetadata NEW = new GroupMetadata(0, NOT_EMPTY, Optional.empty());

    public GroupMetadata emptySince(long timeMs) {
        return new GroupMetadata(epoch, timeMs, classicType);
    }

    /** An older version stored an empty group without the time of its last member. */
    public boolean isEmptySinceUnknown() {
        return epoch > 0 && emptySinceMs == NOT_EMPTY;
    }
}
