package io.minikafka.broker.sim;

import io.minikafka.broker.cluster.controller.AsideReason;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.cluster.controller.ControllerRequest.RegisterBroker;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A machine with a disk, on which a broker is started, killed and frozen. */
final class SimBroker {
    private static final long NOT_REGISTERED = -1;

    final int id;
    final ClusterSimulation world;
    private final Map<TopicPartition, SimReplica> replicas = new TreeMap<>();
    private final List<Runnable> delayed = new ArrayList<>(); // while frozen
    int run; // counts the starts
    int applied; // entries of the metadata log
    long slowUntilMs; // it applies no metadata before
    long epoch = NOT_REGISTERED;
    private final Optional<Path> disks;
    private Optional<SimDisk> disk; // if the logs are real ones
    private long leaseEndMs;
    private SimCoordinator coordinator; // of this process
    private boolean running;
    private boolean frozen;
    private boolean stopping;
    private boolean tailLost;
    private Set<TopicPartition> lostTails = Set.of(); // for the heartbeats: these logs commit without an fsync
    private int folder;
    private long storedEpoch; // outlives the process

    /** @param disks an empty folder for real logs */
    SimBroker(ClusterSimulation world, int id, Optional<Path> disks) {
        this.world = world;
        this.id = id;
        this.disks = disks;
        this.disk = newDisk();
    }

    boolean isRunning() {
        return running;
    }

    MetadataImage image() {
        return world.quorum.image(applied);
    }

    Optional<SimReplica> replica(TopicPartition partition) {
        return Optional.ofNullable(replicas.get(partition));
    }

    private Optional<SimDisk> newDisk() {
        return disks.map(parent -> new SimDisk(this, parent.resolve(id + "-" + folder)));
    }

    Optional<SimDisk> disk() {
        return disk;
    }

    SimCoordinator coordinator() {
        return coordinator;
    }

    /** Whether the controller would know it if this broker had lost records. */
    boolean knowsItsTail() {
        return running && !tailLost;
    }

    /** Whether the cluster still counts on this process. */
    boolean hasLease() {
        return world.nowMs < leaseEndMs;
    }

    Iterable<SimReplica> replicas() {
        return replicas.values();
    }

    /** Does something later, if this process is still there. */
    void after(long delayMs, Runnable task) {
        int by = run;
        world.after(delayMs, () -> {
            if (running && run == by) {
                if (frozen) {
                    delayed.add(task);
                } else {
                    task.run();
                }
            }
        });
    }

    void start() {
        stopping = false;
        if (!running) {
            running = true;
            run++;
            leaseEndMs = 0;
            disk.ifPresent(SimDisk::start);
            replicas.values().forEach(replica -> replica.log.open());
            coordinator = new SimCoordinator(this);
            applied -= world.random.nextInt(Math.min(applied, 3) + 1); // the end of the metadata log is read again
            register();
            beat();
            catchUp();
        }
    }

    private void register() {
        RegisterBroker request = new RegisterBroker(
                id,
                "folder " + folder,
                "host",
                9092,
                "",
                MetadataFormat.NEWEST,
                tailLost,
                List.of(),
                NodeRole.COMBINED,
                storedEpoch);
        askController(request, (refusal, version) -> {
            if (refusal.isEmpty() && version > epoch) {
                world.trace(() -> "broker " + id + " is registered with epoch " + version);
                epoch = version;
                storedEpoch = version;
                tailLost = false;
                applyRoles();
            }
        });
    }

    private void beat() {
        Map<TopicPartition, EpochEnd> logEnds = new TreeMap<>();
        replicas.forEach((partition, replica) -> {
            boolean leaderless = image().topic(partition.topic())
                    .map(topic -> topic.replicas().get(partition.partition()))
                    .filter(decided -> decided.leader() == PartitionImage.NO_LEADER)
                    .isPresent();
            if (leaderless) {
                logEnds.put(partition, new EpochEnd(replica.log.lastEpoch(), replica.log.endOffset()));
            }
        });
        if (epoch == NOT_REGISTERED) {
            register();
        } else {
            Heartbeat request = new Heartbeat(
                    id, epoch, image().version(), stopping, lostTails, logEnds, Set.of(), AsideReason.NONE);
            long sentMs = world.nowMs;
            askController(request, (refusal, version) -> answered(request, sentMs, refusal));
        }
        after(world.sessionTimeoutMs / 6, this::beat);
    }

    private void answered(Heartbeat request, long sentMs, Optional<BrokerException> refusal) {
        if (refusal.isEmpty()) {
            leaseEndMs = sentMs + world.sessionTimeoutMs;
            lostTails = Set.of();
        }
        boolean isStale = refusal.map(BrokerException::code)
                .filter(code -> code == ErrorCode.STALE_BROKER_EPOCH || code == ErrorCode.BROKER_ID_NOT_REGISTERED)
                .isPresent();
        if (isStale && request.epoch() == epoch) {
            register();
        } else if (refusal.isEmpty() && request.stopping() && stopping) {
            kill();
        }
    }

    private void catchUp() {
        world.quorum.deliver(this);
        after(20, this::catchUp);
    }

    void askController(ControllerRequest request, SimController.Answer answer) {
        SimController controller = world.quorum.controller();
        if (controller == null) {
            return;
        }
        int asking = run; // the answer comes on a connection of this process
        SimController.Answer reply = (refusal, version) -> world.network.send(controller.broker, this, () -> {
            if (run == asking) {
                answer.accept(refusal, version);
            }
        });
        world.network.send(this, controller.broker, () -> controller.receive(request, reply));
    }

    void apply(int entries) {
        applied = entries;
        applyRoles();
    }

    /** Leads and follows nothing before it knows what has been decided about its last start. */
    private void applyRoles() {
        if (epoch == NOT_REGISTERED || image().version() < epoch) {
            return;
        }
        for (TopicImage topic : image().topics().values()) {
            for (TopicPartition partition : topic.partitions()) {
                PartitionImage decided = topic.replicas().get(partition.partition());
                if (decided.replicas().contains(id)) {
                    replicas.computeIfAbsent(partition, key -> new SimReplica(this, key))
                            .apply(topic, decided);
                } else {
                    replica(partition).ifPresent(SimReplica::delete);
                    replicas.remove(partition);
                }
            }
        }
        coordinator.applied();
    }

    /** {@code kill -9}: what was written is still in the page cache. */
    void kill() {
        if (running) {
            world.trace(() -> "broker " + id + " ends");
            running = false;
            frozen = false;
            stopping = false;
            delayed.clear();
            epoch = NOT_REGISTERED;
            replicas.values().forEach(SimReplica::stop);
            disk.ifPresent(SimDisk::kill);
            world.ended(this);
        }
    }

    void losePower() {
        kill();
        world.trace(() -> "broker " + id + " has lost power");
        tailLost = true;
        lostTails = Set.copyOf(replicas.keySet());
        disk.ifPresent(SimDisk::losePower);
        replicas.values().forEach(replica -> replica.log.losePower(world.random));
    }

    void loseDisk() {
        kill();
        world.trace(() -> "broker " + id + " has lost its disk");
        folder++;
        disk = newDisk();
        applied = 0;
        tailLost = true;
        replicas.clear();
    }

    void stop() {
        stopping = running;
    }

    void freeze() {
        frozen = running;
    }

    void thaw() {
        frozen = false;
        List<Runnable> tasks = List.copyOf(delayed);
        delayed.clear();
        tasks.forEach(task -> after(0, task));
    }
}
