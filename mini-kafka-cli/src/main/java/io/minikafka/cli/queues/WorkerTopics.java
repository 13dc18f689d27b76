package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.config.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds and checks the topics of a worker. A mistyped name must not become a queue that waits for ever, or takes the jobs of another. */
record WorkerTopics(Session session, String groupId) {
    /** @throws CliException if there is no such queue, or if it has no topic */
    List<String> ofQueue() {
        Set<String> topics = QueueQuery.topics(QueueQuery.describe(session, groupId));
        if (topics.isEmpty()) {
            throw CliException.notFound(
                    "queue " + groupId + " has no topic yet, or none that this user may see",
                    "name the topic after the group");
        }
        return List.copyOf(topics);
    }

    /**
     * Says what a worker of these topics would create.
     *
     * @throws CliException if a topic does not exist, or if the group is a consumer group
     */
    List<String> warningsAbout(List<String> topics) {
        topics.forEach(session::topic);
        Optional<DescribeQueues.Group> group =
                QueueQuery.find(session, List.of(groupId)).stream().findFirst();
        if (group.isEmpty()) {
            QueueQuery.requireNoConsumerGroup(session, groupId);
            return List.of("there is no queue " + groupId
                    + " yet, so this worker creates the group, which by default takes all stored records; "
                    + Nearest.of(groupId, QueueQuery.ids(session))
                            .map(meant -> "did you mean " + meant + "? mini-kafka queues delete removes the new group")
                            .orElse("mini-kafka queues create sets up more"));
        }
        Set<String> own = QueueQuery.topics(group.get());
        return topics.stream()
                .distinct()
                .filter(topic -> !own.isEmpty() && !own.contains(topic) && !waitsForGroup(topic))
                .map(topic -> "queue " + groupId + " reads " + String.join(", ", own) + ", not " + topic
                        + ", so this worker adds that topic to the queue; "
                        + Nearest.hint(topic, own, "without a TOPIC, it takes those of the queue"))
                .toList();
    }

    /** A topic that {@code queues create} adds while the queue has workers is known to the group only when one reads it. */
    private boolean waitsForGroup(String topic) {
        return session.getIfAllowed(session.admin().describeConfigs(topic))
                .filter(configs -> QueueQuery.consumedBy(configs).contains(groupId))
                .isPresent();
    }
}
