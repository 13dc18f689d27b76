package io.minikafka.common.client;

import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.rpc.RpcError;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A client's view of the cluster: brokers, topics, leaders. Immutable. */
public final class Cluster {
    static final Cluster EMPTY = new Cluster("", Map.of(), Map.of());

    private final String clusterId;
    private final Map<Integer, InetSocketAddress> brokers;
    private final Map<String, Topic> topics;

    private Cluster(String clusterId, Map<Integer, InetSocketAddress> brokers, Map<String, Topic> topics) {
        this.clusterId = clusterId;
        this.brokers = Map.copyOf(brokers);
        this.topics = Map.copyOf(topics);
    }

    /** A topic with the leaders of its partitions, or the error why it is not known. */
    public static final class Topic {
        private final String name;
        private final String topicId;
        private final boolean internal;
        private final int maxBatchBytes;
        private final int[] leaders;
        private final int[] leaderEpochs;
        private final RpcError error;

        /** What is {@code told} may be older than what is {@code known}: then the leader with the higher epoch stays. */
        private Topic(Metadata.Topic told, Optional<Topic> known) {
            this.name = told.name;
            this.topicId = told.topicId.orElse("");
            this.internal = told.internal;
            this.maxBatchBytes = told.maxBatchBytes;
            this.error = told.error.orElse(null);
            Optional<Topic> same = known.filter(topic -> !topicId.isEmpty() && topicId.equals(topic.topicId));
            int toldCount = told.leaders
                    .map(all -> Math.min(all.ids.size(), all.epochs.size()))
                    .orElse(told.partitions.size());
            int count = Math.max(toldCount, same.map(Topic::partitionCount).orElse(0));
            this.leaders =
                    same.map(topic -> Arrays.copyOf(topic.leaders, count)).orElseGet(() -> new int[count]);
            this.leaderEpochs =
                    same.map(topic -> Arrays.copyOf(topic.leaderEpochs, count)).orElseGet(() -> new int[count]);
            if (told.leaders.isPresent()) {
                Metadata.Leaders all = told.leaders.get();
                for (int partition = 0; partition < toldCount; partition++) {
                    learn(partition, all.ids.get(partition), all.epochs.get(partition));
                }
            }
            for (Metadata.Partition partition : told.partitions) { // a response without leadersOnly
                if (partition.partition >= 0 && partition.partition < count) {
                    learn(partition.partition, partition.leader, partition.leaderEpoch);
                }
            }
        }

        private Topic(Topic known, int partition, CurrentLeader leader) {
            this.name = known.name;
            this.topicId = known.topicId;
            this.internal = known.internal;
            this.maxBatchBytes = known.maxBatchBytes;
            this.error = known.error;
            this.leaders = known.leaders.clone();
            this.leaderEpochs = known.leaderEpochs.clone();
            learn(partition, leader.id, leader.leaderEpoch);
        }

        private void learn(int partition, int leader, int leaderEpoch) {
            if (leaderEpoch >= leaderEpochs[partition]) {
                leaders[partition] = leader;
                leaderEpochs[partition] = leaderEpoch;
            }
        }

        public String name() {
            return name;
        }

        public String topicId() {
            return topicId;
        }

        public int maxBatchBytes() {
            return maxBatchBytes;
        }

        public int partitionCount() {
            return leaders.length;
        }

        /** The leader's broker id; empty if the partition does not exist or has no leader. */
        public OptionalInt leader(int partition) {
            return partition >= 0 && partition < leaders.length && leaders[partition] >= 0
                    ? OptionalInt.of(leaders[partition])
                    : OptionalInt.empty();
        }

        /** Rises with each new leader; 0 if the partition does not exist. */
        public int leaderEpoch(int partition) {
            return partition >= 0 && partition < leaders.length ? leaderEpochs[partition] : 0;
        }

        /** All partitions in order. */
        public List<PartitionInfo> partitions() {
            return IntStream.range(0, leaders.length)
                    .mapToObj(partition -> new PartitionInfo(new TopicPartition(name, partition), leader(partition)))
                    .collect(Collectors.toUnmodifiableList());
        }

        /** The broker's error for this topic, which then has no partitions. */
        public Optional<RpcError> error() {
            return Optional.ofNullable(error);
        }
    }

