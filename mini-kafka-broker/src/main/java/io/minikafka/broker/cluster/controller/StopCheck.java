package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckStop;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Finds what would be interrupted if a broker stopped now: the election of a controller, writes with acks=all, or a repair. Pure. */
public final class StopCheck {
    private final Draft draft;
    private final int broker;
    private final List<String> avoidable = new ArrayList<>();
    private final List<String> unavoidable = new ArrayList<>(); // also in a healthy cluster

    private StopCheck(MetadataImage image, int broker) {
        this.draft = new Draft(image, 0);
        this.broker = broker;
    }

    /**
     * Returns the problems in words for an operator; none if the broker can be stopped.
     *
     * @param voters may be empty if the broker is none of them
     * @param lagging the voters that do not follow the metadata log, although they may run
     * @throws BrokerException if the cluster has no such broker
     */
    public static List<String> problems(
            MetadataImage image,
            Collection<Integer> voters,
            Collection<Integer> lagging,
            ReportedDamage damage,
            CheckStop.Request request) {
        StopCheck check = new StopCheck(
                image, BrokerTable.registered(image.brokers(), request.brokerId).id());
        check.checkVoters(voters, lagging);
        check.checkPartitions();
        check.checkRepairs(damage);
        List<String> problems = new ArrayList<>(check.avoidable);
        if (!request.ignoreUnavoidable) {
            check.unavoidable.forEach(problem -> problems.add("unavoidable: " + problem));
        }
        return problems;
    }

    private void checkVoters(Collection<Integer> voters, Collection<Integer> lagging) {
        List<Integer> running = otherRunning(voters);
        List<Integer> behind = running.stream().filter(lagging::contains).toList();
        if (!voters.contains(broker) || 2 * (running.size() - behind.size()) > voters.size()) {
            return;
        }
        if (2 * running.size() > voters.size()) {
            avoidable.add("the cluster would have no controller, because the voters " + behind
                    + " do not follow the metadata log");
            return;
        }
        int candidates = draft.brokerIds(node -> node.role().mayVote()).size();
        if (voters.size() == 1 && candidates <= 2) {
            unavoidable.add("the cluster would have no controller, because broker " + broker + " is its only voter");
        } else {
            avoidable.add("the cluster would have no controller, because only " + running + " of the voters "
                    + voters.stream().sorted().toList() + " would run");
        }
    }

    private void checkPartitions() {
        List<TopicPartition> behind = new ArrayList<>();
        List<TopicPartition> withoutSpare = new ArrayList<>();
        for (String name : draft.topics().keySet()) {
            TopicImage topic = draft.withSharedDefaults(name);
            for (TopicPartition id : topic.partitions()) {
                PartitionImage partition = draft.partition(id);
                int replicas = partition.replicas().size() - partition.adding().size();
                int needed = topic.minInsyncReplicas(replicas);
                if (partition.replicas().contains(broker)
                        && otherRunning(partition.isr()).size() < needed) {
                    boolean isHealthy =
                            partition.isr().size() == partition.replicas().size();
                    (isHealthy ? withoutSpare : behind).add(id);
                }
            }
        }
        if (!behind.isEmpty()) {
            avoidable.add(
                    PartitionNames.of(behind) + " would refuse acks=all, because too few other replicas are in sync");
        }
        if (!withoutSpare.isEmpty()) {
            unavoidable.add(PartitionNames.of(withoutSpare)
                    + " would refuse acks=all, because there are no more replicas than min.insync.replicas");
        }
    }

    private void checkRepairs(ReportedDamage damage) {
        List<TopicPartition> depending = damage.dependingOn(broker, draft);
        if (!depending.isEmpty()) {
            avoidable.add(PartitionNames.of(depending)
                    + " would refuse reads, because the other in-sync replicas wait for a repair");
        }
    }

    private List<Integer> otherRunning(Collection<Integer> brokers) {
        return brokers.stream()
                .filter(id -> id != broker && draft.isActive(id))
                .sorted()
                .toList();
    }
}
