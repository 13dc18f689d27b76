package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One process of a broker, with the real core. A restart makes a new one, on the same logs and the same owner file. */
final class SimBroker implements LocalBroker, Brokers {
    private static final long HOLD_MS = 1_000;

    final SimCluster cluster;
    final Follower follower;
    final Driver driver;
    final Uploader uploader;
    private final SimWorld world;
    private final int id;
    private final Participant participant;
    private final Sweeper sweeper;
    boolean isDead;
    boolean isDriving;
    boolean isSweeping;
    private boolean isInStep;
    private long heldUntilMs;
    private long sweepDueMs = Long.MIN_VALUE;
    private Driver.Outcome outcome; // of the last round that has succeeded; null after a resignation

    SimBroker(SimWorld world, SimStore store, SimCluster cluster, int id) {
        this.world = world;
        this.cluster = cluster;
        this.id = id;
        Bucket bucket = store.connect(cluster, this::await);
        OwnerFile owner = cluster.owners.get(id);
        Uploader.Identity self = new Uploader.Identity(id, world.random.nextLong(), world.clock::millis, world.clock);
        follower = new Follower(bucket, SimWorld.DIRECT);
        uploader = new Uploader(bucket, SimWorld.DIRECT, owner, world.limits, self);
        participant = new Participant(this, owner, follower, uploader);
        driver = new Driver(bucket, this, follower, world.limits, world.clock, world.random);
        sweeper = new Sweeper(bucket, owner);
    }

    private void await() {
        if (!isDead) {
            world.move(this);
        }
        if (isDead) {
            world.reach(Situation.KILLED_IN_A_CALL);
            throw new SimWorld.Killed();
        }
    }

    /** Runs a round, and returns its failure. */
    Optional<RuntimeException> round() {
        isDriving = true;
        Optional<RuntimeException> failure = world.attempt(() -> {
            outcome = driver.round();
            world.reachIf(!outcome.cutBack().isEmpty(), Situation.CUT_BACK);
            PointHead head = outcome.catalog().head();
            if (outcome.hasWritten()) {
                cluster.store.chain.confirmed(head);
                if (head.isFull()) {
                    sweepDueMs = Math.min(sweepDueMs, head.timeMs() + SimWorld.HISTORY_MS);
                }
            }
        });
        isDriving = false;
        return failure;
    }

    void resign() {
        driver.resign();
        outcome = null;
        sweepDueMs = Long.MIN_VALUE;
    }

    /** Has the schedule of a real broker. */
    Optional<RuntimeException> sweepIfDue() {
        Driver.Outcome after = outcome;
        if (isSweeping
                || after == null
                || after.timeMs() < sweepDueMs
                || after.catalog().head().isTakeOver()) {
            return Optional.empty();
        }
        isSweeping = true;
        sweepDueMs = Long.MAX_VALUE;
        Optional<RuntimeException> failure = world.attempt(() -> {
            Sweeper.Result result = sweeper.sweep(after.catalog(), after.timeMs(), SimWorld.HISTORY_MS);
            sweepDueMs = Math.min(sweepDueMs, result.nextDueMs().orElse(Long.MAX_VALUE));
            boolean isCurrent = after.catalog().head().number() == cluster.store.chain.newestNumber();
            world.check(
                    !isCurrent || result.losses().segments().isEmpty(), () -> "the sweep misses " + result.losses());
        });
        if (failure.isPresent()) {
            sweepDueMs = Long.MIN_VALUE;
        }
        isSweeping = false;
        return failure;
    }

    boolean isHeld() {
        return world.nowMs < heldUntilMs;
    }

    @Override
    public View view(long leastVersion) {
        await();
        return cluster.view();
    }

    @Override
    public CompletableFuture<StepResult> ask(int broker, Step step) {
        await();
        SimBroker other = cluster.brokers.get(broker);
        if (world.faultOneIn(500)) {
            cluster.lateSteps.add(() -> other.take(step));
            return CompletableFuture.failedFuture(noResponse());
        }
        try {
            return CompletableFuture.completedFuture(world.oneIn(8) ? takeAsJson(other, step) : other.take(step));
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        } catch (SimWorld.Killed e) {
            return CompletableFuture.failedFuture(noResponse());
        }
    }

