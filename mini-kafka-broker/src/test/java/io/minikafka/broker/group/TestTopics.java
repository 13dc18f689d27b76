package io.minikafka.broker.group;

import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Topics by name, as a test wants them. */
public record TestTopics(Map<String, GroupTopic> topics) implements GroupTopics {
    public TestTopics {
        topics = Map.copyOf(topics);
    }

    @Override
    public Optional<GroupTopic> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    @Override
    public Set<String> names() {
        return topics.keySet();
    }
}
