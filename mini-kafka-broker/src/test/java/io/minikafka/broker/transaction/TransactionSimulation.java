package io.minikafka.broker.transaction;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.SilentLog;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A broker, copiers and a bad network, controlled by a seed. After each step, {@code read_committed} consumers read what they
 * can, and nothing may contradict what the copiers were told.
 */
final class TransactionSimulation {
    private static final int TASKS = 2;
    private static final int STEPS = 300;
    private static final int CALM_ROUNDS = 400;

    private final boolean traced;
    private final boolean onDisk;
    final Random random;
    final SimClock clock = new SimClock();
    final SimStorage storage;
    final SimNetwork network;
    final SimLedger ledger = new SimLedger(this, TASKS);
    private final List<SimCopier> copiers = new ArrayList<>();
    private SimBroker broker;
    private AssertionError failure;
    private long producerIds = 1_000;
    private boolean calm;

    /** Returns how many records were copied. */
    @SuppressWarnings("try") // the silence only has to be there
    static int run(long seed, boolean traced) {
        try (SilentLog silent = new SilentLog();
                Disks disks = Disks.of(seed)) {
            TransactionSimulation world = new TransactionSimulation(seed, traced, disks.folder());
            try {
                return world.run();
            } catch (AssertionError e) {
                throw new AssertionError("with " + Seeds.replay(seed) + " " + e.getMessage(), e);
            } finally {
                world.storage.close();
            }
        }
    }

    private TransactionSimulation(long seed, boolean traced, Optional<Path> disks) {
        this.traced = traced;
        this.onDisk = disks.isPresent();
        random = new Random(new SplittableRandom(seed).nextLong()); // or seeds side by side would begin alike
        network = new SimNetwork(random);
        storage = new SimStorage(this, disks);
        startBroker(false);
    }

    private int run() {
        int step = 0;
        try {
            for (; step < STEPS; step++) {
                happen();
                check();
            }
            return calmDown();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("in step " + step + ": " + e.getMessage(), e);
        }
    }

    /** A failure counts even if the code under test catches it. */
    void require(boolean condition, Supplier<String> what) {
        if (!condition) {
            AssertionError error = new AssertionError(what.get());
            failure = failure == null ? error : failure;
            throw error;
        }
    }

    /** Says what happens, if only one seed is run. */
    void trace(Supplier<String> what) {
        if (traced) {
            System.out.println(clock.millis() + " ms: " + what.get());
        }
    }

    private void happen() {
        int dice = random.nextInt(40);
        boolean happened = (network.isWaitingForTheDisk() && dice < 6 && syncSome())
                || (dice < 12 && network.someRequestArrives())
                || (dice < 20 && network.someAnswerArrives())
                || (dice < 26 && network.someWorkGoesOn())
                || (dice < 34 && someCopierActs());
        if (happened) {
            return;
        }
        switch (random.nextInt(onDisk ? 9 : 7)) {
            case 7, 8 -> compact(storage.somePartition());
            case 6 -> network.somethingStrayArrives();
            case 0, 1 -> syncSome();
            case 2, 3 -> clock.advanceMs(random.nextInt(100));
            case 4 -> startCopier();
            default -> sometimes(4, this::somethingRare);
        }
    }

    private boolean someCopierActs() {
        copiers.removeIf(copier -> copier.dead);
        List<SimCopier> able = copiers.stream().filter(SimCopier::canAct).toList();
        if (!able.isEmpty()) {
            pick(able).act();
        }
        return !able.isEmpty();
    }

    private void somethingRare() {
        switch (random.nextInt(12)) {
            case 8, 9, 10, 11 -> someCopier().ifPresent(SimCopier::reconnect);
            case 0 -> broker.kill();
            case 1, 2 -> restartBroker(false);
            case 3 -> clock.advanceMs(random.nextInt(60_000));
            case 4 -> clock.advanceMs(random.nextInt(3_000));
            case 5 -> someCopier().ifPresent(SimCopier::crash);
            case 6 -> someCopier().ifPresent(copier -> copier.paused = !copier.paused);
            default -> {
                if (storage.syncsCommits) {
                    restartBroker(true);
                } else {
                    checkOpenTransactions();
                }
            }
        }
    }

