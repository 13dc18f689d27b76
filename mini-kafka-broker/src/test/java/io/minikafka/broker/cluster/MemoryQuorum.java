package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The metadata log of one cluster whose brokers all run in this JVM. It keeps what was decided while brokers stop and start.
 * Entries are decided while a majority of the voters is there.
 *
 * <p>Threads: any. One thread of its own has the state and calls all listeners.
 */
public final class MemoryQuorum implements QuorumLog.Opener, AutoCloseable {
    private final Duration electionTimeout;
    private final ScheduledExecutorService thread;
    private final Map<Integer, Log> logs = new TreeMap<>(); // of the brokers that run
    private final Set<Integer> cutOff = new HashSet<>();
    private final List<Link> brokenLinks = new CopyOnWriteArrayList<>(); // written by the thread
    private final Set<Integer> withNewDisk = new HashSet<>();
    private final List<String> mistakes = new CopyOnWriteArrayList<>(); // of the brokers
    private final List<BiConsumer<MetadataImage, MetadataImage>> observers = new CopyOnWriteArrayList<>();
    private MetadataImage decided = MetadataImage.EMPTY;
    private volatile Map<Integer, InetSocketAddress> voters = Map.of(); // written by the thread
    private volatile List<Integer> following = List.of(); // written by the thread
    private volatile OptionalInt controller = OptionalInt.empty(); // written by the thread
    private volatile CompletableFuture<Void> votersMayChange = CompletableFuture.completedFuture(null);

    private volatile Duration appendDelay = Duration.ZERO;
    private volatile Predicate<MetadataEntry> failing = entry -> false;

    /** The connections that one voter opens to another. */
    public record Link(int from, int to) {}

    public MemoryQuorum() {
        this(Duration.ofMillis(300));
    }