    public String clusterId() {
        return clusterId;
    }

    public Optional<Topic> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** The names of all topics except internal ones, in order. */
    public Set<String> topicNames() {
        Set<String> names = allTopicNames();
        names.removeIf(name -> topics.get(name).internal);
        return names;
    }

    /** The same with the internal ones. */
    public Set<String> allTopicNames() {
        return topics.values().stream()
                .filter(topic -> topic.error == null)
                .map(topic -> topic.name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Set<Integer> brokerIds() {
        return brokers.keySet();
    }

    Optional<InetSocketAddress> broker(int id) {
        return Optional.ofNullable(brokers.get(id));
    }

    /** Empty if the partition or its leader is not known. */
    public OptionalInt leader(TopicPartition partition) {
        Topic topic = topics.get(partition.topic());
        return topic == null ? OptionalInt.empty() : topic.leader(partition.partition());
    }

    Optional<InetSocketAddress> leaderAddress(TopicPartition partition) {
        OptionalInt leader = leader(partition);
        return leader.isPresent() ? broker(leader.getAsInt()) : Optional.empty();
    }

    Collection<InetSocketAddress> addresses() {
        return brokers.values();
    }

    /** The topics of which the broker at this address leads a partition. */
    List<String> topicsLedBy(InetSocketAddress address) {
        return topics.values().stream()
                .filter(topic -> Arrays.stream(topic.leaders).anyMatch(id -> address.equals(brokers.get(id))))
                .map(Topic::name)
                .collect(Collectors.toUnmodifiableList());
    }

    /** The brokers that have left the cluster since {@code earlier}, or lost a partition that they led. */
    Set<InetSocketAddress> replacedSince(Cluster earlier) {
        Set<InetSocketAddress> replaced = new HashSet<>(earlier.brokers.values());
        replaced.removeAll(brokers.values());
        earlier.topics.forEach((name, before) -> {
            Topic now = topics.getOrDefault(name, before);
            int count = now == before ? 0 : Math.min(before.partitionCount(), now.partitionCount());
            for (int partition = 0; partition < count; partition++) {
                if (now.leaderEpochs[partition] > before.leaderEpochs[partition]) {
                    earlier.broker(before.leaders[partition]).ifPresent(replaced::add);
                }
            }
        });
        return replaced;
    }

    /** This view, updated with a broker's answer about some topics. */
    Cluster with(Metadata.Result told) {
        Map<String, Topic> merged = new HashMap<>(clusterId.equals(told.clusterId) ? topics : Map.of());
        merged.putAll(byName(told));
        return new Cluster(told.clusterId, addresses(told), merged);
    }

    /** This view, updated with a broker's answer about all topics. */
    Cluster withAll(Metadata.Result told) {
        return new Cluster(told.clusterId, addresses(told), byName(told));
    }

    /** This view with a leader that a broker has named; the same object if a newer one is known. */
    Cluster with(TopicPartition partition, CurrentLeader leader) {
        Topic known = topics.get(partition.topic());
        if (known == null
                || partition.partition() >= known.partitionCount()
                || known.leaderEpochs[partition.partition()] >= leader.leaderEpoch) {
            return this;
        }
        Map<String, Topic> changed = new HashMap<>(topics);
        changed.put(partition.topic(), new Topic(known, partition.partition(), leader));
        Map<Integer, InetSocketAddress> addresses = new HashMap<>(brokers);
        addresses.put(leader.id, InetSocketAddress.createUnresolved(leader.host, leader.port));
        return new Cluster(clusterId, addresses, changed);
    }

    private Map<String, Topic> byName(Metadata.Result told) {
        Map<String, Topic> known = clusterId.equals(told.clusterId) ? topics : Map.of();
        Map<String, Topic> byName = new HashMap<>();
        told.topics.forEach(
                topic -> byName.put(topic.name, new Topic(topic, Optional.ofNullable(known.get(topic.name)))));
        return byName;
    }

    private static Map<Integer, InetSocketAddress> addresses(Metadata.Result told) {
        Map<Integer, InetSocketAddress> addresses = new HashMap<>();
        told.brokers.forEach(
                broker -> addresses.put(broker.id, InetSocketAddress.createUnresolved(broker.host, broker.port)));
        return addresses;
    }
}
