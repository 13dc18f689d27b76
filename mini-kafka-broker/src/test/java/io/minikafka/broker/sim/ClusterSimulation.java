package io.minikafka.broker.sim;

import io.minikafka.broker.cluster.controller.ControllerRequest.BrokerGone;
import io.minikafka.broker.cluster.controller.ControllerRequest.ChangeMetadata;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.SilentLog;
import io.minikafka.common.TopicPartition;
import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Brokers that replicate over a bad network, in virtual time and controlled by a seed. The decisions are those of the real
 * {@code Controller}, {@code LeaderState} and {@code FollowerState}. {@link SimLedger} checks them after each event.
 */
@SuppressWarnings("ReferenceEquality") // a batch is the same object in all logs
final class ClusterSimulation {
    static final String TOPIC = "orders";
    private static final long BEGIN_MS = 500;
    private static final long FAULTS_MS = 8_000;
    private static final long CALM_MS = 60_000;

    private record Event(long atMs, long number, Runnable task) {}

    final Random random;
    final SimNetwork network = new SimNetwork(this);
    final SimQuorum quorum;
    final List<SimBroker> brokers;
    final long sessionTimeoutMs;
    final long lagTimeMaxMs;
    final int fetchBatches;
    final int delayMs; // of a message, at most
    final boolean disksFill; // so that leaders hand over
    final boolean fetchesComeLate; // once more
    final boolean splitsEntries; // as the controller does if there are many partitions
    private final Consumer<String> trace;
    private final boolean deletesOldRecords;
    private final boolean waitsForPreferredLeaders; // takes long
    private final boolean writesOnce; // also with acks=1
    private final boolean changesMetadata; // always
    final SimFaults faults;
    private final Map<TopicPartition, SimLedger> ledgers = new TreeMap<>();
    private final List<SimWriter> writers = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
    private Optional<SimGroup> group = Optional.empty(); // only in some runs, because it takes time
    private AssertionError failure;
    private long eventNumber;
    private long lastValue = 1_000_000_000;
    private boolean calm;
    private boolean writersPause;
    long nowMs;

    /**
     * Returns how many records were committed. Throws an error that says how to repeat it, if something is wrong.
     *
     * @param trace gets a line for each thing that happens; may be null
     */
    @SuppressWarnings("try") // the silence only has to be there
    static int run(long seed, Consumer<String> trace) {
        try (SilentLog silent = new SilentLog();
                Disks disks = Disks.of(seed)) {
            ClusterSimulation world = new ClusterSimulation(seed, trace, disks.folder());
            world.run();
            return world.ledgers.values().stream().mapToInt(SimLedger::size).sum();
        } catch (AssertionError e) {
            throw new AssertionError("with " + Seeds.replay(seed) + " " + e.getMessage(), e);
        }
    }

    private ClusterSimulation(long seed, Consumer<String> trace, Optional<Path> disks) {
        random = new Random(seed * 0x9E3779B97F4A7C15L); // neighbouring seeds would begin alike
        this.trace = trace;
        quorum = new SimQuorum(this, seed % 3 == 0 ? MetadataFormat.FIRST : MetadataFormat.NEWEST);
        brokers = IntStream.range(0, chance(3) ? 5 : 3)
                .mapToObj(id -> new SimBroker(this, id, disks))
                .toList();
        sessionTimeoutMs = 300L + random.nextInt(1_000);
        delayMs = chance(2) ? 4 : 5 + random.nextInt(50);
        lagTimeMaxMs = 50 + 4L * delayMs + random.nextInt(500);
        fetchBatches = 2 + random.nextInt(20);
        disksFill = seed % 7 == 5;
        splitsEntries = seed % 5 == 3;
        fetchesComeLate = seed % 13 == 9;
        deletesOldRecords = chance(3);
        waitsForPreferredLeaders = chance(10);
        writesOnce = chance(2);
        changesMetadata = chance(10);
        faults = new SimFaults(this);
    }

    boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    void trace(Supplier<String> what) {
        if (trace != null) {
            trace.accept(nowMs + " ms: " + what.get());
        }
    }

    void after(long delayMs, Runnable task) {
        events.add(new Event(nowMs + delayMs, eventNumber++, task));
    }

