package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the consumer reads: topics, a pattern, chosen partitions, or nothing yet. On the polling thread. */
final class Subscription {
    enum Mode {
        NONE,
        TOPICS,
        PATTERN,
        ASSIGNED
    }

    private static final ConsumerRebalanceListener NO_LISTENER = new ConsumerRebalanceListener() {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    };

    private static final Pattern NO_TOPIC = Pattern.compile("");

    private Mode mode = Mode.NONE;
    private Set<String> topics = Set.of(); // with a pattern, the matching ones
    private Pattern pattern; // null without a pattern
    private boolean isMatched; // whether the topics are those of the current pattern
    private BrokerException syntaxError; // null unless the pattern has one
    private ConsumerRebalanceListener listener = NO_LISTENER;

    Mode mode() {
        return mode;
    }

    boolean isGroup() {
        return mode == Mode.TOPICS || mode == Mode.PATTERN;
    }

    Set<String> topics() {
        return topics;
    }

    Pattern pattern() {
        return pattern;
    }

    ConsumerRebalanceListener listener() {
        return listener;
    }

    void subscribe(Collection<String> newTopics, Optional<ConsumerRebalanceListener> newListener) {
        change(Mode.TOPICS);
        topics = Collections.unmodifiableSet(new LinkedHashSet<>(newTopics));
        listener = newListener.orElse(NO_LISTENER);
    }

    void subscribe(Pattern newPattern, Optional<ConsumerRebalanceListener> newListener) {
        change(Mode.PATTERN);
        pattern = newPattern;
        isMatched = false;
        syntaxError = null;
        listener = newListener.orElse(NO_LISTENER);
    }

    /** As in Kafka, it is the next poll that throws for an invalid expression. */
    void subscribe(SubscriptionPattern expression, Optional<ConsumerRebalanceListener> newListener) {
        try {
            subscribe(expression.compile(), newListener);
        } catch (BrokerException e) {
            subscribe(NO_TOPIC, newListener);
            syntaxError = e;
        }
    }

    void throwIfInvalid() {
        if (syntaxError != null) {
            throw syntaxError;
        }
    }

    boolean includes(String topic) {
        return mode == Mode.PATTERN ? pattern.matcher(topic).matches() : topics.contains(topic);
    }

    boolean matchesNothing() {
        return isMatched && topics.isEmpty();
    }

    void matched(Pattern matching, List<String> names) {
        if (mode == Mode.PATTERN && pattern == matching) {
            isMatched = true;
            topics = Collections.unmodifiableSet(new LinkedHashSet<>(names));
        }
    }

    void assign() {
        change(Mode.ASSIGNED);
    }

    void clear() {
        mode = Mode.NONE;
        topics = Set.of();
        pattern = null;
        isMatched = false;
        syntaxError = null;
        listener = NO_LISTENER;
    }

    private void change(Mode to) {
        if (mode != Mode.NONE && mode != to) {
            throw new IllegalStateException(
                    "topics, a pattern and assigned partitions exclude each other: the consumer has " + mode
                            + ", unsubscribe before " + to);
        }
        mode = to;
    }
}
