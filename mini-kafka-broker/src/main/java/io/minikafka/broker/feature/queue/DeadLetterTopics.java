package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.TopicName;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Gives a dead-letter topic to a share group for which nobody has chosen one. Threads: any. */
record DeadLetterTopics(FeatureContext broker) {
    /** Sets the topic up, and names it in the group's configs. Fails if another request does so first. */
    CompletableFuture<?> provide(String group, String source) {
        Map<String, String> stored = broker.metadata().image().groupConfigs().stored(group);
        String named = stored.get(GroupConfigs.DEAD_LETTER_TOPIC);
        if (named != null) {
            return GroupConfigs.EVERY_USER.equals(stored.get(GroupConfigs.DEAD_LETTER_USER))
                    ? setUp(named, source)
                    : CompletableFuture.completedFuture(null);
        }
        return choose(source, 1)
                .thenCompose(name -> broker.groupChanges()
                        .alterIfUnchanged(
                                group,
                                stored,
                                Map.of(
                                        GroupConfigs.DEAD_LETTER_TOPIC,
                                        name,
                                        GroupConfigs.DEAD_LETTER_USER,
                                        GroupConfigs.EVERY_USER),
                                Set.of()));
    }

    private CompletableFuture<String> choose(String source, int number) {
        String wanted = QueueDefaults.deadLetterTopic(source);
        String suffix = number == 1 ? "" : "-" + number;
        String name = wanted.substring(0, Math.min(wanted.length(), TopicName.MAX_LENGTH - suffix.length())) + suffix;
        return setUp(name, source)
                .thenCompose(takes -> takes ? CompletableFuture.completedFuture(name) : choose(source, number + 1));
    }

    /**
     * Completes with whether the topic takes dead letters now. A reader that starts first creates it without configs and records. Any
     * other ordinary topic is somebody's data.
     */
    private CompletableFuture<Boolean> setUp(String name, String source) {
        MetadataImage image = broker.metadata().image();
        Map<String, String> configs =
                QueueDefaults.ofDeadLetterTopic(image.existing(source).configs());
        TopicImage topic = image.topic(name).orElse(null);
        if (topic == null) {
            return broker.topics()
                    .create(Access.BROKER, new Topics.Spec(name, 1, -1, configs))
                    .thenApply(created -> true);
        }
        if (!QueueDefaults.areUnchosen(topic.configs()) || topic.mirror().isPresent()) {
            return CompletableFuture.completedFuture(topic.takesDeadLetters());
        }
        return hasHadRecords(topic)
                .thenCompose(has -> has
                        ? CompletableFuture.completedFuture(false)
                        : broker.topicChanges()
                                .alterIfUnchanged(name, topic.configs(), configs, Set.of())
                                .thenApply(altered -> true));
    }

    private CompletableFuture<Boolean> hasHadRecords(TopicImage topic) {
        List<PartitionLag> starts = topic.partitions().stream()
                .map(partition -> new PartitionLag(partition, Optional.empty(), 0, 0, 0, 0, Optional.empty()))
                .toList();
        return broker.groupLag().behind(starts, (ends, nowMs) -> {
            while (ends.hasNext()) {
                PartitionLag end = ends.next();
                if (end.isLagUnknown()) {
                    throw BrokerException.ofElement(
                            ErrorCode.LEADER_NOT_AVAILABLE, "no leader answers for " + end.partition);
                } else if (end.logEndOffset > 0) {
                    return true;
                }
            }
            return false;
        });
    }
}
