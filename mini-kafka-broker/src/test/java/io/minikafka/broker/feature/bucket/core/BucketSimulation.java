package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the core of the backup with faults, and then without. It throws an {@link AssertionError} if a promise is broken. */
final class BucketSimulation implements LongConsumer {
    final Set<Situation> reached = EnumSet.noneOf(Situation.class);

    @Override
    public void accept(long seed) {
        SimWorld world = new SimWorld(seed);
        world.attempt(() -> new Run(world).run()).ifPresent(failure -> {
            throw world.fail("Throws " + failure, failure);
        });
        reached.addAll(world.reached);
    }

    private static final class Run {
        private static final int TURNS = 20;
        private static final int MAX_DEPTH = 2;

        private final SimWorld world;
        private final SimStore store;
        private final SimChain chain;
        private final List<SimCluster> strangers = new ArrayList<>();

        /** Each seed has only some kinds of faults, so that these meet each other often. */
        private final List<Runnable> faults = new ArrayList<>();

        private final int callsPerWrite;
        private SimCluster cluster;
        private SimCluster copy; // null unless a copy of the data directories waits for its start
        private int copiedAtNumber;
        private int depth;

        Run(SimWorld world) {
            this.world = world;
            this.store = new SimStore(world);
            this.chain = store.chain;
            this.cluster = new SimCluster(world, store);
            this.callsPerWrite = world.pick(List.of(6, 15, 40));
        }

        void run() {
            chain.owner = cluster;
            cluster.startEmpty();
            chooseFaults();
            world.duringCall = this::duringCall;
            world.hasFaults = true;
            for (int i = 0; i < TURNS; i++) {
                turn();
                if (world.oneIn(2)) {
                    injectFault();
                }
                if (world.oneIn(5)) {
                    recover();
                }
                if (world.oneIn(5)) {
                    chain.checkChoice();
                }
            }
            settle();
            takeOverDuringSweep();
        }

        private void chooseFaults() {
            faults.add(() -> cluster.electCleanly());
            Stream.<Runnable>of(
                            () -> cluster.kill(world.pick(SimCluster.IDS)),
                            () -> cluster.fence(world.pick(SimCluster.IDS)),
                            () -> cluster.rejoin(world.pick(SimCluster.IDS)),
                            () -> cluster.electUncleanly(),
                            () -> cluster.electUncleanly(),
                            () -> cluster.createScratchAgain(),
                            () -> cluster.damageBatch(),
                            () -> cluster.loseOnlyReplica(),
                            () -> cluster.runWithoutBucket(),
                            this::copyDirectories,
                            this::takeOverAtTimes)
                    .filter(fault -> world.oneIn(2))
                    .forEach(faults::add);
            Stream.<Runnable>of(
                            () -> cluster.tiering.disable(),
                            () -> cluster.tiering.electFollowerThatLags(),
                            () -> cluster.tiering.interruptDeletion(),
                            () -> cluster.tiering.electNewReplica())
                    .filter(fault -> world.hasTiering && world.oneIn(2))
                    .forEach(faults::add);
        }

        private void injectFault() {
            world.pick(faults).run();
            chain.checkTiering();
        }

        private void turn() {
            world.nowMs += world.random.nextInt(700);
            for (int i = world.random.nextInt(6); i > 0; i--) {
                cluster.clients.act();
            }
            drive(cluster);
            if (world.oneIn(3)) {
                store.landOne();
            }
            if (!strangers.isEmpty() && world.oneIn(3)) {
                SimCluster stranger = world.pick(strangers);
                stranger.clients.act();
                drive(stranger);
            }
        }

        private void drive(SimCluster driven) {
            Optional<SimBroker> driver = driven.driver().filter(broker -> !broker.isDriving);
            for (SimBroker other : driven.brokers.values()) {
                if (driver.isPresent() && !other.equals(driver.get())) {
                    world.reachIf(other.isDriving && !other.isDead, Situation.SECOND_DRIVER);
                    if (!other.isDriving && driven.running.contains(other.id())) {
                        other.resign();
                    }
                }
            }
            driver.ifPresent(broker -> {
                String failure = broker.round().map(Throwable::getMessage).orElse("");
                boolean isRefused = failure.contains("so nothing is uploaded or deleted");
                world.reachIf(isRefused && driven.isStaleCopy, Situation.STALE_COPY_REFUSED);
                world.reachIf(
                        isRefused && !driven.isStaleCopy && !driven.equals(chain.owner), Situation.OLD_CLUSTER_FENCED);
                if (!world.oneIn(4)) {
                    broker.sweepIfDue();
                }
            });
        }

