package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.broker.simulation.workload.Clients;
import io.minikafka.broker.simulation.workload.StoredLog;
import io.minikafka.common.TopicPartition;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The machines of one run, and their metadata log. */
final class SimulatedCluster {
    private static final long PATIENCE_MS = 60_000;
    private static final long POLL_MS = 500;

    private final SimulatedProcess outside;
    private final MemoryQuorum quorum;
    private final Journal journal;
    private final Setup setup;
    private final SyncSites syncSites;
    private final boolean checksOften;
    private final Clients clients;
    private final List<Observer> observers = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>(); // also the retired ones, in the order of their ids
    private final List<Machine> members = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private int removals; // begun or completed

    /** Sees each change of a partition, and throws an error if it is wrong. */
    interface Observer {
        void check(TopicPartition id, PartitionImage before, PartitionImage after);
    }

    SimulatedCluster(SimulatedProcess outside, MemoryQuorum quorum, Journal journal, Setup setup, SyncSites syncSites) {
        this.outside = outside;
        this.quorum = quorum;
        this.journal = journal;
        this.setup = setup;
        this.syncSites = syncSites;
        this.checksOften = outside.scheduler().random().nextBoolean();
        this.clients = new Clients(
                outside.scheduler(),
                outside.newThread(),
                outside,
                quorum,
                setup.replicas(),
                this::ids,
                this::find,
                new TreeMap<>());
    }

    /** Returns at once. */
    void found() {
        quorum.onDecision(this::decided);
        for (int i = 0; i < setup.replicas(); i++) {
            addBroker();
        }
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

    Setup setup() {
        return setup;
    }

    SyncSites syncSites() {
        return syncSites;
    }

    /** Whether the brokers check their logs every few seconds. Otherwise only a read finds damage, as it does for most of a real day. */
    boolean checksOften() {
        return checksOften;
    }

    Clients clients() {
        return clients;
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
        if (setup == Setup.SINGLE) {
            return machine(1).disk().list(Machine.DATA).stream()
                    .flatMap(folder -> Machine.partitionIn(folder).stream())
                    .toList();
        }
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    PartitionImage partition(TopicPartition id) {
        return find(id).orElseThrow();
    }

    private Optional<PartitionImage> find(TopicPartition id) {
        return setup == Setup.SINGLE
                ? Optional.of(PartitionImage.create(List.of(1)))
                : image.topic(id.topic()).map(topic -> topic.replicas().get(id.partition()));
    }

    List<StoredLog> readReplicas(TopicPartition id) {
        return partition(id).replicas().stream()
                .map(replica -> machine(replica).read(id))
                .toList();
    }

    Journal journal() {
        return journal;
    }

    void note(String event) {
        journal.note(event);
    }

    void spawn(Runnable task) {
        outside.spawn(task);
    }

    void observe(Observer observer, Runnable meanwhile) {
        observers.add(observer);
        meanwhile.run();
        observers.remove(observer);
    }

    /** Repeats a check until it passes. Its error ends the run if that takes too long. */
    void eventually(Runnable check) {
        within(PATIENCE_MS, check);
    }

    void within(long patienceMs, Runnable check) {
        long deadlineMs = scheduler().nowMs() + patienceMs;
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
        members.forEach(machine -> check(machine.isUp(), machine, "does not complete its start"));
        if (setup == Setup.SINGLE) {
            return;
        }
        for (Machine machine : members) {
            BrokerImage broker = image.brokers().get(machine.id());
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

    private void decided(MetadataImage before, MetadataImage after) {
        image = after;
        for (Observer observer : observers) {
            for (TopicImage topic : before.topics().values()) {
                for (TopicPartition id : topic.partitions()) {
                    PartitionImage old = topic.replicas().get(id.partition());
                    PartitionImage next = partition(id);
                    if (!next.equals(old)) {
                        spawn(() -> observer.check(id, old, next));
                    }
                }
            }
        }
    }
}
