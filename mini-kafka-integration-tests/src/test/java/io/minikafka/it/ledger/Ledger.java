package io.minikafka.it.ledger;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Every acknowledged record, and everybody who has a claim to it. */
final class Ledger {
    /** How far the model's times may differ from the broker's. All lifetimes and delays are much longer. */
    static final long SLACK_MS = 60_000;

    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, Group> groups = new TreeMap<>();
    final Map<String, Queue> queues = new TreeMap<>();
    final Acls acls = new Acls();

    /** The values of open and aborted transactions. */
    final Set<String> uncommitted = new HashSet<>();

    private final Set<String> values = new HashSet<>();

    /** Returns a value that no other record has, apart from its copies. */
    String nextValue(int minBytes) {
        String name = "r" + values.size();
        String value = name + " ".repeat(Math.max(0, minBytes - name.length()));
        values.add(value);
        return value;
    }

    boolean wasWritten(String value) {
        return values.contains(value);
    }

    Optional<Topic> find(String topic) {
        return Optional.ofNullable(topics.get(topic));
    }

    /** A topic that the model has not met yet was created by its first use. */
    Topic topic(String name) {
        return topics.computeIfAbsent(name, Topic::new);
    }

    Group group(String name) {
        return groups.computeIfAbsent(name, Group::new);
    }

    Queue queue(String name) {
        return queues.computeIfAbsent(name, Queue::new);
    }

    boolean exists(Topic topic) {
        return topic.equals(topics.get(topic.name));
    }

    List<Queue> queuesOn(Topic topic) {
        return queues.values().stream()
                .filter(queue -> queue.topics.contains(topic))
                .toList();
    }

    /** The entry of a record that a reader has received. */
    Entry received(String topic, int partition, long offset, String value) {
        Entry entry = topic(topic).partition(partition).entries.get(offset);
        Violation.unless(
                entry != null && entry.value.equals(value),
                "a reader has received a record that was not committed",
                value.strip() + " at offset " + offset + " of " + topic + "-" + partition);
        return entry;
    }
}
