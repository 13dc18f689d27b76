package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Three brokers, their metadata, and the faults that hit them. */
final class SimCluster {
    static final String OFFSETS = "offsets";
    static final String DECISIONS = "decisions";
    static final String SCHEMAS = "schemas";

    /** Two topics with transactions, schemas and a group. The consumed records of {@code JOBS} are deleted. */
    static final String ORDERS = "orders";

    static final String JOBS = "jobs";

    /** Compacted, with unclean elections. */
    static final String TABLE = "table";

    /** With retention and unclean elections. */
    static final String CLICKS = "clicks";

    /** With a group. It is deleted and created again. */
    static final String SCRATCH = "scratch";

    /** With one replica, which may come back empty. */
    static final String SINGLE = "single";

    /** Tiered at times, with transactions, deletions and unclean elections. */
    static final String ARCHIVE = "archive";

    static final List<String> TOPICS =
            List.of(OFFSETS, DECISIONS, SCHEMAS, ORDERS, JOBS, TABLE, CLICKS, SCRATCH, SINGLE, ARCHIVE);
    static final List<Integer> IDS = List.of(1, 2, 3);

    final SimStore store;
    final SimClients clients;
    final SimTiering tiering;
    final Map<String, SimPartition> partitions = new TreeMap<>();

    /** By topic id, including deleted topics. */
    final Map<String, SimPartition> everCreated = new HashMap<>();

    final Map<Integer, MemoryOwnerFile> owners = new TreeMap<>();
    final Map<Integer, SimBroker> brokers = new TreeMap<>();
    final NavigableSet<Integer> running = new TreeSet<>();
    final List<Runnable> lateSteps = new ArrayList<>();
    private final SimWorld world;
    boolean isStaleCopy;

    SimCluster(SimWorld world, SimStore store) {
        this.world = world;
        this.store = store;
        this.clients = new SimClients(world, this);
        this.tiering = new SimTiering(world, this);
        IDS.forEach(id -> owners.put(id, new MemoryOwnerFile()));
    }

    void startEmpty() {
        IDS.forEach(this::start);
        TOPICS.forEach(name -> create(name, name, SimLog::new, -1));
    }

    void startFrom(Restored restored) {
        IDS.forEach(this::start);
        restored.topics.forEach(
                (name, topic) -> create(name, topic.source.id.topicId(), topic::newLog, topic.source.epoch + 1_000));
        Restored.Topic archive = restored.topics.get(ARCHIVE);
        tiering.isEnabled = isTiered(restored.catalog.metadata());
        tiering.topic().era().start = archive.start;
        clients.endOpenTransactions();
    }

    private void create(String name, String topicId, Supplier<SimLog> logs, int lastEpoch) {
        SimPartition partition = new SimPartition(world, name, topicId, name.equals(SINGLE) ? List.of(3) : IDS, logs);
        partition.epoch = lastEpoch;
        partition.inSync.retainAll(running);
        partition.beginEra(logs.get());
        partition.elect(world.pick(partition.inSync));
        partitions.put(name, partition);
        everCreated.put(topicId, partition);
    }

    void createScratchAgain() {
        if (partitions.get(OFFSETS).isWritable()) {
            partitions.get(SCRATCH).era().untilMs = world.nowMs;
            partitions.get(OFFSETS).appendAndCommit(new SimBatch.Commit(SCRATCH, 0));
            create(SCRATCH, SCRATCH + world.nowMs, SimLog::new, -1);
        }
    }

    Brokers.View view() {
        Map<PartitionId, Brokers.Assignment> assignments = new HashMap<>();
        partitions.forEach((name, partition) -> assignments.put(
                partition.id,
                new Brokers.Assignment(
                        name, OptionalInt.of(partition.epoch), partition.isTierable() && tiering.isEnabled)));
        String metadata =
                "{\"scratch\":\"" + partitions.get(SCRATCH).id.topicId() + "\",\"tiered\":" + tiering.isEnabled + "}";
        return new Brokers.View(new TreeSet<>(running), running.containsAll(IDS), metadata, assignments);
    }

    /** Returns the id of a topic according to the metadata of a restore point. */
    static String topicId(String name, String metadata) {
        return name.equals(SCRATCH) ? metadata.split("\"", -1)[3] : name;
    }

    static boolean isTiered(String metadata) {
        return metadata.contains("\"tiered\":true");
    }

    Optional<SimBroker> driver() {
        return running.isEmpty() ? Optional.empty() : Optional.of(brokers.get(running.first()));
    }

    private void start(int id) {
        brokers.put(id, new SimBroker(world, store, this, id));
        running.add(id);
    }

    void kill(int id) {
        brokers.get(id).isDead = true;
        tiering.topic().replicas.get(id).deletedBefore = 0;
        fence(id);
    }