    SimBroker broker(int id) {
        return brokers.get(id);
    }

    /** Whether something goes wrong now that happens once in so many times. */
    boolean fails(int oneIn) {
        return !calm && chance(oneIn);
    }

    boolean writersPause() {
        return writersPause;
    }

    /** A failure counts even if the code under test catches it. */
    void require(boolean condition, Supplier<String> what) {
        if (!condition) {
            AssertionError error = new AssertionError(what.get());
            failure = failure == null ? error : failure;
            throw error;
        }
    }

    /** A number that no record and no member has. */
    long newValue() {
        return ++lastValue;
    }

    private void run() {
        try {
            brokers.forEach(broker -> after(random.nextInt(50), broker::start));
            checkController();
            createTopic(TOPIC, chance(2) ? -1 : 1 + random.nextInt(3));
            if (chance(4)) {
                createTopic(TopicNames.CONSUMER_OFFSETS, -1);
                group = Optional.of(new SimGroup(this));
            }
            if (changesMetadata) {
                changeMetadata();
            }
            checkpoint();
            runUntil(BEGIN_MS);
            faults.begin();
            runUntil(BEGIN_MS + FAULTS_MS);
            faults.end();
            calmDown();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("after " + nowMs + " ms: " + e.getMessage(), e);
        } finally {
            brokers.forEach(SimBroker::kill);
        }
    }

    private void runUntil(long endMs) {
        while (events.peek().atMs() <= endMs) {
            Event event = events.remove();
            nowMs = event.atMs();
            event.task().run();
            if (failure != null) {
                throw failure;
            }
        }
        nowMs = endMs;
    }

    private void checkController() {
        quorum.checkController();
        after(20 + random.nextInt(200), this::checkController);
    }

    private void createTopic(String name, int replicationFactor) {
        if (quorum.latest().topic(name).isEmpty()) {
            Map<String, String> configs =
                    chance(4) ? Map.of("min.insync.replicas", "" + (1 + random.nextInt(2))) : Map.of();
            ask(new MetadataCommand.CreateTopic(
                    new TopicImage(name, "id of " + name, 1 + random.nextInt(2), replicationFactor, configs, 0)));
            after(50, () -> createTopic(name, replicationFactor));
        }
    }

    private void ask(MetadataCommand command) {
        SimBroker asked = brokers.get(random.nextInt(brokers.size()));
        asked.askController(new ChangeMetadata(command, false), (refusal, version) -> {});
    }

    private void changeMetadata() {
        ask(new MetadataCommand.ReserveProducerIds(1));
        after(3, this::changeMetadata);
    }

    /** Asks the replica that leads, as some broker knows it. */
    void askLeader(TopicPartition id, Consumer<SimReplica> request) {
        findLeader(id)
                .ifPresent(leader -> leader.after(
                        1 + random.nextInt(4), () -> leader.replica(id).ifPresent(request)));
    }

    Optional<SimBroker> findLeader(TopicPartition id) {
        return brokers.get(random.nextInt(brokers.size()))
                .image()
                .topic(id.topic())
                .map(topic -> topic.replicas().get(id.partition()).leader())
                .filter(leader -> leader != PartitionImage.NO_LEADER)
                .map(this::broker);
    }

    private void writeOnce(TopicPartition id) {
        if (!writersPause) {
            askLeader(id, leader -> leader.writeOnce(newValue()));
        }
        after(random.nextInt(100), () -> writeOnce(id));
    }

    private void write(TopicPartition id) {
        writers.add(new SimWriter(this, id, 1_000_000L * id.partition()));
        writers.add(new SimWriter(this, id, 1_000_000L * id.partition() + 500_000L));
        if (writesOnce) {
            writeOnce(id);
        }
    }

    private void checkpoint() {
        brokers.forEach(broker -> broker.replicas().forEach(replica -> {
            if (chance(4)) {
                replica.checkpoint();
            }
            if (chance(4)) {
                replica.sync();
            }
            if (deletesOldRecords && replica.id.topic().equals(TOPIC) && chance(10)) {
                replica.deleteOldRecords();
            }
        }));
        after(100, this::checkpoint);
    }

