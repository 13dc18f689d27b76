package io.minikafka.common.mirror;

import java.util.List;

/** What a new mirror has found at its source. */
public final class CreatedMirror {
    /** The topics that it is going to copy. */
    public final List<String> topics;
    /** The topics that match, and that it is not going to copy because of a topic here. The warnings say why. */
    public final List<String> skippedTopics;

    public final List<String> warnings;

    public CreatedMirror(List<String> topics, List<String> warnings) {
        this(topics, List.of(), warnings);
    }

    public CreatedMirror(List<String> topics, List<String> skippedTopics, List<String> warnings) {
        this.topics = List.copyOf(topics);
        this.skippedTopics = List.copyOf(skippedTopics);
        this.warnings = List.copyOf(warnings);
    }
}
