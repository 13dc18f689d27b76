package io.minikafka.common;

import java.util.Set;

/** The topics that brokers keep for themselves. Any other name that begins with {@code __} is an ordinary one, as in Kafka. */
public final class InternalTopics {
    public static final Set<String> NAMES = Set.of("__consumer_offsets", "__transaction_state", "__schemas");

    private InternalTopics() {}
}