    /** The metadata log has a new image. */
    void decided(MetadataImage image) {
        image.topics()
                .values()
                .forEach(topic -> topic.partitions().forEach(id -> {
                    SimLedger ledger = ledgers.computeIfAbsent(id, key -> {
                        if (key.topic().equals(TOPIC)) {
                            write(key);
                        }
                        return new SimLedger(this, key, !deletesOldRecords);
                    });
                    PartitionImage partition = topic.replicas().get(id.partition());
                    ledger.decided(partition);
                    partition.isr().forEach(member -> {
                        BrokerImage broker = image.brokers().get(member);
                        if (broker == null || broker.state() != BrokerImage.State.ACTIVE) {
                            throw new AssertionError(id + " has " + broker + " in its ISR");
                        }
                    });
                }));
    }

    SimLedger ledger(TopicPartition id) {
        return ledgers.get(id);
    }

    /** Those that think they are. */
    Stream<SimReplica> leaders(TopicPartition id) {
        return brokers.stream().flatMap(broker -> broker.replica(id).stream()).filter(SimReplica::leads);
    }

    boolean hasGroup() {
        return group.isPresent();
    }

    /** Whether an election has allowed that what groups have committed is lost. */
    boolean hasLostGroups() {
        return quorum.latest().topic(TopicNames.CONSUMER_OFFSETS).stream()
                .flatMap(topic -> topic.replicas().stream())
                .anyMatch(partition -> partition.lossyEpoch() >= 0);
    }

    /** A process has ended: others notice that its connections are closed, some at once. */
    void ended(SimBroker broker) {
        for (SimBroker other : brokers) {
            other.after(
                    1 + random.nextInt(20), () -> other.replicas().forEach(replica -> replica.disconnected(broker.id)));
        }
        long epoch = quorum.latest().brokers().containsKey(broker.id)
                ? quorum.latest().brokers().get(broker.id).epoch()
                : 0;
        SimBroker watch = brokers.get(random.nextInt(brokers.size()));
        watch.after(1 + random.nextInt(200), () -> {
            if (!broker.isRunning()) {
                watch.askController(new BrokerGone(broker.id, epoch), (refusal, version) -> {});
            }
        });
    }

    /** From now on nothing breaks. All must be well after a while. */
    private void calmDown() {
        trace(() -> "all is calm");
        calm = true;
        long untilMs = nowMs + CALM_MS;
        int[] before = writers.stream().mapToInt(writer -> writer.acknowledged).toArray();
        while (!allWriteAgain(before) || !problem().isEmpty()) {
            if (nowMs >= untilMs) {
                throw new AssertionError(
                        "is not well: " + (allWriteAgain(before) ? "" : "nobody can write; ") + problem());
            }
            writersPause = allWriteAgain(before);
            runUntil(nowMs + 200);
        }
    }

    private boolean allWriteAgain(int[] before) {
        return !writers.isEmpty()
                && IntStream.range(0, before.length).allMatch(i -> writers.get(i).acknowledged > before[i]);
    }

    private String problem() {
        for (TopicPartition id : ledgers.keySet()) {
            PartitionImage image =
                    quorum.latest().existing(id.topic()).replicas().get(id.partition());
            List<Integer> live = image.replicas().stream()
                    .filter(replica -> broker(replica).isRunning())
                    .sorted()
                    .toList();
            if (!image.isr().stream().sorted().toList().equals(live)
                    || !image.adding().isEmpty()) {
                return id + " is " + image + ", alive are " + live;
            }
            if (waitsForPreferredLeaders && image.leader() != image.replicas().get(0)) {
                return id + " is led by " + image.leader() + ", not by the first of " + image.replicas();
            }
            Optional<SimLog> leaders = broker(image.leader()).replica(id).map(it -> it.log);
            if (leaders.isEmpty()) {
                return id + " is not open yet on its leader " + image.leader();
            }
            long end = leaders.get().endOffset();
            for (int replica : live) {
                Optional<SimLog> log = broker(replica).replica(id).map(it -> it.log);
                if (log.filter(it -> it.endOffset() == end
                                && it.last() == leaders.get().last())
                        .isEmpty()) {
                    return id + " on " + replica + " is not as long as on the leader, " + end;
                }
            }
        }
        return group.map(members ->
                        members.problem(quorum.latest().existing(TOPIC).partitions()))
                .orElse("");
    }
}
