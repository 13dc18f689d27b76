package io.minikafka.common.mirror;

import io.minikafka.common.rpc.JsonObject;

/** A consumer group or a queue that has offsets in a mirror's topics at the source. */
public final class CopiedGroup {
    /** From the best to the worst. */
    public enum State {
        /** It has the offsets here that it had at the source when the mirror last looked. */
        COPIED,
        /** Some of its offsets are not here yet, for example because they wait for records. */
        BEHIND,
        /** Its offsets cannot be copied. A warning of the mirror says why. */
        NOT_COPIED
    }

    public final String groupId;
    public final boolean isQueue;
    public final State state;
    /** In how many partitions of the mirror's topics it has an offset. */
    public final int partitions;

    CopiedGroup(JsonObject fields) {
        groupId = fields.string("groupId");
        isQueue = fields.bool("queue", false);
        state = fields.oneOf("state", State.class);
        partitions = fields.int32("partitions");
    }
}
