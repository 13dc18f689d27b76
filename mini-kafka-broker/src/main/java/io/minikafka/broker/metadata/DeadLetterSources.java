package io.minikafka.broker.metadata;

import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The topics that a reader of a dead-letter topic must also be allowed to read. The broker stores a source before it copies the first
 * dead letter from there, unless an administrator has chosen to share those. The name of the topic counts too, because earlier
 * releases and mirrors store no sources.
 */
public final class DeadLetterSources {
    private static final int MAX_SOURCES = 1_000;

    private DeadLetterSources() {}

    /** Stores a source of the topic {@code name}. */
    public record Add(String name, String source) implements MetadataCommand {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            TopicImage topic = image.existing(name);
            Set<String> sources = new TreeSet<>(topic.deadLetterSources());
            if (sources.add(source) && sources.size() > MAX_SOURCES) {
                throw BrokerException.ofElement(
                        ErrorCode.POLICY_VIOLATION,
                        name + " would have dead letters of " + sources.size() + " topics; allowed: " + MAX_SOURCES
                                + ", unless an administrator names another dead-letter topic");
            }
            return image.with(topic.withDeadLetterSources(List.copyOf(sources)));
        }
    }

    /** The TOPIC of a dead-letter topic with the automatic name {@code dlq.TOPIC} or {@code dlq.TOPIC-2}. */
    public static Optional<String> namedIn(TopicImage topic, MetadataImage image) {
        String prefix = QueueDefaults.deadLetterTopic("");
        if (!topic.name().startsWith(prefix) || !topic.takesDeadLetters()) {
            return Optional.empty();
        }
        String rest = topic.name().substring(prefix.length());
        return Stream.of(rest, rest.replaceFirst("-\\d+$", ""))
                .filter(name -> image.topic(name).isPresent()
                        || topic.deadLetterSources().contains(name))
                .findFirst();
    }

    /** Stores a source that only the name of {@code topic} tells, because the name tells nothing once the source is deleted. */
    static TopicImage beforeDeletionOf(String source, TopicImage topic, MetadataImage image) {
        return namedIn(topic, image).equals(Optional.of(source))
                ? topic.withDeadLetterSources(Stream.concat(topic.deadLetterSources().stream(), Stream.of(source))
                        .distinct()
                        .sorted()
                        .toList())
                : topic;
    }

    /** By dead-letter topic, its sources and theirs. */
    public static Map<String, Set<String>> all(MetadataImage image) {
        Map<String, Set<String>> all = new HashMap<>();
        for (TopicImage topic : image.topics().values()) {
            if (topic.takesDeadLetters() || !topic.deadLetterSources().isEmpty()) {
                collect(topic, image, all.computeIfAbsent(topic.name(), name -> new TreeSet<>()));
            }
        }
        return all;
    }

    private static void collect(TopicImage topic, MetadataImage image, Set<String> found) {
        Stream.concat(namedIn(topic, image).stream(), topic.deadLetterSources().stream())
                .filter(found::add)
                .forEach(source -> image.topic(source).ifPresent(next -> collect(next, image, found)));
    }
}
