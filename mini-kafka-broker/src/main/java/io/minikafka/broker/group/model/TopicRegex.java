package io.minikafka.broker.group.model;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A subscription by regular expression.
 *
 * @param text empty for none
 * @param topics whose whole name matches and that the member may see, as of the last change of metadata; never internal ones
 */
public record TopicRegex(String text, SortedSet<String> topics) {
    public static final TopicRegex NONE = new TopicRegex("", Collections.emptySortedSet());

    /** Throws a {@code BrokerException} with INVALID_REGULAR_EXPRESSION for a text that is none. */
    public static TopicRegex of(String text, GroupTopics topics, Access access) {
        return text.isEmpty() ? NONE : new TopicRegex(text, topics.matching(text)).visibleTo(access);
    }

    private static boolean isVisible(Access access, String topic) {
        return access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Without the topics that the member may not see. After a start of the broker, this is known with its next heartbeat. */
    public TopicRegex visibleTo(Access access) {
        if (topics.stream().allMatch(topic -> isVisible(access, topic))) {
            return this;
        }
        SortedSet<String> visible = new TreeSet<>(topics);
        visible.removeIf(topic -> !isVisible(access, topic));
        return new TopicRegex(text, Collections.unmodifiableSortedSet(visible));
    }
}
