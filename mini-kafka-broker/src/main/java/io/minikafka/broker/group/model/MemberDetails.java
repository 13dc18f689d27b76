package io.minikafka.broker.group.model;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.OptionalLong;

/** What an {@code AssignmentPolicy} keeps of a member besides its partitions. It is an immutable value. */
public interface MemberDetails {
    /** For the members of consumer groups. */
    MemberDetails NONE = new MemberDetails() {};

    /** Whether both lead to the same target assignment. */
    default boolean assignsAs(MemberDetails other) {
        return true;
    }

    /** Since when the group has been waiting for the member. It is removed when its rebalance timeout has passed. */
    default OptionalLong awaitedSinceNanos() {
        return OptionalLong.empty();
    }

    /** The estimated heap. */
    default long bytes() {
        return 0;
    }

    /** Adds fields to the member's record. */
    default void writeFields(JsonGenerator out) throws IOException {}
}
