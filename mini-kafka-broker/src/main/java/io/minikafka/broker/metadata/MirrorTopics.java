package io.minikafka.broker.metadata;

import io.minikafka.common.rpc.JsonObject;
import java.util.List;

/**
 * The topics of a mirror with their offsets, as {@code describeMirrors} shows them. They are stored when the mirror is promoted,
 * because its topics then no longer name it.
 *
 * @param count of all topics, also those that are not listed
 */
public record MirrorTopics(int count, List<Offsets> listed) {
    public static final MirrorTopics NONE = new MirrorTopics(0, List.of());

    /** With this limit, a mirror fits into one entry of the metadata log. */
    private static final int MAX_STORED = 1_000;

    /** Each offset is the sum over the partitions, or -1 if one of them is not known. */
    public record Offsets(String topic, long start, long end, long sourceStart, long sourceEnd) {}

    public MirrorTopics toStore() {
        return new MirrorTopics(count, listed.stream().limit(MAX_STORED).toList());
    }

    /** Returns {@code object} with the fields {@code topicCount} and {@code offsets}. */
    public JsonObject addTo(JsonObject object) {
        return object.with("topicCount", (long) count)
                .with(
                        "offsets",
                        listed.stream()
                                .map(one -> JsonObject.EMPTY
                                        .with("topic", one.topic)
                                        .with("startOffset", one.start)
                                        .with("endOffset", one.end)
                                        .with("sourceStartOffset", one.sourceStart)
                                        .with("sourceEndOffset", one.sourceEnd))
                                .toList());
    }

    static MirrorTopics read(JsonObject in) {
        return new MirrorTopics(
                in.int32("topicCount", 0, Integer.MAX_VALUE, 0),
                List.copyOf(in.listOrEmpty(
                        "offsets",
                        one -> new Offsets(
                                one.string("topic"),
                                one.int64("startOffset"),
                                one.int64("endOffset"),
                                one.int64("sourceStartOffset"),
                                one.int64("sourceEndOffset")))));
    }
}
