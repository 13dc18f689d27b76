package io.minikafka.broker.group.model;

import io.minikafka.broker.group.classic.Protocol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a member of a consumer group asks for.
 *
 * @param names topics by name; they need not exist. Never changed
 * @param assignor the one that it votes for
 * @param protocols of its last JoinGroup request; empty unless it is a classic member. Older versions stored none
 */
public record MemberSubscription(
        SortedSet<String> names,
        TopicRegex regex,
        Optional<String> assignor,
        int rebalanceTimeoutMs,
        int sessionTimeoutMs,
        List<Protocol> protocols) {
    static final MemberSubscription NONE =
            new MemberSubscription(Collections.emptySortedSet(), TopicRegex.NONE, Optional.empty(), 0, 0, List.of());

    /** By name and by regular expression. */
    public SortedSet<String> topics() {
        if (regex.topics().isEmpty()) {
            return names;
        }
        if (names.isEmpty()) {
            return regex.topics();
        }
        SortedSet<String> topics = new TreeSet<>(names);
        topics.addAll(regex.topics());
        return topics;
    }

    public boolean includes(String topic) {
        return names.contains(topic) || regex.topics().contains(topic);
    }

    /** Whether both lead to the same assignment. */
    public boolean assignsAs(MemberSubscription other) {
        return assignor.equals(other.assignor) && topics().equals(other.topics());
    }

    public MemberSubscription with(SortedSet<String> newNames, TopicRegex newRegex) {
        return new MemberSubscription(newNames, newRegex, assignor, rebalanceTimeoutMs, sessionTimeoutMs, protocols);
    }
}
