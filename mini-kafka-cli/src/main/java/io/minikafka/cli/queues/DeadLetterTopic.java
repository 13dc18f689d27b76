package io.minikafka.cli.queues;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.Redrive;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetFetch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The dead-letter topic of a queue. Other queues may use it too. */
record DeadLetterTopic(String groupId, String name, String topicId, List<TopicPartition> partitions) {
    /** Fails if the queue has no such topic. */
    static DeadLetterTopic of(Session session, String groupId) {
        String name = QueueQuery.value(
                session.get(session.admin().describeGroupConfigs(groupId)), QueueQuery.DEAD_LETTER_TOPIC);
        if (name.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "queue " + groupId + " has no dead-letter topic",
                    "mini-kafka queues set GROUP --dead-letters TOPIC gives it one");
        }
        return of(groupId, session.getOfTopic(name, session.admin().describeTopic(name)));
    }

    /** Empty if the queue has no such topic, or the user may not see it. */
    static Optional<DeadLetterTopic> find(Session session, String groupId) {
        return session.getIfAllowed(session.admin().describeGroupConfigs(groupId))
                .map(configs -> QueueQuery.value(configs, QueueQuery.DEAD_LETTER_TOPIC))
                .filter(name -> !name.isEmpty())
                .flatMap(name -> session.get(
                        session.admin().describeTopic(name).handle((found, failure) -> Optional.ofNullable(found))))
                .map(topic -> of(groupId, topic));
    }

    private static DeadLetterTopic of(String groupId, TopicDescription topic) {
        return new DeadLetterTopic(
                groupId,
                topic.name(),
                topic.topicId(),
                topic.partitions().stream()
                        .map(one -> new TopicPartition(topic.name(), one.partition()))
                        .sorted()
                        .toList());
    }

    /** The consumer group and transactional id with which dead letters of the queue are retried and discarded. */
    String redriveId() {
        return groupId + Redrive.SUFFIX;
    }

    /** The position in each partition. It does not wait for the open transaction of a command that was interrupted. */
    Map<TopicPartition, RedrivePosition> positions(Session session) {
        return positions(session, false);
    }

    /** The position in each partition, as soon as no open transaction can change it. */
    Map<TopicPartition, RedrivePosition> stablePositions(Session session) {
        return session.retrying(() -> positions(session, true));
    }

    /** Fails if another topic has this name by now. Its offsets would be those of other dead letters. */
    void requireSameTopic(Session session) {
        if (!session.getOfTopic(name, session.admin().describeTopic(name))
                .topicId()
                .equals(topicId)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "topic " + name
                            + " was deleted and created again while this command ran; none of its new dead letters was changed",
                    "mini-kafka queues dead-letters " + groupId + " shows those that wait now");
        }
    }

    private Map<TopicPartition, RedrivePosition> positions(Session session, boolean requireStable) {
        Map<TopicPartition, RedrivePosition> positions = new HashMap<>();
        for (OffsetFetch.Committed one : session.call(
                        new OffsetFetch.Request(redriveId(), Optional.of(partitions), requireStable, true))
                .partitions) {
            if (one.error.isPresent()) {
                throw session.failure(one.error.get().exception());
            }
            positions.put(one.partition, position(one.partition, one.offset, one.metadata));
        }
        return positions;
    }

    /** Reads a commit, and fails if another program has written its metadata. */
    private RedrivePosition position(TopicPartition partition, long offset, String metadata) {
        return RedrivePosition.parse(offset, metadata)
                .orElseThrow(() -> new CliException(
                        ExitCode.FAILED,
                        "the commit of group " + redriveId() + " in " + partition + " has the metadata '"
                                + LetterTable.cut(metadata) + "'; allowed: none, or a list such as settled:7,12-15",
                        "mini-kafka groups reset-offsets " + redriveId() + " --topic " + name + ":"
                                + partition.partition() + " --to " + Math.max(0, offset)
                                + " removes it; all dead letters from that offset on then wait"));
    }
}
