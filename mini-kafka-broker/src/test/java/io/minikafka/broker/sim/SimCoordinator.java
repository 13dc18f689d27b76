package io.minikafka.broker.sim;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.TestGroupConfig;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.Fetch;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The real group coordinator of one process, with the partitions of {@code __consumer_offsets} that the broker leads. */
final class SimCoordinator {
    /** How members reach it: each request has a connection of its own. */
    static final MemberConnection CONNECTION = new MemberConnection() {
        @Override
        public String host() {
            return "host";
        }

        @Override
        public Access access() {
            return Access.BROKER;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public boolean isKeptOpen() {
            return false;
        }

        @Override
        public void groupChanged(String groupId, String memberId) {
            // it will hear that with its next heartbeat
        }
    };

    private static final Fetch.Offsets LONG_LOG = new Fetch.Offsets(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    private final SimBroker broker;
    final GroupCoordinator groups;
    private Map<Integer, Integer> epochs = Map.of(); // of the partitions that it has
    private Set<String> topics = Set.of();

    private record Topics(MetadataImage image) implements GroupTopics {
        @Override
        public Optional<GroupTopic> topic(String name) {
            return image.topic(name)
                    .map(topic -> new GroupTopic(
                            topic.topicId(), topic.partitionCount(), topic.createdMs(), topic.initialPartitions()));
        }

        @Override
        public Set<String> names() {
            return image.topics().keySet();
        }
    }

    SimCoordinator(SimBroker broker) {
        this.broker = broker;
        SimClock clock = new SimClock(broker);
        groups = new GroupCoordinator(
                TestGroupConfig.of(
                        (int) broker.world.sessionTimeoutMs,
                        60_000,
                        45_000,
                        100,
                        0,
                        new GroupConfig.Limits(100, 100, 1 << 20),
                        new GroupConfig.Expiry(Duration.ofDays(1), Duration.ofDays(1))),
                new SimOffsetsTopic(broker),
                partition -> LONG_LOG,
                new CoordinatorClock(clock, clock, ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                () -> "member " + broker.world.newValue());
        groups.load(GroupTopics.NONE).join();
    }

    /** The broker has applied metadata. */
    void applied() {
        GroupTopics now = new Topics(broker.image());
        if (!now.names().equals(topics)) {
            topics = now.names();
            groups.topicsChanged(now).join();
        }
        Map<Integer, Integer> before = epochs;
        Map<Integer, Integer> after = new TreeMap<>();
        broker.replicas().forEach(replica -> {
            if (replica.id.topic().equals(TopicNames.CONSUMER_OFFSETS) && replica.leads()) {
                after.put(replica.id.partition(), replica.leaderEpoch());
            }
        });
        epochs = after;
        before.keySet().stream()
                .filter(partition -> !after.containsKey(partition))
                .forEach(partition -> groups.deposed(partition).join());
        after.forEach((partition, epoch) -> {
            if (!epoch.equals(before.get(partition))) {
                groups.elected(partition, epoch, now);
            }
        });
    }
}