    void sometimes(int oneIn, Runnable action) {
        if (random.nextInt(oneIn) == 0) {
            action.run();
        }
    }

    private Optional<SimCopier> someCopier() {
        copiers.removeIf(copier -> copier.dead);
        return copiers.isEmpty() ? Optional.empty() : Optional.of(pick(copiers));
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private boolean syncSome() {
        storage.syncSome();
        network.settle();
        return true;
    }

    private void startCopier() {
        if (copiers.size() < TASKS + 1) {
            copiers.add(new SimCopier(
                    this,
                    random.nextInt(TASKS),
                    random.nextInt(3) == 0 ? TransactionVersion.V1 : TransactionVersion.V2));
        }
    }

    private void restartBroker(boolean powerCut) {
        if (broker.isAlive()) {
            requireReplayEqualsMemory();
        }
        broker.kill();
        trace(() -> powerCut ? "power cut" : "restart");
        clock.forgetTimers();
        network.clear();
        storage.reopen(powerCut);
        ledger.brokerDied();
        startBroker(powerCut && !storage.syncsCommits);
        copiers.forEach(SimCopier::reconnect);
    }

    private void startBroker(boolean lostLogEnds) {
        int appends = calm || random.nextBoolean() ? Integer.MAX_VALUE : 1 + random.nextInt(50);
        broker = new SimBroker(this, appends, lostLogEnds);
        broker.coordinator.load();
    }

    private void compact(SimPartition partition) {
        partition.log.sync(); // as compaction does it, which makes records visible
        partition.read(ledger::isRead);
        partition.compact();
    }

    private void checkOpenTransactions() {
        new OpenTransactionCheck(broker.coordinator, broker.coordinator.stats(), broker).run();
    }

    private void requireReplayEqualsMemory() {
        Map<String, TransactionMetadata> stored = storage.storedTransactions();
        List<TransactionDescription> inMemory =
                broker.coordinator.list(Access.BROKER).join();
        require(
                inMemory.size() == stored.size()
                        && inMemory.stream().allMatch(one -> follows(one, stored.get(one.transactionalId()))),
                () -> "the log has " + stored + ", the memory " + inMemory);
        require(
                !storage.syncsCommits || broker.coordinator.stats().count(TransactionStats.Outcome.REPAIRED) == 0,
                () -> "the check had to repair a transaction, although nothing was lost");
    }

    /** The memory may be ahead of the log only by the end of the markers, and by joins of reserved partitions. */
    private static boolean follows(TransactionDescription now, TransactionMetadata stored) {
        if (asStored(now).equals(TransactionDescription.of(now.transactionalId(), new TransactionalId(stored)))) {
            return true;
        }
        boolean isPrepared = stored.state().isPrepared();
        Set<TransactionPartition> known = new HashSet<>(stored.reserved().partitions());
        known.addAll(isPrepared ? Set.of() : stored.partitions());
        return !stored.reserved().partitions().isEmpty()
                && (!isPrepared || stored.version() == TransactionVersion.V2)
                && now.producer().equals(stored.epochs().ofNextTransaction())
                && (now.state() == TransactionState.ONGOING
                        ? known.containsAll(now.partitions())
                        : isPrepared && now.state() == stored.completed(0).state());
    }

    /** The log does not have the failures of markers. */
    private static TransactionDescription asStored(TransactionDescription one) {
        return new TransactionDescription(
                one.transactionalId(),
                one.state(),
                one.producer(),
                one.timeoutMs(),
                one.startMs(),
                one.partitions(),
                Optional.empty());
    }

    CompletableFuture<Long> newProducerId() {
        CompletableFuture<Long> id = CompletableFuture.completedFuture(++producerIds);
        return random.nextInt(4) == 0 ? network.later(() -> id) : id;
    }

    void failSometimes(int oneIn) {
        if (!calm && random.nextInt(oneIn) == 0) {
            throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "no room");
        }
    }

