package io.minikafka.common.mirror;

import io.minikafka.common.rpc.JsonObject;

/** The offsets of a topic here and at the source. Each is the sum over the partitions, or -1 if one of them is not known. */
public final class CopiedOffsets {
    public final String topic;
    public final long startOffset;
    public final long endOffset;
    /** As the source has reported it at the last contact. */
    public final long sourceStartOffset;
    /** As the source has reported it at the last contact. */
    public final long sourceEndOffset;

    CopiedOffsets(JsonObject fields) {
        topic = fields.string("topic");
        startOffset = fields.int64("startOffset");
        endOffset = fields.int64("endOffset");
        sourceStartOffset = fields.int64("sourceStartOffset");
        sourceEndOffset = fields.int64("sourceEndOffset");
    }
}
