package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.broker.simulation.workload.Clients;
import io.minikafka.broker.simulation.workload.StoredLog;
import io.minikafka.common.TopicPartition;
import io.netty.util.NetUtil;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The machines of one run, and their metadata log. */
final class SimulatedCluster {
    private static final long PATIENCE_MS = 60_000;
    private static final long POLL_MS = 500;

    private final SimulatedProcess outside;
    private final MemoryQuorum quorum;
    private final Path folder;
    private final Journal journal;
    private final boolean syncsCommits;
    private final List<Machine> machines = new ArrayList<>(); // also the retired ones, in the order of their ids
    private final List<Machine> members = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private int folderCount;
    private int removals; // begun or completed

    SimulatedCluster(
            SimulatedProcess outside, MemoryQuorum quorum, Path folder, Journal journal, boolean syncsCommits) {
        this.outside = outside;
        this.quorum = quorum;
        this.folder = folder;
        this.journal = journal;
        this.syncsCommits = syncsCommits;
    }

    void found() {
        quorum.onDecision((before, after) -> image = after);
        for (int i = 0; i < Clients.REPLICAS; i++) {
            addBroker();
        }
        eventually(this::checkHealthy);
    }

    Machine addBroker() {
        Machine machine = new Machine(machines.size() + 1, this);
        machines.add(machine);
        members.add(machine);
        machine.replaceDisk();
        machine.start();
        return machine;
    }

    /** Counts a removal and returns true, unless too few brokers would stay for the replicas. */
    boolean takeSpare() {
        boolean hasSpare = machines.size() - removals > Clients.REPLICAS;
        if (hasSpare) {
            removals++;
        }
        return hasSpare;
    }

    /** Stops a removed broker for good. */
    void retire(Machine machine) {
        if (members.remove(machine)) {
            note(machine + " is removed");
            spawn(machine::stop);
        }
    }

    /** Whether all topics have the flush policy {@code commit}. */
    boolean syncsCommits() {
        return syncsCommits;
    }

    Scheduler scheduler() {
        return outside.scheduler();
    }

    Network network() {
        return outside.network();
    }

    MemoryQuorum quorum() {
        return quorum;
    }

    MetadataImage image() {
        return image;
    }

    List<Machine> members() {
        return List.copyOf(members);
    }

    Machine machine(int id) {
        return machines.get(id - 1);
    }

    List<Integer> ids() {
        return members.stream().map(Machine::id).toList();
    }

    String addresses() {
        return ids().stream()
                .map(Network::address)
                .map(NetUtil::toSocketAddressString)
                .collect(Collectors.joining(","));
    }

    List<TopicPartition> partitions() {
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    PartitionImage partition(TopicPartition id) {
        return image.topics().get(id.topic()).replicas().get(id.partition());
    }

    List<StoredLog> readReplicas(TopicPartition id) {
        return partition(id).replicas().stream()
                .map(replica -> machine(replica).read(id))
                .toList();
    }

    Path newFolder() {
        return folder.resolve("disk-" + folderCount++);
    }

    void note(String event) {
        journal.note(event);
    }

    void spawn(Runnable task) {
        outside.spawn(task);
    }

    /** Repeats a check until it passes. Its error ends the run if that takes too long. */
    void eventually(Runnable check) {
        long deadlineMs = scheduler().nowMs() + PATIENCE_MS;
        for (long pauseMs = POLL_MS; ; pauseMs += pauseMs / 8) {
            try {
                check.run();
                return;
            } catch (AssertionError e) {
                if (scheduler().nowMs() >= deadlineMs) {
                    throw e;
                }
            }
            scheduler().sleep(pauseMs);
        }
    }

    /** Fails unless all brokers run, and the cluster could lose any of them. */
    void checkHealthy() {
        for (Machine machine : members) {
            BrokerImage broker = image.brokers().get(machine.id());
            check(machine.isUp(), machine, "does not complete its start");
            check(
                    broker != null && broker.state() == BrokerImage.State.ACTIVE && !broker.leaving(),
                    machine,
                    "is not active:",
                    broker);
        }
        check(
                quorum.voters().size() >= Clients.REPLICAS && ids().containsAll(quorum.voters()),
                "the voters are",
                quorum.voters());
        for (TopicPartition id : partitions()) {
            PartitionImage partition = partition(id);
            check(!partition.isMoving(), "the move of", id, "does not end:", partition);
            check(partition.replicas().size() == Clients.REPLICAS, id, "stays at the replicas", partition.replicas());
            check(partition.isr().size() == Clients.REPLICAS, id, "stays out of sync:", partition);
        }
    }

    void closeFiles() {
        machines.forEach(machine -> machine.disk().closeFiles());
    }
}
