package io.minikafka.test;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerInternals;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.test.log.BrokerLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Several real brokers inside this process, which replicate records and take over from each other. A test can stop and start any of
 * them, because a further node is the controller. Each call returns when all running brokers know its result.
 *
 * <p>Threads: any. The monitor of {@code nodes} guards the nodes.
 */
public final class MiniKafkaCluster implements AutoCloseable {
    private static final int MAX_BROKERS = 20;
    private static final int DEFAULT_REPLICAS = 3;

    private final BrokerLog log = new BrokerLog();
    private final MemoryQuorum quorum = new MemoryQuorum(Duration.ZERO);
    private final List<ClusterNode> nodes = new ArrayList<>(); // in the order of their start
    private final List<ClusterNode> brokers = new ArrayList<>(); // the same without the controller
    private boolean closed;

    private MiniKafkaCluster() {}

    /** Starts empty brokers with the ids 1 to {@code count}, which is at most 20. */
    public static MiniKafkaCluster start(int count) {
        return start(count, Map.of());
    }

    /** The same, with settings for all brokers. */
    public static MiniKafkaCluster start(int count, Map<String, String> brokerProperties) {
        checkCount(count);
        return start(Collections.nCopies(count, brokerProperties));
    }

    /** Starts a broker for each map of settings. By default, the first has the {@code broker.id} 1, the second 2, and so on. */
    public static MiniKafkaCluster start(List<Map<String, String>> propertiesOfEachBroker) {
        checkCount(propertiesOfEachBroker.size());
        FirstStart.prepare();
        MiniKafkaCluster cluster = new MiniKafkaCluster();
        try {
            cluster.startNodes(propertiesOfEachBroker);
            return cluster;
        } catch (Throwable t) {
            cluster.close();
            throw t;
        }
    }

    private static void checkCount(int count) {
        if (count < 1 || count > MAX_BROKERS) {
            throw new IllegalArgumentException("the number of brokers is " + count + "; allowed: 1 to " + MAX_BROKERS);
        }
    }

    /** A single broker needs no controller, and starts faster without one. */
    private void startNodes(List<Map<String, String>> wanted) {
        synchronized (nodes) {
            log.followThread();
            boolean isSingle = wanted.size() == 1;
            String controller = isSingle
                    ? ""
                    : startNode(NodeSettings.ofController(wanted.get(0))).address();
            for (Map<String, String> own : wanted) {
                Map<String, String> settings = isSingle ? new HashMap<>(own) : NodeSettings.ofBroker(own, controller);
                if (!settings.containsKey("node.id")) {
                    settings.putIfAbsent("broker.id", Integer.toString(brokers.size() + 1));
                }
                brokers.add(startNode(settings));
            }
            awaitSettled();
        }
    }

    private ClusterNode startNode(Map<String, String> settings) {
        ClusterNode node = new ClusterNode(TestFolder.create(), quorum);
        nodes.add(node);
        node.start(settings);
        return node;
    }

    /** The addresses of all brokers, for {@code bootstrap.servers}. */
    public String bootstrapServers() {
        synchronized (nodes) {
            return brokers.stream().map(ClusterNode::address).collect(Collectors.joining(","));
        }
    }

    /** The ids of all brokers, in the order of {@link #bootstrapServers}. */
    public List<Integer> brokerIds() {
        synchronized (nodes) {
            return brokers.stream().map(ClusterNode::id).toList();
        }
    }

    /**
     * Creates a topic.
     *
     * @throws IllegalStateException if it exists or is invalid, or if no broker runs
     */
    public MiniKafkaCluster createTopic(String name, int partitions, int replicationFactor) {
        synchronized (nodes) {
            Broker any = brokers.stream()
                    .flatMap(node -> node.running().stream())
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no broker runs that could create topic " + name));
            Topics.Spec spec = new Topics.Spec(name, partitions, replicationFactor, Map.of());
            Answers.await(any.state().topics().create(Access.BROKER, spec));
            awaitSettled();
            return this;
        }
    }

    /** Stops a broker, if it runs. Other replicas take over its partitions. */
    public MiniKafkaCluster stopBroker(int id) {
        return change(id, ClusterNode::stop);
    }

    /** Starts a stopped broker, at the same address and with its records. It has caught up when this returns. */
    public MiniKafkaCluster startBroker(int id) {
        return change(id, ClusterNode::startAgain);
    }

    private MiniKafkaCluster change(int id, Consumer<ClusterNode> change) {
        synchronized (nodes) {
            if (closed) {
                throw new IllegalStateException("this cluster is closed");
            }
            int index = brokerIds().indexOf(id);
            if (index < 0) {
                throw new IllegalArgumentException("there is no broker " + id + "; there are: " + brokerIds());
            }
            log.followThread();
            change.accept(brokers.get(index));
            awaitSettled();
            return this;
        }
    }

    private void awaitSettled() {
        if (brokers.size() > 1) {
            Await.patiently(
                    () -> isSettled(quorum.image()),
                    () -> "the brokers are still not in sync. Their last log lines:" + System.lineSeparator()
                            + String.join(System.lineSeparator(), log.last(20)));
        }
    }

    private boolean isSettled(MetadataImage image) {
        List<Integer> running = new ArrayList<>();
        for (ClusterNode node : brokers) {
            boolean isActive = image.brokers().get(node.id()).state() == BrokerImage.State.ACTIVE;
            if (isActive != node.running().isPresent()) {
                return false;
            }
            node.running().ifPresent(broker -> running.add(node.id()));
        }
        return image.topics().values().stream().allMatch(topic -> isInSync(topic, running))
                && brokers.stream()
                        .flatMap(node -> node.running().stream())
                        .allMatch(broker ->
                                BrokerInternals.metadata(broker).image().version() >= image.version());
    }

    /** A partition whose last leader is stopped waits for it, so its other replicas cannot catch up. */
    private static boolean isInSync(TopicImage topic, List<Integer> running) {
        int wanted = topic.replicationFactor() < 0 ? DEFAULT_REPLICAS : topic.replicationFactor();
        return topic.replicas().stream()
                .allMatch(partition -> Collections.disjoint(partition.isr(), running)
                        || (running.contains(partition.leader())
                                && (!topic.isInternal()
                                        || partition.replicas().size() >= Math.min(wanted, running.size()))
                                && partition.replicas().stream()
                                        .filter(running::contains)
                                        .allMatch(partition.isr()::contains)));
    }

    /** Stops all brokers and deletes their files. */
    @Override
    public void close() {
        synchronized (nodes) {
            if (!closed) {
                closed = true;
                log.followThread();
                for (int i = nodes.size() - 1; i >= 0; i--) {
                    nodes.get(i).close();
                }
                quorum.close();
            }
        }
    }
}
