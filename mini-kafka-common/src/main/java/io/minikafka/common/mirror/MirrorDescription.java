package io.minikafka.common.mirror;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** A mirror and how far it is. Times are in ms since 1970, and -1 for never. A text is empty if there is nothing to say. */
public final class MirrorDescription implements Json.Writer {
    public final String name;
    public final String source;
    /** Empty for all topics but internal ones. */
    public final String topicPattern;
    /** The limit for each broker; 0 for none. */
    public final long bytesPerSecond;

    public final MirrorState state;
    /** Whether it was promoted without waiting for the source. */
    public final boolean forced;
    /** Why a promotion is not finished. */
    public final String waitingFor;
    /** Why the last look at the source has failed. */
    public final String lastError;

    /** Empty once the mirror has ended. */
    public final List<String> warnings;
    /** Those of the warnings that hold up a promotion until somebody acts. */
    public final List<String> obstacles;
    /** What would stay behind if the mirror ended now, without waiting. Once it has ended: what has stayed behind. */
    public final List<String> missing;
    /** Whether the promotion appends an empty batch, which takes one offset, to each partition that has producer ids. */
    public final boolean resetsProducers;

    public final long lastContactMs;
    /** When the source had the offsets of groups that were last copied. */
    public final long offsetsCopiedMs;
    /** Sorted by name. Empty after the promotion, since they are ordinary topics then. */
    public final List<MirroredTopic> topics;
    /** Sorted by topic. After the promotion: those of that moment, of up to 1,000 topics. */
    public final List<CopiedOffsets> offsets;
    /** How many topics it copies, or has copied until its promotion. */
    public final int topicCount;
    /** Up to 1,000: first those that are not copied, then those that are behind. Empty after the promotion. */
    public final List<CopiedGroup> groups;
    /** How many groups and queues there are, listed or not; -1 if that is not known. */
    public final int groupCount;

    private final JsonObject fields;

    /** @param fields an element of the result of {@code describeMirrors} */
    public MirrorDescription(JsonObject fields) {
        this.fields = fields;
        name = fields.string("name");
        source = fields.string("source");
        topicPattern = fields.string("topicPattern", "");
        bytesPerSecond = fields.int64("bytesPerSecond", 0, Long.MAX_VALUE, 0);
        state = fields.oneOf("state", MirrorState.class);
        forced = fields.bool("forced", false);
        waitingFor = fields.string("waitingFor", "");
        lastError = fields.string("lastError", "");
        warnings = List.copyOf(fields.stringsOrEmpty("warnings"));
        obstacles = List.copyOf(fields.stringsOrEmpty("obstacles"));
        missing = List.copyOf(fields.stringsOrEmpty("missing"));
        resetsProducers = fields.bool("resetsProducers", false);
        lastContactMs = fields.int64("lastContactMs", -1, Long.MAX_VALUE, -1);
        offsetsCopiedMs = fields.int64("offsetsCopiedMs", -1, Long.MAX_VALUE, -1);
        topics = List.copyOf(fields.listOrEmpty("topics", MirroredTopic::new));
        offsets = List.copyOf(fields.listOrEmpty("offsets", CopiedOffsets::new));
        topicCount = fields.int32("topicCount", 0, Integer.MAX_VALUE, topics.size());
        groups = List.copyOf(fields.listOrEmpty("groups", CopiedGroup::new));
        groupCount = fields.int32("groupCount", -1, Integer.MAX_VALUE, -1);
    }

    @Override
    public void writeTo(JsonGenerator out) throws IOException {
        fields.writeTo(out);
    }
}