    /** @param electionTimeout after which a new controller is elected, if no voter asks for it earlier */
    public MemoryQuorum(Duration electionTimeout) {
        this.electionTimeout = electionTimeout;
        thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread created = new Thread(task, "memory-quorum");
            created.setDaemon(true);
            return created;
        });
    }

    /** Ends the thread. To be called after the brokers have stopped. */
    @Override
    public void close() {
        thread.shutdownNow();
        if (!mistakes.isEmpty()) {
            throw new AssertionError(mistakes.toString());
        }
    }

    @Override
    public QuorumLog open(QuorumLog.Place place, QuorumLog.Listener listener) {
        return run(() -> {
            if (withNewDisk.remove(place.brokerId()) && voters.containsKey(place.brokerId())) {
                mistakes.add("broker " + place.brokerId() + " votes, and has forgotten its earlier votes");
            }
            return start(place.brokerId(), listener);
        });
    }

    @Override
    public QuorumLog found(
            QuorumLog.Place place, InetSocketAddress address, MetadataImage first, QuorumLog.Listener listener) {
        return run(() -> {
            if (!logs.isEmpty()) {
                throw new AssertionError("broker " + place.brokerId() + " founds a second cluster beside " + logs);
            }
            decided = first;
            voters = Map.of(place.brokerId(), address);
            return start(place.brokerId(), listener);
        });
    }

    @Override
    public MetadataImage read(Path folder) {
        return image();
    }

    /** The id of the broker that is the controller. */
    public OptionalInt controller() {
        return controller;
    }

    /** The ids of the brokers that elect the controller. */
    public Set<Integer> voters() {
        return voters.keySet();
    }

    /** From now on, changes of the voters take until the returned future is completed. */
    public CompletableFuture<Void> delayVoters() {
        votersMayChange = new CompletableFuture<>();
        return votersMayChange;
    }

    /** What the cluster has decided. */
    public MetadataImage image() {
        return run(() -> decided);
    }

    /** Shows an observer the metadata before and after each entry, on the quorum's thread. */
    public void onDecision(BiConsumer<MetadataImage, MetadataImage> observer) {
        observers.add(observer);
    }

    /** Whether a running broker gets what has been decided: as a voter, or from a controller. */
    public boolean reaches(int broker) {
        return run(() -> decided.brokers().containsKey(broker) && (isConnected(broker) || hasMajority()));
    }

    /** From now on, the broker hears nothing of the other voters. Its own port still works. */
    public void cutOff(int broker) {
        run(() -> cutOff.add(broker));
        run(this::changed);
    }

    /** The broker reaches the other voters again, and gets what they have decided meanwhile. */
    public void reconnect(int broker) {
        run(() -> cutOff.remove(broker));
        run(this::changed);
    }

    /** These links carry neither entries nor requests for votes for as long as {@code meanwhile} runs. */
    public void breakLinks(List<Link> links, Runnable meanwhile) {
        run(() -> brokenLinks.addAll(links));
        run(this::changed);
        meanwhile.run();
        links.forEach(link -> run(() -> brokenLinks.remove(link)));
        run(this::changed);
    }

    /** The folder of the broker is empty at its next start. */
    public void loseDisk(int broker) {
        run(() -> withNewDisk.add(broker));
    }

    /** The log of a broker ends as with {@code kill -9}: it says nothing, and its listener hears nothing. */
    public void kill(int broker) {
        run(() -> logs.remove(broker));
        run(this::changed);
    }

    /** Kills the log of the controller. Returns the id of its broker. */
    public int killController() {
        int killed = controller.orElseThrow();
        kill(killed);
        return killed;
    }

    private <T> T run(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, thread).join();
    }

    private Log start(int id, QuorumLog.Listener listener) {
        Log log = new Log(id, listener);
        logs.put(id, log);
        log.catchUp();
        changed();
        return log;
    }

    private boolean isConnected(int id) {
        return logs.containsKey(id) && voters.containsKey(id) && !cutOff.contains(id);
    }

    private List<Integer> connected() {
        return voters.keySet().stream().filter(this::isConnected).sorted().toList();
    }

    private boolean hasMajority() {
        return connected().stream().anyMatch(this::reachesMajority);
    }

    private boolean reachesMajority(int from) {
        return connected().stream()
                        .filter(to -> !brokenLinks.contains(new Link(from, to)))
                        .count()
                > voters.size() / 2;
    }

    private void catchUpAll() {
        following = connected().stream().filter(id -> !missesController(id)).toList();
        following.forEach(id -> logs.get(id).catchUp());
    }

    private boolean missesController(int id) {
        return brokenLinks.contains(new Link(controller.orElse(id), id));
    }

    /** Brings voters up to date, and has a controller elected if there is none any more. */
    private Void changed() {
        catchUpAll();
        boolean controls =
                controller.isPresent() && isConnected(controller.getAsInt()) && reachesMajority(controller.getAsInt());
        if (!controls) {
            Log deposed = controller.isPresent() ? logs.get(controller.getAsInt()) : null;
            controller = OptionalInt.empty();
            if (deposed != null) {
                later(deposed.listener::controlsNoLonger); // it notices this as late as the others
            }
            if (voters.size() == 1) {
                elect(List.of());
            } else {
                later(() -> elect(List.of()));
            }
        }
        return null;
    }

    /** These entries are not decided from now on, as if the controller had lost its majority. */
    public void failAppends(Predicate<MetadataEntry> which) {
        failing = which;
    }

    /** From now on, it takes so long to decide an entry. */
    public void delayAppends(Duration delay) {
        appendDelay = delay;
    }

    private void later(Runnable task) {
        thread.schedule(task, electionTimeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Makes the first of the connected voters the controller, those in {@code unwanted} last. */
    private void elect(List<Integer> unwanted) {
        if (controller.isEmpty() && hasMajority()) {
            List<Integer> able =
                    connected().stream().filter(this::reachesMajority).toList();
            int elected = able.stream()
                    .filter(id -> !unwanted.contains(id))
                    .findFirst()
                    .orElse(able.get(0));
            controller = OptionalInt.of(elected);
            catchUpAll();
            logs.get(elected).listener.controls();
        }
    }

    private static BrokerException unavailable() {
        return new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "this broker is not the controller");
    }

    private final class Log implements QuorumLog {
        private final int id;
        private final Listener listener;
        private long applied = -1;

        private Log(int id, Listener listener) {
            this.id = id;
            this.listener = listener;
        }

        private void catchUp() {
            if (isConnected(id) && !missesController(id) && applied < decided.version()) {
                applied = decided.version();
                listener.applied(decided);
            }
        }

        private boolean controls() {
            return logs.get(id) == this && controller.equals(OptionalInt.of(id));
        }

        private <T> CompletableFuture<T> asController(Supplier<T> task) {
            return CompletableFuture.supplyAsync(
                    () -> {
                        if (!controls()) {
                            throw unavailable();
                        }
                        return task.get();
                    },
                    thread);
        }

        @Override
        public Set<Integer> laggingVoters() {
            return voters.keySet().stream()
                    .filter(voter -> !following.contains(voter))
                    .collect(Collectors.toSet());
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public CompletableFuture<Boolean> append(MetadataEntry entry) {
            if (failing.test(entry)) {
                return CompletableFuture.failedFuture(
                        new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "no majority"));
            }
            if (appendDelay.isZero()) {
                return decide(entry);
            }
            CompletableFuture<MetadataEntry> due = new CompletableFuture<>();
            thread.schedule(() -> due.complete(entry), appendDelay.toMillis(), TimeUnit.MILLISECONDS);
            return due.thenCompose(this::decide);
        }

        private CompletableFuture<Boolean> decide(MetadataEntry entry) {
            return asController(() -> {
                boolean applies = entry.base() == decided.version();
                MetadataImage before = decided;
                decided = entry.applyTo(decided);
                observers.forEach(observer -> observer.accept(before, decided));
                catchUpAll();
                return applies;
            });
        }

        @Override
        public OptionalInt controller() {
            return cutOff.contains(id) || missesController(id) ? OptionalInt.empty() : controller;
        }

        @Override
        public Map<Integer, InetSocketAddress> voters() {
            return voters;
        }

        @Override
        public CompletableFuture<Void> setVoters(Map<Integer, InetSocketAddress> next) {
            return votersMayChange.thenCompose(now -> asController(() -> {
                Set<Integer> changed = new HashSet<>(next.keySet());
                changed.addAll(voters.keySet());
                changed.removeIf(voter -> next.containsKey(voter) && voters.containsKey(voter));
                if (changed.size() > 1) {
                    throw new AssertionError("more than one voter changes: " + voters + " to " + next);
                }
                if (changed.stream().anyMatch(voter -> next.containsKey(voter) && !logs.containsKey(voter))) {
                    throw new BrokerException( // Ratis adds a voter only after it has caught up
                            ErrorCode.COORDINATOR_NOT_AVAILABLE, "the new voter " + changed + " has no log");
                }
                Set<Integer> removed = new HashSet<>(voters.keySet());
                removed.removeAll(next.keySet());
                voters = Map.copyOf(next);
                removed.stream()
                        .filter(logs::containsKey)
                        .forEach(voter -> logs.get(voter).listener.removed());
                return changed();
            }));
        }

        @Override
        public void requestElection() {
            thread.execute(() -> {
                if (isConnected(id)) {
                    elect(connected().stream().filter(other -> other != id).toList());
                }
            });
        }

        @Override
        public CompletableFuture<Void> resign() {
            return asController(() -> {
                controller = OptionalInt.empty();
                listener.controlsNoLonger();
                elect(List.of(id));
                return null;
            });
        }

        @Override
        public InetSocketAddress relayTarget() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }

        @Override
        public void close() {
            run(() -> logs.remove(id, this));
            run(MemoryQuorum.this::changed);
        }

        @Override
        public String toString() {
            return "log of broker " + id;
        }
    }
}