        private void duringCall(SimBroker caller) {
            if (world.oneIn(callsPerWrite)) {
                cluster.clients.act();
            }
            if (depth == MAX_DEPTH) {
                return;
            }
            depth++;
            if (caller != null && caller.isSweeping && caller.cluster.equals(cluster) && world.oneIn(250)) {
                world.reachIf(takeOver(), Situation.TAKE_OVER_DURING_SWEEP);
            } else if (world.oneIn(world.hasTiering ? 70 : 150)) {
                injectFault();
            } else if (world.oneIn(caller == null ? 60 : 300)) {
                interleave();
            } else if (world.oneIn(1_000)) {
                pause();
            } else if (depth == 1 && world.oneIn(1_000)) {
                sleep(caller);
            }
            depth--;
        }

        /** Outlasts a hold, but no broker is fenced. */
        private void pause() {
            world.nowMs += 1_000;
            IntStream.range(0, 10).forEach(i -> cluster.clients.act());
        }

        private void interleave() {
            store.landOne();
            if (!cluster.lateSteps.isEmpty()) {
                world.attempt(cluster.lateSteps.remove(0));
            }
            drive(cluster);
            cluster.driver().ifPresent(SimBroker::sweepIfDue);
        }

        /** The caller stands still, and the others go on without it, often for longer than the history. */
        private void sleep(SimBroker caller) {
            long fromMs = world.nowMs;
            if (caller != null && !caller.isDead) {
                caller.cluster.fence(caller.id());
            }
            int turns = world.pick(List.of(1, 5, 5));
            world.hasFaults = false;
            for (int i = 0; i < turns; i++) {
                world.nowMs += SimWorld.HISTORY_MS;
                turn();
                if (i == 0) {
                    restoreOthers(caller);
                }
            }
            world.hasFaults = true;
            if (caller != null && !caller.isDead) {
                world.reachIf(
                        caller.isDriving && world.nowMs - fromMs > SimWorld.HISTORY_MS,
                        Situation.DRIVER_SLEPT_PAST_HISTORY);
                caller.cluster.rejoin(caller.id());
            }
        }

        /** Restore points are complete, and are swept, only while each partition has a leader. */
        private void restoreOthers(SimBroker sleeper) {
            SimCluster.IDS.stream()
                    .filter(id -> sleeper == null || id != sleeper.id())
                    .forEach(cluster::rejoin);
            cluster.repairDisks();
        }

        /** What an operator does. */
        private void recover() {
            SimCluster.IDS.forEach(cluster::rejoin);
            cluster.repairDisks();
            cluster.acceptLosses();
            if (!cluster.equals(chain.owner)) {
                takeOver();
            }
        }

        /** A copy starts only when the original has moved on, because of two equal ones the first to write wins. */
        private void copyDirectories() {
            if (copy == null) {
                copy = new SimCluster(world, store);
                copy.isStaleCopy = true;
                cluster.owners.forEach((id, owner) -> copy.owners.put(id, owner.copy()));
                copiedAtNumber = chain.newestNumber();
            } else if (chain.newestNumber() >= copiedAtNumber + 2) {
                copy.startEmpty();
                strangers.add(copy);
                copy = null;
            }
        }

        private void takeOverAtTimes() {
            if (world.oneIn(3)) {
                takeOver();
            }
        }

        /** Returns whether it has written its restore point. The earlier cluster keeps running. */
        private boolean takeOver() {
            List<Long> times = chain.completeTimes();
            if (times.isEmpty()) {
                return false;
            }
            long latestMs = times.get(times.size() - 1);
            long atMs = world.hasFaults
                    ? world.pick(List.of(Long.MAX_VALUE, latestMs, times.get(0), world.pick(times)))
                    : latestMs;
            return takeOver(atMs, latestMs);
        }

        private boolean takeOver(long atMs, long latestMs) {
            SimCluster next = new SimCluster(world, store);
            Bucket bucket = store.connect(next, () -> world.move(null));
            world.attempt(() -> {
                PointHead chosen = TakeOver.run(
                        bucket,
                        new PointChoice(atMs, false),
                        next.owners.get(1),
                        world.clock,
                        world.random,
                        followed -> {});
                Restored restored = chain.restore(bucket, chosen);
                restored.leaveOldRecordsIn(bucket);
                chain.tookOver(next, chosen);
                if (next.equals(chain.owner)) {
                    next.startFrom(restored);
                    strangers.add(cluster);
                    cluster = next;
                    world.reach(chosen.timeMs() < latestMs ? Situation.TAKE_OVER_OF_EARLIER_TIME : Situation.TAKE_OVER);
                }
            });
            return next.equals(chain.owner);
        }

