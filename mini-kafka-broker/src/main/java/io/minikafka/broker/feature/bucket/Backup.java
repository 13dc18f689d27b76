package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.Rounds.Caller;
import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.FullStore;
import io.minikafka.broker.feature.bucket.core.Participant;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.feature.bucket.core.SavedRange;
import io.minikafka.broker.feature.bucket.core.Step;
import io.minikafka.broker.feature.bucket.core.Sweeper;
import io.minikafka.broker.feature.bucket.core.Uploader;
import io.minikafka.broker.feature.bucket.tier.TieredPartitions;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the parts of the backup on one broker, and owns their threads.
 *
 * <p>Threads: any.
 */
public final class Backup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    private static final Duration LAST_ROUND = Duration.ofSeconds(10);

    private final BucketConfig config;
    private final FeatureContext broker;
    private final BucketFile owner;
    private final MeteredStore store;
    private final BackupThreads threads = new BackupThreads();
    private final Follower follower;
    private final TieredPartitions tiered;
    private final Uploader uploader;
    private final RetentionGate gate;
    private final ThisBroker thisBroker;
    private final LocalSteps steps;
    private final BucketPeers peers;
    private final PendingCommits pendingCommits;
    private final SharedDirectory directory;
    private final EmptyReplicas emptyReplicas;
    private final ClusterBrokers brokers;
    private final BackupStatus status;
    private final Rounds rounds;
    private final Verifications verifications;
    private volatile boolean isStarted;

    Backup(FeatureContext broker, BucketFile owner) {
        this.config = broker.config().bucket().orElseThrow();
        this.broker = broker;
        this.owner = owner;
        this.store = new MeteredStore(config);
        Bucket bucket = new Bucket(config.url(), store);
        BackupLimits limits = BackupLimits.of(() -> historyMs(broker), HeapBudgets.BUCKET_OBJECT.bytes());
        SecureRandom random = new SecureRandom();
        Uploader.Identity self = new Uploader.Identity(
                broker.config().brokerId(),
                random.nextLong(),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                broker.clock().clients());
        this.follower = new Follower(bucket, threads.requests);
        this.emptyReplicas = new EmptyReplicas(broker, follower, owner);
        this.tiered = new TieredPartitions(bucket, follower, broker.folder(), config.cacheBytes(), threads.downloads);
        this.uploader = new Uploader(bucket, threads.requests, owner, limits, self);
        this.gate = new RetentionGate(broker.registry(), bucket, follower, config.interval());
        this.thisBroker = new ThisBroker(broker, emptyReplicas, tiered);
        Participant participant = new Participant(thisBroker, owner, follower, uploader);
        this.steps = new LocalSteps(participant, gate, tiered, emptyReplicas, threads.step);
        this.peers = new BucketPeers(broker);
        this.pendingCommits = new PendingCommits(broker, peers);
        this.directory = new SharedDirectory(config, bucket, broker.config().brokerId(), threads.requests);
        this.brokers = new ClusterBrokers(broker, peers, directory, step -> steps.take(step, () -> {}));
        this.status = new BackupStatus(
                config, owner, new UnsavedTime(owner, follower), broker.clock().clients());
        this.verifications = new Verifications(bucket, follower, owner, status, config, threads.verify);
        Driver driver =
                new Driver(bucket, brokers, follower, limits, broker.clock().clients(), random);
        FullStore fullStore =
                new FullStore(bucket, brokers, limits.history(), broker.clock().clients(), random);
        Sweeps sweeps =
                new Sweeps(new Sweeper(bucket, owner), fullStore, follower, threads.sweep, status, limits.history());
        this.rounds = new Rounds(driver, peers, sweeps, status, threads.driver, config.interval());
    }

    private static long historyMs(FeatureContext broker) {
        if (broker.metadata().image().topics().values().stream().anyMatch(TopicImage::isBeingRestored)) {
            return DeletionKeys.LONGEST_HISTORY.toMillis(); // that restore still needs its objects
        }
        long ownMs =
                new DeletionSettings(broker.config(), broker.metadata().image().brokerConfigs()).historyMs();
        return Math.min(
                broker.clock().lifetimeMs(Lifetime.RESTORE_POINTS, ownMs), DeletionKeys.LONGEST_HISTORY.toMillis());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the periodic tasks throw nothing
    void start() {
        broker.metadata().onChange(this::metadataChanged);
        broker.budgets()
                .add(
                        "remote_segments",
                        () -> follower.catalog().map(Catalog::heapBytes).orElse(0L),
                        HeapBudgets.REMOTE_SEGMENTS,
                        "shorten the retention of large topics");
        isStarted = true;
        status.storeUnsavedTime(); // it reads the stored time before the first round
        rounds.start();
        verifications.start(rounds::repair);
        threads.disk.scheduleWithFixedDelay(status::storeUnsavedTime, 1, 1, TimeUnit.SECONDS);
        threads.disk.scheduleWithFixedDelay(tiered::fitCacheToDisk, 0, 1, TimeUnit.SECONDS);
    }

    private void metadataChanged(MetadataImage before, MetadataImage after) {
        brokers.metadataChanged(before, after);
        emptyReplicas.metadataChanged(after);
        BrokerImage self = after.brokers().get(peers.self());
        if (self != null && self.state() == BrokerImage.State.FENCED) {
            tiered.fenced();
        }
        if (!before.brokers().equals(after.brokers())) { // a new driver begins, or a broker needs the catalog
            rounds.runSoon();
        }
    }

    boolean mayLeadWithEmptyLog(TopicPartition partition) {
        return emptyReplicas.mayLead(partition);
    }

    long compactionLimit(Partition replica) {
        return follower.compactionLimit(TieredPartitions.idOf(replica));
    }

    long takeRetentionLimit(Partition leader) {
        return gate.isOpen() && !status.isFailing()
                ? uploader.takeRetentionLimit(TieredPartitions.idOf(leader), leader.leaderEpoch())
                : 0;
    }

    CompletableFuture<Void> whenStartSaved(Partition leader, long offset) {
        CompletableFuture<Void> saved = tiered.whenStartSaved(leader, offset);
        startRound();
        return saved;
    }

    /** Does not wait for it. */
    public void startRound() {
        if (peers.isDriver()) {
            rounds.runSoon();
        } else {
            peers.askForRound();
        }
    }

    public Bucket bucket() {
        return new Bucket(config.url(), store);
    }

    /** Sends a {@code bucketStep} to another broker. */
    public CompletableFuture<JsonObject> ask(int other, JsonObject step, Duration timeout) {
        return peers.ask(other, step, timeout);
    }

    /** What the newest restore point has of a partition. */
    public SavedRange savedRange(Partition replica) {
        return follower.catalogOrEmpty().range(TieredPartitions.idOf(replica));
    }

    /** Describes each unfinished restore of a topic that the client may see. */
    public List<String> unfinishedRestores(Access access) {
        return broker.metadata().topics(access).stream()
                .filter(TopicImage::isBeingRestored)
                .map(topic -> topic.restore().orElseThrow().unfinished(topic.name())
                        + ". Until then, the bucket keeps all its history")
                .toList();
    }

    public TieredPartitions tiered() {
        return tiered;
    }

    /** For how long the last round has held the transaction coordinator of this broker. */
    public Duration lastHold() {
        return thisBroker.lastHold();
    }

    /** Serves a {@code bucketStep} of another broker, which has the same {@code bucket.url}. */
    public CompletableFuture<JsonObject> take(JsonObject request) {
        if (request.string("kind").equals(BucketPeers.LAST_SAVE)) {
            return saveAtStop(Caller.STOPPING_CLUSTER_BROKER).thenApply(timeMs -> JsonObject.EMPTY);
        }
        if (request.string("kind").equals(BucketPeers.START_ROUND)) {
            rounds.runSoon();
            return CompletableFuture.completedFuture(JsonObject.EMPTY);
        }
        if (request.string("kind").equals(PendingCommits.KIND)) {
            return pendingCommits.serve();
        }
        return steps.take(Step.read(request), () -> directory.requireProof(request))
                .thenApply(ClusterBrokers::asObject);
    }

    /**
     * Completes with the time of a restore point that has everything that was acknowledged before this call.
     *
     * @param beginsAnew whether the backup continues without what the bucket has lost
     */
    public CompletableFuture<Long> save(Duration timeout, boolean beginsAnew) {
        rounds.requireRoom();
        CompletableFuture<List<String>> uncommitted = pendingCommits.await(timeout);
        Caller caller = beginsAnew ? Caller.CLIENT_THAT_BEGINS_ANEW : Caller.CLIENT;
        return rounds.save(caller, uncommitted, timeout).thenApply(timeMs -> {
            List<String> names = Failures.await(uncommitted); // it was done before the round began
            if (!names.isEmpty()) {
                throw Failures.lasting(
                        "the last records of " + String.join(", ", names) + " may be unsaved, because too"
                                + " few replicas have them. Start any broker that is down, and save again");
            }
            return timeMs;
        });
    }

    private CompletableFuture<Long> saveAtStop(Caller caller) {
        return rounds.save(caller, CompletableFuture.completedFuture(null), LAST_ROUND);
    }

    public BackupStatus status() {
        return status;
    }

    public MeteredStore store() {
        return store;
    }

    /** The size of the records in the newest restore point. */
    public long savedBytes() {
        return follower.catalogOrEmpty().partitions().values().stream()
                .mapToLong(SavedPartition::bytes)
                .sum();
    }

    /** The same for each topic that the client may see, in the order of their names. */
    public Map<String, Long> savedBytes(Access access) {
        Catalog catalog = follower.catalogOrEmpty();
        Map<String, Long> byTopic = new TreeMap<>();
        for (TopicImage topic : broker.metadata().topics(access)) {
            byTopic.put(
                    topic.name(),
                    IntStream.range(0, topic.partitionCount())
                            .mapToLong(number -> catalog.partition(new PartitionId(topic.topicId(), number))
                                    .bytes())
                            .sum());
        }
        return byTopic;
    }

    /** Has the driver of a cluster write a last restore point while this broker still leads its partitions. */
    void saveBeforeHandOver() {
        try {
            if (peers.isDriver()) {
                Failures.await(saveAtStop(Caller.STOPPING_CLUSTER_BROKER));
            } else {
                Failures.await(peers.askForLastSave(LAST_ROUND));
            }
        } catch (BrokerException e) {
            LOG.warn("No restore point was written before the stop: {}", e.getMessage());
        }
    }

    /** Writes a last restore point on a single broker, and then ends the threads without waiting for the store. */
    @Override
    public void close() {
        try {
            if (isStarted && !broker.metadata().isCluster()) {
                Failures.await(saveAtStop(Caller.STOPPING_SINGLE_BROKER));
            }
        } catch (BrokerException e) {
            LOG.warn("The bucket lacks the last changes, which are saved after the next start: {}", e.getMessage());
        } finally {
            status.storeUnsavedTime();
            owner.close();
            tiered.close();
            threads.shutdown();
            store.close();
        }
    }
}
