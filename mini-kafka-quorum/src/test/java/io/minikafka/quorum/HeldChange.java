package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.FileUtils;

/**
 * A cluster whose change of the voters stops at one entry: the followers write it, but never acknowledge it. Its voters have the
 * numbers from 1 on, and it treats their logs as a broker does.
 */
final class HeldChange implements AutoCloseable {
    private static final String RECEIVED = "RaftServerImpl.appendEntries";
    private static final String WRITING = RECEIVED + ".logComplete";
    private static final String ASKED = "RaftServerImpl.requestVote";
    private static final Duration LIMIT = Voter.LIMIT.multipliedBy(3);

    private static final CompletableFuture<Void> NO_ATTEMPT =
            CompletableFuture.failedFuture(new IllegalStateException("not asked yet"));

    /** The hooks of Ratis are global, and know only the id of a voter. So each cluster has ten ids of its own. */
    private static final AtomicInteger FIRST_IDS = new AtomicInteger(1000);

    private static final Map<Integer, HeldChange> HOLDING = new ConcurrentHashMap<>();

    private interface Hook {
        void run(HeldChange held, int id, Object[] details);
    }

    /** The two entries of a change. */
    enum Entry {
        /** Names the voters before and after the change. */
        JOINT,
        FINAL
    }

    /** @param gone a voter that has ended for good before the change, or none */
    record Change(List<Integer> before, List<Integer> after, List<Integer> gone) {
        List<Integer> living() {
            return (before.size() > after.size() ? before : after)
                    .stream().filter(voter -> !gone.contains(voter)).toList();
        }

        List<Integer> recipients(Entry entry) {
            return living().stream()
                    .filter(voter -> entry == Entry.JOINT || after.contains(voter))
                    .toList();
        }
    }

    private final int firstId = FIRST_IDS.addAndGet(10);
    private final RelayedMachines machines;
    private final Change change;
    private final Entry entry;
    private final Map<Integer, Voter> running = new TreeMap<>();
    private final Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
    private final Set<Integer> withoutLog = new TreeSet<>();
    private final Set<Integer> silent = ConcurrentHashMap.newKeySet(); // the ids of those that have got the entry
    private CompletableFuture<Void> attempt = NO_ATTEMPT; // to change the voters; belongs to whoever polls
    private volatile long index = -1; // of the entry; written by the hook

    HeldChange(Path folder, Change change, Entry entry) {
        this.machines = new RelayedMachines(folder);
        this.change = change;
        this.entry = entry;
    }

    static void installHooks() {
        hook(RECEIVED, (held, self, details) -> {
            held.refuseIfSilent(self);
            ((AppendEntriesRequestProto) details[1])
                    .getEntriesList().stream().filter(held::isHeld).findFirst().ifPresent(found -> {
                        held.index = found.getIndex();
                        held.silent.add(self);
                    });
        });
        hook(WRITING, (held, self, details) -> held.awaitRelease(self));
        hook(ASKED, (held, self, details) -> held.refuseIfSilent(self));
    }

    private static void hook(String point, Hook code) {
        CodeInjectionForTesting.put(point, (self, other, details) -> {
            int id = Integer.parseInt(self.toString());
            HeldChange held = HOLDING.get(id);
            if (held != null) {
                code.run(held, id, details);
            }
            return true;
        });
    }

    static void removeHooks() {
        List.of(RECEIVED, WRITING, ASKED).forEach(CodeInjectionForTesting::remove);
    }

    private boolean isHeld(LogEntryProto candidate) {
        return candidate.getConfigurationEntry().getPeersCount() == change.after.size()
                && (candidate.getConfigurationEntry().getOldPeersCount() > 0) == (entry == Entry.JOINT);
    }

    private void refuseIfSilent(int id) {
        if (silent.contains(id)) {
            throw new IllegalStateException("the test holds this voter");
        }
    }