        /** Ends the faults. The backup has to catch up, clean up, and then become silent. */
        private void settle() {
            world.hasFaults = false;
            store.landAll();
            recover();
            world.check(cluster.equals(chain.owner), () -> "a take-over fails without faults");
            cluster.partitions.get(SimCluster.ORDERS).appendAndCommit(new SimBatch.Data(-1, 0));
            catchUp();
            SimPartition table = cluster.partitions.get(SimCluster.TABLE);
            table.appendAndCommit(new SimBatch.Keyed(0, true));
            table.log().roll();
            catchUp();
            cluster.compact(table.leader);
            catchUp();
            checkReplaced(table);
            if (world.hasTiering) {
                emptyDiskOfTieredTopic();
            }
            for (int i = 0; i < 4; i++) {
                world.nowMs += SimWorld.HISTORY_MS;
                if (i == 1) {
                    replaceDiskOfDriver();
                }
                catchUp();
                cluster.driver().orElseThrow().sweepIfDue().ifPresent(failure -> {
                    throw world.fail("a sweep fails without faults: " + failure.getMessage(), failure);
                });
                chain.checkChoice();
            }
            chain.checkNoGarbage();
        }

        private void emptyDiskOfTieredTopic() {
            SimPartition archive = cluster.tiering.topic();
            cluster.tiering.isEnabled = true;
            cluster.tiering.endTransaction();
            archive.appendAndCommit(new SimBatch.Data(-1, 0));
            archive.log().roll();
            catchUp();
            archive.elect(world.pick(archive.inSync));
            archive.log().roll();
            catchUp();
            cluster.tiering.applyLocalRetention();
            world.check(archive.log().batches.isEmpty(), () -> "local retention leaves " + archive.log().batches);
            catchUp();
            world.check(
                    chain.newestCatalog().partition(archive.id).range().startOffset() >= archive.log().deletedBefore,
                    () -> "a deletion does not reach the bucket");
        }

        /** Chance alone rarely lets a take-over choose the very restore point that a sweep is about to delete. */
        private void takeOverDuringSweep() {
            long expiringMs = chain.newest().timeMs();
            cluster.partitions.get(SimCluster.ORDERS).appendAndCommit(new SimBatch.Data(-1, 0));
            for (int i = 0; i < 3; i++) {
                catchUp();
                world.nowMs += SimWorld.HISTORY_MS;
            }
            long raceMs = world.nowMs + 10 + world.random.nextInt(12); // each call takes a millisecond
            world.duringCall = caller -> {
                if (world.nowMs >= raceMs && world.hasFaults) {
                    world.hasFaults = false;
                    takeOver(expiringMs, chain.newest().timeMs());
                }
            };
            world.hasFaults = true;
            cluster.driver().orElseThrow().sweepIfDue();
        }

        /** A broker with a new disk becomes the driver of an idle cluster, and has to sweep it. */
        private void replaceDiskOfDriver() {
            cluster.kill(1);
            cluster.owners.put(1, new MemoryOwnerFile());
            cluster.rejoin(1);
        }

        /** Runs rounds until one makes no request. */
        private void catchUp() {
            String last = "";
            for (int i = 0; i < 40; i++) {
                world.nowMs++;
                cluster.acceptLosses();
                long requests = store.requests;
                Optional<RuntimeException> failure =
                        cluster.driver().orElseThrow().round();
                if (failure.isEmpty()
                        && store.requests == requests
                        && chain.newest().isComplete()) {
                    checkEverythingSaved();
                    return;
                }
                last = failure.map(Throwable::getMessage)
                        .orElseGet(() -> chain.newest().toString());
                if (i == 20 && last.contains("damaged on disk")) {
                    // A leader remembers a damaged tail so long, although its disk has healed.
                    world.nowMs += SimWorld.HISTORY_MS;
                }
            }
            throw world.fail("the rounds do not come to rest: " + last, null);
        }

        private void checkEverythingSaved() {
            cluster.partitions.forEach((name, partition) -> world.check(
                    chain.newestCatalog().partition(partition.id).range().endOffset() == partition.highWatermark(),
                    () -> "the driver is idle, but the newest restore point has another end of " + name));
        }

        private void checkReplaced(SimPartition table) {
            SavedPartition saved = chain.newestCatalog().partition(table.id);
            long local = table.log().bytesBetween(0, table.log().end());
            world.check(
                    saved.bytes() == 0 || saved.bytes() < 2 * local,
                    () -> "the bucket has " + saved.bytes() + " bytes for a log of " + local);
        }
    }
}
