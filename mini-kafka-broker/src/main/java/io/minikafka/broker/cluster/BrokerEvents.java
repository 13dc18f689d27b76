package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.AsideReason;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Says in at most one line for each broker what a decision of the controller means for it. Pure. */
final class BrokerEvents {
    private record Change(String topic, int number, PartitionImage before, PartitionImage after) {}

    private BrokerEvents() {}

    static List<String> between(MetadataImage before, MetadataImage after, IntFunction<AsideReason> aside) {
        List<Change> changes = changes(before, after);
        return after.brokers().values().stream()
                .filter(broker -> before.brokers().containsKey(broker.id()))
                .flatMap(broker -> event(before.brokers().get(broker.id()), broker, changes, after, aside).stream())
                .toList();
    }

    private static Optional<String> event(
            BrokerImage was,
            BrokerImage now,
            List<Change> changes,
            MetadataImage image,
            IntFunction<AsideReason> aside) {
        int id = now.id();
        List<Change> left = select(
                changes,
                change -> change.before.isr().contains(id)
                        && !change.after.isr().contains(id)
                        && change.after.replicas().contains(id));
        if (was.state() == BrokerImage.State.ACTIVE && now.state() != BrokerImage.State.ACTIVE) {
            List<Change> led = select(changes, change -> change.before.leader() == id);
            int leaderless = select(led, change -> change.after.leader() == PartitionImage.NO_LEADER)
                    .size();
            return Optional.of("Broker " + id + " " + cause(was, now, aside) + ". Partitions with a new leader: "
                    + (led.size() - leaderless) + ", without a leader: " + leaderless
                    + ", with one replica fewer in sync: "
                    + left.size());
        }
        if (!left.isEmpty() && now.state() == BrokerImage.State.ACTIVE) {
            return Optional.of("Broker " + id + " is no longer in sync for " + left.get(0).topic + "-"
                    + left.get(0).number + (left.size() > 1 ? " and " + (left.size() - 1) + " more" : ""));
        }
        boolean joined = changes.stream()
                .anyMatch(change -> !change.before.isr().contains(id)
                        && !change.before.adding().contains(id)
                        && change.after.isr().contains(id));
        return joined && isInSync(id, image)
                ? Optional.of("Broker " + id + " is in sync again for all of its partitions")
                : Optional.empty();
    }

    private static String cause(BrokerImage was, BrokerImage now, IntFunction<AsideReason> aside) {
        if (now.epoch() != was.epoch()) {
            return "has started again";
        }
        if (now.state() == BrokerImage.State.STOPPING) {
            return "stops";
        }
        return switch (aside.apply(now.id())) {
                    case DISK -> "has a hanging disk";
                    case NETWORK -> "has broken links to other brokers";
                    case NONE -> "does not answer";
                }
                + ", and is fenced";
    }

    private static boolean isInSync(int id, MetadataImage image) {
        return image.partitions()
                .allMatch(partition ->
                        !partition.replicas().contains(id) || partition.isr().contains(id));
    }

    private static List<Change> select(List<Change> changes, Predicate<Change> condition) {
        return changes.stream().filter(condition).toList();
    }

    private static List<Change> changes(MetadataImage before, MetadataImage after) {
        List<Change> changes = new ArrayList<>();
        for (TopicImage topic : after.topics().values()) {
            List<PartitionImage> old =
                    before.topic(topic.name()).map(TopicImage::replicas).orElse(List.of());
            for (int i = 0; i < Math.min(old.size(), topic.partitionCount()); i++) {
                PartitionImage now = topic.replicas().get(i);
                if (now.partitionEpoch() != old.get(i).partitionEpoch()) {
                    changes.add(new Change(topic.name(), i, old.get(i), now));
                }
            }
        }
        return changes;
    }
}