    /** Completes when the flush policy allows to answer. */
    CompletableFuture<Void> settled(BooleanSupplier isSettled) {
        return network.when(() -> !storage.syncsCommits || isSettled.getAsBoolean());
    }

    /** A request is at the broker. */
    <T> void serve(
            SimLink on,
            String what,
            Function<SimBroker, CompletableFuture<T>> request,
            BiConsumer<T, BrokerException> answer) {
        SimBroker by = broker;
        trace(() -> what);
        network.serve(on, by, () -> request.apply(by), answer, result -> trace(() -> what + ": " + result));
    }

    CompletableFuture<Integer> committedOffset(int task) {
        return storage.offsets().isStable()
                ? CompletableFuture.completedFuture(ledger.committedOffset(task))
                : CompletableFuture.failedFuture(
                        new BrokerException(ErrorCode.UNSTABLE_OFFSET_COMMIT, "a transaction may change the offset"));
    }

    private void check() {
        if (failure != null) {
            throw failure;
        }
        if (!broker.isAlive()) {
            restartBroker(false);
        }
        storage.partitions.forEach(partition -> partition.read(ledger::isRead));
    }

    /** Without fsyncs before answers, a power cut may tear transactions. But nothing may hang, and new ones are whole. */
    private void loseLogEnds() {
        copiers.forEach(SimCopier::crash);
        copiers.clear();
        restartBroker(true);
        ledger.beginAgain();
        storage.partitions.forEach(SimPartition::readAgain);
        for (int task = 0; task < TASKS; task++) {
            SimCopier next = new SimCopier(this, task, TransactionVersion.V2);
            next.mustCopy = true;
            copiers.add(next);
        }
    }

    /** Nothing fails any more, so that all has to end well. */
    private int calmDown() {
        calm = true;
        if (!storage.syncsCommits && random.nextInt(3) == 0) {
            loseLogEnds();
        } else {
            restartBroker(false);
        }
        copiers.forEach(copier -> copier.paused = false);
        for (int round = 0; !problem().isEmpty(); round++) {
            int rounds = round;
            require(rounds < CALM_ROUNDS, () -> "after all is calm: " + problem());
            goOnCalmly();
            if ((ledger.hasLostEnds() || storage.syncsCommits) && round % 40 == 0) {
                checkOpenTransactions();
            }
        }
        check();
        for (int pass = 0; pass < 3; pass++) {
            storage.partitions.forEach(this::compact);
        }
        clock.advanceMs(5_000); // the log gets what reservations have deferred
        restartBroker(false);
        check();
        storage.partitions.forEach(this::compact);
        require(problem().isEmpty(), this::problem);
        return ledger.requireWhole();
    }

    private void goOnCalmly() {
        while (network.someRequestArrives() || network.someAnswerArrives() || network.someWorkGoesOn()) {
            check();
        }
        copiers.stream()
                .filter(copier -> copier.canAct() && !copier.isBetweenTransactions())
                .forEach(SimCopier::act);
        storage.syncAll();
        network.settle();
        clock.advanceMs(300);
        check();
    }

    /** What is not as it should be in the end. */
    private String problem() {
        List<String> problems = new ArrayList<>();
        storage.partitions.stream()
                .filter(partition -> !partition.isStable())
                .forEach(partition -> problems.add(partition.id + " is open from " + partition.log.lastStableOffset()));
        broker.coordinator.list(Access.BROKER).join().stream()
                .filter(id ->
                        id.state() == TransactionState.ONGOING || id.state().isPrepared())
                .forEach(id -> problems.add(id.toString()));
        copiers.stream()
                .filter(copier -> !copier.isBetweenTransactions())
                .forEach(copier -> problems.add("copier " + copier.task + " has not ended"));
        return String.join("; ", problems);
    }
}