    /** Does not throw, because Ratis starts no election while an append has not ended. */
    private void awaitRelease(int id) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInSameThread().until(() -> !silent.contains(id));
    }

    /** Returns when all that get the entry have written it. */
    void begin() throws IOException {
        Voter founder = new Voter(firstId + 1);
        founder.log = machines.found(firstId + 1, MetadataImage.EMPTY, founder);
        running.put(1, founder);
        for (int count = 2; count <= change.before.size(); count++) {
            start(List.of(count));
            setVoters(change.before.subList(0, count));
        }
        decide("before");
        start(change.living());
        kill(change.gone);
        change.living().forEach(voter -> HOLDING.put(firstId + voter, this));
        if (change.recipients(entry).size() == 1) {
            controller().orElseThrow().log.setVoters(addresses(change.after)).join(); // it decides that alone
            return;
        }
        runUntil(() -> index >= 0 || hasSet(change.after, controller()));
        for (int voter : change.recipients(entry)) {
            await().atMost(LIMIT)
                    .ignoreException(UncheckedIOException.class) // Ratis renames files
                    .until(() -> new StoredEntries(machines.folder(firstId + voter)).has(index));
        }
        assertThat(attempt.state()).as("the held change").isNotEqualTo(Future.State.SUCCESS);
    }

    /** Kills all voters, of which only these had written the entry. */
    void killAll(Collection<Integer> writers) throws IOException {
        kill(change.living());
        release();
        for (int voter : change.recipients(entry)) {
            if (!writers.contains(voter)) {
                new StoredEntries(machines.folder(firstId + voter)).endBefore(index);
            }
        }
    }

    void release() {
        silent.clear();
        HOLDING.values().removeIf(this::equals);
    }

    void start(Collection<Integer> voters) throws IOException {
        for (int voter : voters) {
            if (!running.containsKey(voter) && !withoutLog.contains(voter)) {
                Voter started = new Voter(firstId + voter);
                started.log = machines.open(firstId + voter, started);
                running.put(voter, started);
            }
        }
    }

    void kill(Collection<Integer> voters) {
        List<Integer> killed = voters.stream().filter(running::containsKey).toList();
        for (int voter : killed) {
            addresses(List.of(voter));
            machines.kill(firstId + voter);
        }
        for (int voter : killed) {
            silent.remove(firstId + voter);
            machines.awaitEnd(firstId + voter);
            running.remove(voter).madeNoMistake();
        }
    }

    Voter voter(int number) {
        return running.get(number);
    }

    int id(int number) {
        return firstId + number;
    }

    /** Waits for the condition, and does meanwhile what brokers do with logs that have ended. */
    void runUntil(Callable<Boolean> condition) {
        runFor(Duration.ZERO, condition);
    }

    void runFor(Duration time, Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .during(time)
                .ignoreException(ExecutionException.class)
                .until(() -> {
                    for (int voter : List.copyOf(running.keySet())) {
                        Voter ended = running.get(voter);
                        if (ended.isRemoved()) {
                            kill(List.of(voter));
                            FileUtils.deleteFully(machines.folder(firstId + voter));
                            withoutLog.add(voter);
                        } else if (ended.isInterrupted()) {
                            kill(List.of(voter));
                            start(List.of(voter));
                        }
                    }
                    return condition.call();
                });
    }

    /** Checks that the voters elect a controller, have forgotten nothing, and can complete the change. */
    void finish() throws IOException {
        start(change.living());
        runUntil(() -> controller().isPresent());
        assertThat(controller().orElseThrow().image().brokers().get(9).host()).isEqualTo("before");

        setVoters(change.after);
        decide("after");
        runUntil(() -> change.living().stream()
                .allMatch(voter -> change.after.contains(voter)
                        ? running.get(voter).image().version() >= 2
                        : withoutLog.contains(voter)));
        if (change.before.size() > change.after.size()) {
            setVoters(change.before); // the removed voter can be added again
        }
    }

    private void setVoters(List<Integer> voters) {
        attempt = NO_ATTEMPT;
        runUntil(() -> {
            if (attempt.state() != Future.State.FAILED) {
                return attempt.isDone();
            }
            Optional<Voter> controller = controller();
            if (controller.isEmpty()) {
                return false;
            }
            if (withoutLog.removeAll(voters)) { // the controller asks for a new log
                start(change.living());
            }
            if (voters.stream().map(running::get).noneMatch(controller.get()::equals)) {
                controller.get().log.resign().get();
                return false;
            }
            return hasSet(voters, controller);
        });
        attempt = NO_ATTEMPT;
    }

    /** Asks again after a failure. It does not wait, because the log of a new voter may have to be opened again meanwhile. */
    private boolean hasSet(List<Integer> voters, Optional<Voter> controller) {
        if (attempt.isCompletedExceptionally()) {
            controller.ifPresent(asked -> attempt = asked.log.setVoters(addresses(voters)));
        }
        return attempt.state() == Future.State.SUCCESS;
    }

    private void decide(String host) {
        runUntil(() -> {
            Optional<Voter> controller = controller();
            return controller.isPresent() && controller.get().append(host).get();
        });
    }

    private Map<Integer, InetSocketAddress> addresses(List<Integer> voters) {
        Map<Integer, InetSocketAddress> found = new TreeMap<>();
        voters.forEach(voter -> found.put(id(voter), addresses.computeIfAbsent(id(voter), machines::address)));
        return found;
    }

    private Optional<Voter> controller() {
        return running.values().stream().filter(Voter::isController).findFirst();
    }

    @Override
    public void close() {
        release();
        try {
            kill(List.copyOf(running.keySet()));
        } finally {
            machines.close();
        }
    }
}