    private StepResult takeAsJson(SimBroker other, Step step) {
        Step sent = Step.read(parse(step));
        StepResult result = other.take(sent);
        StepResult received = StepResult.read(parse(result));
        world.check(sent.equals(step) && received.equals(result), () -> "JSON changes " + step + " or " + result);
        world.reachIf(!result.changes().isEmpty(), Situation.STEP_AS_JSON);
        return received;
    }

    private static JsonObject parse(Json.Writer value) {
        return Json.readTrustedObject(
                "step", new ByteArrayInputStream(Json.text(value).getBytes(StandardCharsets.UTF_8)));
    }

    private StepResult take(Step step) {
        if (isDead || isInStep) {
            throw noResponse();
        }
        isInStep = true;
        try {
            StepResult result = participant.take(step);
            SimPartition archive = cluster.tiering.topic();
            if (step.kind() == Step.Kind.UPLOAD && archive.leader == id) {
                cluster.tiering.isTrimAdvised =
                        result.unsaved().getOrDefault(archive.id, "").contains("topics trim");
            }
            cluster.store.chain.checkTiering();
            return result;
        } finally {
            isInStep = false;
        }
    }

    private static BrokerException noResponse() {
        return new BrokerException(ErrorCode.NETWORK_EXCEPTION, "no response");
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public List<LedPartition> ledPartitions() {
        return cluster.partitions.values().stream()
                .filter(partition -> partition.leader == id)
                .<LedPartition>map(Led::new)
                .toList();
    }

    @Override
    public Hold holdTransactions() {
        heldUntilMs = world.nowMs + HOLD_MS;
        return () -> {
            boolean wasHeld = isHeld();
            world.reachIf(!wasHeld && heldUntilMs > 0, Situation.HOLD_EXPIRED);
            heldUntilMs = 0;
            return wasHeld;
        };
    }

    @Override
    public long metadataVersion() {
        return 0;
    }

    @Override
    public boolean hasTieredTopics() {
        return cluster.tiering.isEnabled;
    }

    @Override
    public List<String> unreadableSegments() {
        return List.of();
    }

    private final class Led implements LedPartition {
        private final SimPartition partition;
        private final SimLog log;
        private final int epoch;
        private final int truncations;

        Led(SimPartition partition) {
            this.partition = partition;
            this.log = partition.log();
            this.epoch = partition.epoch;
            this.truncations = log.truncations;
        }

        @Override
        public PartitionId id() {
            return partition.id;
        }

        @Override
        public String name() {
            return partition.name;
        }

        @Override
        public Kind kind() {
            return switch (partition.name) {
                case SimCluster.OFFSETS -> Kind.OFFSETS;
                case SimCluster.SCHEMAS -> Kind.SCHEMAS;
                default -> Kind.RECORDS;
            };
        }

        @Override
        public int leaderEpoch() {
            return epoch;
        }

        @Override
        public NotedStart start() {
            return new NotedStart(log.start, log.deletedBefore, partition.isTierable() && cluster.tiering.isEnabled);
        }

        @Override
        public long highWatermark() {
            if (log.isWithheld) {
                throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "it is out of service");
            }
            return partition.highWatermark();
        }

        @Override
        public long stableOffset(long highWatermark) {
            return SimBatch.stableOffset(log.lineage, highWatermark);
        }

        @Override
        public PinnedLog pin() {
            if (log.truncations != truncations) {
                throw Failures.repeat("the log was truncated");
            }
            return log.pin(partition.isCompacted());
        }

        @Override
        public void withhold() {
            world.check(partition.eras.size() > 1, () -> partition.name + " is withheld, but has lost nothing");
            world.reachIf(partition.era().mustNotBeSaved, Situation.EMPTY_REPLICA_WITHHELD);
            log.isWithheld = true;
        }
    }
}
