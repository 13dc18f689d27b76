package io.minikafka.cli.topics;

import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import java.util.List;
import java.util.Set;

/** The topics that a command line names. Patterns do not select internal topics. */
public final class TopicSelection {
    private TopicSelection() {}

    /** See {@link NameSelection#names}. */
    public static Set<String> names(Session session, List<String> words) {
        return NameSelection.names(
                words,
                "topic",
                () -> session.topics().stream()
                        .filter(topic -> !topic.isInternal())
                        .map(TopicListing::name)
                        .toList());
    }
}
