package io.minikafka.cli.doctor;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.LogDirDescription;
import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.mirror.MirroredTopics;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.api.ListTransactions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks for transactions that hold up consumers, or that a power cut could tear. Finds nothing where there are none. */
record TransactionChecks(Session session) {
    private static final String CHECK = "transactions";
    private static final String OFFSETS = "__consumer_offsets";
    private static final long LONG_TIMEOUT_MS = 60_000;
    private static final long HANGING_MS = 10_000; // so old are those that the broker ends
    private static final int MOST_DESCRIBED = 1_000;

    List<Finding> findings(LogDirDescription logs) {
        List<ListTransactions.Transaction> listed = session.call(new ListTransactions.Request(-1)).transactions;
        List<DescribeProducers.Partition> partitions = partitions(logs.logs().keySet());
        List<Finding> hanging = ofHanging(listed, partitions, System.currentTimeMillis());
        if (listed.isEmpty()) {
            return hanging;
        }
        List<String> ids = listed.stream()
                .sorted(Comparator.comparing((ListTransactions.Transaction one) -> one.startMs < 0)) // open ones first
                .limit(MOST_DESCRIBED)
                .map(one -> one.transactionalId)
                .toList();
        List<Finding> findings = new ArrayList<>(hanging);
        findings.addAll(ofTransactions(
                session.call(new DescribeTransactions.Request(ids)).transactions, System.currentTimeMillis()));
        String policy = flushPolicy(
                session.get(session.admin().describeBrokerConfigs()),
                "log.flush.policy",
                "log.flush.interval.messages");
        // A single broker with commit syncs the records of transactions in every topic.
        if (!policy.equals("commit") || ClusterView.find(session).isPresent()) {
            findings.addAll(ofFlushPolicies(policy, flushPolicies(partitions)));
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(
                        CHECK, Amount.count(listed.size(), "transactional id") + ", none holds up consumers"))
                : findings;
    }

    static List<Finding> ofTransactions(List<DescribeTransactions.Transaction> all, long nowMs) {
        List<Finding> findings = new ArrayList<>();
        all.forEach(one -> one.markerFailure.ifPresent(failure -> findings.add(Finding.fail(
                CHECK,
                "the end of the transaction of " + one.producer.transactionalId + " cannot be written to " + failure,
                "repair that partition; the broker goes on trying, and consumers with read_committed wait"))));
        String old = names(all, one -> one.startMs >= 0 && nowMs - one.startMs > one.transactionTimeoutMs / 2);
        if (!old.isEmpty()) {
            findings.add(Finding.warn(
                    CHECK,
                    "open for more than half of their timeout: " + old,
                    "consumers with read_committed wait for them; mini-kafka transactions abort ID ends one"));
        }
        String patient = names(all, one -> one.transactionTimeoutMs > LONG_TIMEOUT_MS);
        if (!patient.isEmpty()) {
            findings.add(Finding.warn(
                    CHECK,
                    "timeouts above 1 minute: " + patient,
                    "if such a producer dies, consumers with read_committed wait so long; set a shorter"
                            + " transaction.timeout.ms"));
        }
        return findings;
    }

    /**
     * Finds transactions that are open in a log, but unknown to the coordinators.
     *
     * @param listed was asked for before {@code partitions}. What has begun in between is not old enough
     */
    static List<Finding> ofHanging(
            List<ListTransactions.Transaction> listed, List<DescribeProducers.Partition> partitions, long nowMs) {
        Set<Long> known = listed.stream()
                .filter(one -> one.startMs >= 0)
                .map(one -> one.producerId)
                .collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>();
        partitions.forEach(partition -> partition.producers.stream()
                .filter(producer -> producer.currentTxnStartOffset >= 0 && !known.contains(producer.producerId))
                .filter(producer -> nowMs - producer.lastTimestamp > HANGING_MS)
                .forEach(producer -> findings.add(ofHanging(partition.partition, producer))));
        return findings;
    }

    private static Finding ofHanging(TopicPartition partition, DescribeProducers.Producer producer) {
        boolean hasOffsets = partition.topic().equals(OFFSETS);
        return Finding.warn(
                CHECK,
                "producer " + producer.producerId + " has a transaction in " + partition
                        + (hasOffsets ? "" : " from offset " + producer.currentTxnStartOffset + " on")
                        + ", which belongs to no transactional id",
                (hasOffsets ? "consumers of its groups cannot start" : "consumers with read_committed wait for it")
                        + "; the broker ends it within two minutes, and mini-kafka transactions abort --producer-id "
                        + producer.producerId + " " + partition + " does it now");
    }

    private static String names(
            List<DescribeTransactions.Transaction> all, Predicate<DescribeTransactions.Transaction> which) {
        return all.stream()
                .filter(which)
                .map(one -> one.producer.transactionalId)
                .collect(Collectors.joining(", "));
    }

    /** What the partitions know of their producers. Of the internal topics, only one has transactions. Those of a mirrored topic are the source's. */
    private List<DescribeProducers.Partition> partitions(Collection<TopicPartition> ids) {
        Set<String> mirrored = MirroredTopics.of(session).keySet();
        List<TopicPartition> own = ids.stream()
                .filter(id -> !mirrored.contains(id.topic()))
                .filter(id ->
                        !InternalTopics.NAMES.contains(id.topic()) || id.topic().equals(OFFSETS))
                .toList();
        return session.call(new DescribeProducers.Request(own)).partitions;
    }

    /** The flush policies of the topics to which transactions have written, by topic. */
    private Map<String, String> flushPolicies(List<DescribeProducers.Partition> partitions) {
        List<String> topics = partitions.stream()
                .filter(partition -> partition.producers.stream()
                        .anyMatch(producer -> producer.currentTxnStartOffset >= 0 || producer.coordinatorEpoch >= 0))
                .map(partition -> partition.partition.topic())
                .distinct()
                .toList();
        Map<String, String> policies = new TreeMap<>();
        session.get(session.admin().describeConfigs(topics).all())
                .forEach((topic, configs) ->
                        policies.put(topic, flushPolicy(configs, "flush.policy", "flush.messages")));
        return policies;
    }

    /** An fsync after each record is the policy {@code commit} by another name. */
    static String flushPolicy(List<ConfigEntry> configs, String policy, String messages) {
        return Descriptions.config(configs, messages).equals("1") ? "commit" : Descriptions.config(configs, policy);
    }

    static List<Finding> ofFlushPolicies(String broker, Map<String, String> topics) {
        String others = topics.entrySet().stream()
                .filter(topic -> !topic.getValue().equals(broker))
                .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
                .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? List.of()
                : List.of(Finding.warn(
                        CHECK,
                        "topics of transactions with another flush policy than the broker (" + broker + "): " + others,
                        "only with commit for all of them, a transaction stays whole if the machine loses power:"
                                + " log.flush.policy=commit"));
    }
}
