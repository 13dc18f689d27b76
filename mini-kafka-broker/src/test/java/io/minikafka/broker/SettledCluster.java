package io.minikafka.broker;

import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.QuorumMetadata;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** Waits until a cluster in this JVM has finished what a start sets off, so that a test acts on the same state in every run. */
public final class SettledCluster {
    /** Of an internal topic that follows the number of brokers. */
    private static final int COPIES = 3;

    private SettledCluster() {}

    /** Whether these are all brokers of their cluster. No cluster settles while one is missing. */
    public static boolean isComplete(Map<Integer, Broker> running) {
        return running.values().stream()
                .allMatch(broker -> broker.metadata() instanceof QuorumMetadata metadata
                        && running.keySet()
                                .containsAll(metadata.image().brokers().keySet()));
    }

    /**
     * Returns when all brokers are active, each partition has a leader and all its replicas in sync, the internal topics have their
     * copies, the coordinators are loaded, and all brokers know all that. Leaders may still return to their preferred replicas later.
     */
    public static void awaitSettled(Map<Integer, Broker> running) {
        await("nothing is unsettled")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .dontCatchUncaughtExceptions() // another thread of the test may be waiting too
                .until(() -> unsettled(running), List::isEmpty);
    }

    private static List<String> unsettled(Map<Integer, Broker> running) {
        MetadataImage image = running.values().iterator().next().metadata().image();
        List<String> unsettled = new ArrayList<>();
        image.topics().values().forEach(topic -> unsettled.addAll(unsettled(topic, image)));
        running.forEach((id, broker) -> {
            BrokerImage registered = image.brokers().get(id);
            if (registered == null || registered.state() != BrokerImage.State.ACTIVE) {
                unsettled.add("broker " + id + " is not active");
            } else if (broker.metadata().controller().isEmpty()) {
                unsettled.add("broker " + id + " knows no controller");
            } else if (((QuorumMetadata) broker.metadata()).applied() != image.version()) {
                unsettled.add("broker " + id + " has not version " + image.version() + " of the metadata");
            } else if (unsettled.isEmpty() && registered.role().hasPartitions()) {
                try {
                    broker.state().groups().list(Access.BROKER).join();
                    broker.state().transactions().list(Access.BROKER).join();
                } catch (CompletionException e) {
                    unsettled.add("broker " + id + ": " + e.getCause().getMessage());
                }
            }
        });
        return unsettled;
    }

    private static List<String> unsettled(TopicImage topic, MetadataImage image) {
        long hosts = image.brokers().values().stream()
                .filter(broker -> broker.role().hasPartitions())
                .count();
        int factor = topic.replicationFactor() < 0 ? COPIES : topic.replicationFactor();
        return topic.replicas().stream()
                .filter(partition -> partition.leader() == PartitionImage.NO_LEADER
                        || partition.isMoving()
                        || !partition.isr().containsAll(partition.replicas())
                        || (topic.isInternal()
                                && partition.replicas().size() < Math.min(hosts, partition.factor(factor))))
                .limit(1)
                .map(partition -> topic.name() + " has " + partition)
                .toList();
    }
}