    /** The process goes on, but the cluster does not count on it. */
    void fence(int id) {
        running.remove(id);
        partitions.values().forEach(partition -> partition.lose(id));
        if (!world.faultOneIn(4)) {
            electLeaders();
        }
    }

    void rejoin(int id) {
        if (brokers.get(id).isDead) {
            start(id);
        }
        running.add(id);
        electLeaders();
        partitions.values().forEach(partition -> partition.catchUp(id));
    }

    private void electLeaders() {
        for (SimPartition partition : partitions.values()) {
            List<Integer> eligible =
                    partition.inSync.stream().filter(running::contains).toList();
            if (partition.leader == SimPartition.NO_LEADER && !eligible.isEmpty()) {
                partition.elect(world.pick(eligible));
            }
        }
    }

    private SimPartition pickOf(List<String> names) {
        return partitions.get(world.hasTiering ? ARCHIVE : world.pick(names));
    }

    void electCleanly() {
        SimPartition partition = pickOf(TOPICS);
        if (partition.isWritable()) {
            partition.elect(world.pick(partition.inSync));
            world.reach(Situation.CLEAN_ELECTION);
        }
    }

    /** Elects a replica that is out of sync, or else lets one fall behind. */
    void electUncleanly() {
        SimPartition partition = pickOf(List.of(TABLE, CLICKS));
        List<Integer> behind =
                running.stream().filter(id -> !partition.inSync.contains(id)).toList();
        if (!behind.isEmpty()) {
            partition.elect(world.pick(behind));
            world.reach(Situation.UNCLEAN_ELECTION);
        } else if (partition.isWritable()) {
            partition.inSync.retainAll(Set.of(partition.leader));
        }
    }

    void damageBatch() {
        SimPartition partition = pickOf(List.of(CLICKS, ORDERS, TABLE));
        if (partition.isWritable() && !partition.log().batches.isEmpty()) {
            List<SimBatch> batches = partition.log().batches;
            partition.log().damaged = batches.get(Math.max(0, batches.size() - 1 - world.random.nextInt(3)));
        }
    }

    void repairDisks() {
        partitions.values().forEach(partition -> partition.replicas.values().forEach(log -> log.damaged = null));
    }

    void loseOnlyReplica() {
        SimPartition single = partitions.get(SINGLE);
        if (!single.era().mustNotBeSaved && store.chain.hasRecordsOf(single, this)) {
            kill(3);
            owners.get(3).forgetLoss(SINGLE);
            single.replicas.put(3, new SimLog());
            single.beginEra(single.replicas.get(3));
            single.era().mustNotBeSaved = true;
            rejoin(3);
        }
    }

    /** The operator trims a gap away, stops each broker that withholds a partition, and accepts the loss. */
    void acceptLosses() {
        tiering.trimIfAdvised();
        for (SimPartition partition : partitions.values()) {
            partition.replicas.forEach((id, log) -> {
                if (log.isWithheld) {
                    kill(id);
                    owners.get(id).acceptedLosses.add(partition.name);
                    log.isWithheld = false;
                    partition.era().mustNotBeSaved = false;
                    world.reach(Situation.LOSS_ACCEPTED);
                    rejoin(id);
                }
            });
        }
    }

    void compact(int id) {
        SimPartition table = partitions.get(TABLE);
        if (running.contains(id) && table.inSync.contains(id)) {
            long limit = brokers.get(id).follower.compactionLimit(table.id);
            world.check(
                    !store.isWatched || limit <= store.chain.highestSegmentEnd(table.id),
                    () -> "broker " + id + " may compact up to " + limit + ", which no remote segment has reached");
            boolean hasRemoved =
                    table.replicas.get(id).compact(Math.min(limit, table.highWatermark()), !world.oneIn(3));
            world.reachIf(hasRemoved, Situation.TOMBSTONE_REMOVED);
        }
    }

    /** Restarts the brokers without {@code bucket.url}, so that nothing limits compaction, and then with it again. */
    void runWithoutBucket() {
        restartAll();
        SimPartition table = partitions.get(TABLE);
        if (table.isWritable()) {
            for (int i = 0; i < 8; i++) {
                world.nowMs++;
                clients.updateTable();
            }
            table.commit();
            for (int id : table.inSync) {
                boolean hasRemoved = !world.oneIn(3) && table.replicas.get(id).compact(table.highWatermark(), true);
                world.reachIf(hasRemoved, Situation.COMPACTED_WITHOUT_BUCKET);
            }
        }
        restartAll();
    }

    void restartAll() {
        IDS.forEach(this::kill);
        IDS.forEach(this::rejoin);
    }
}
