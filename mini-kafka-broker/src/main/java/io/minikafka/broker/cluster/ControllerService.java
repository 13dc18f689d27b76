package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.QuorumState;
import io.minikafka.common.error.BrokerException;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this broker does as the controller, beside deciding: it watches the connections of the brokers, chooses the voters, and
 * knows what the brokers have applied. There is one for each time that the broker becomes the controller.
 *
 * <p>Threads: {@code thread} owns the state. The methods may be called from any thread.
 */
final class ControllerService {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerService.class);

    /** Active brokers contact a new controller within this time. */
    private static final long FIRST_CONTACT_MS = 200;

    private final int brokerId;
    private final QuorumLog log;
    private final Supplier<MetadataImage> image;
    private final EventExecutor thread;
    private final PortProbe probe;
    private final ControllerLoop loop;
    private final AppliedVersions applied;
    private final NextHeartbeats nextHeartbeats;
    private final long patienceMs;
    private final Map<Integer, Channel> connections = new HashMap<>(); // on which brokers send heartbeats
    private final Map<Integer, Future<?>> probes = new HashMap<>(); // of brokers whose next heartbeat comes late
    private final Set<Integer> withLog = new HashSet<>();
    private final Set<Integer> withoutLog = new HashSet<>();
    private final RegisteredStarts starts = new RegisteredStarts();
    private boolean changesVoters;

    /**
     * @param image what the log has applied on this broker
     * @param patience how long a broker may be silent before this one tries to reach it
     */
    ControllerService(
            int brokerId,
            QuorumLog log,
            Supplier<MetadataImage> image,
            ControllerLoop loop,
            PortProbe probe,
            Duration patience,
            EventExecutor thread) {
        this.brokerId = brokerId;
        this.log = log;
        this.image = image;
        this.thread = thread;
        this.probe = probe;
        this.patienceMs = patience.toMillis();
        this.loop = loop;
        this.applied = new AppliedVersions(image, thread);
        this.nextHeartbeats = new NextHeartbeats(image, thread);
    }

    void start() {
        LOG.info("Broker {} is the controller", brokerId);
        loop.start();
        thread.schedule(this::probeSilent, FIRST_CONTACT_MS, TimeUnit.MILLISECONDS);
    }

    void end() {
        loop.end();
        thread.execute(() -> probes.values().forEach(next -> next.cancel(false)));
    }

    CompletableFuture<ControllerLoop.Decided> ask(ControllerRequest request) {
        return loop.ask(request);
    }

    CompletableFuture<ControllerLoop.Decided> register(String startId, ControllerRequest.RegisterBroker request) {
        return starts.once(request.id(), startId, () -> loop.ask(request));
    }

    /** Completes when all active brokers know the decision, or nearly all. */
    CompletableFuture<ControllerLoop.Decided> askAndSpread(ControllerRequest request) {
        return spread(loop.ask(request));
    }

    /** The same for a decision that depends on which brokers run; see {@link NextHeartbeats}. */
    CompletableFuture<ControllerLoop.Decided> askAfterHeartbeats(ControllerRequest request) {
        return CompletableFuture.completedFuture(nextHeartbeats)
                .thenComposeAsync(NextHeartbeats::await, thread)
                .thenCompose(heard -> askAndSpread(request));
    }

    /** Has the requests decided together. */
    List<CompletableFuture<ControllerLoop.Decided>> askAll(List<? extends ControllerRequest> requests) {
        return loop.askAll(requests);
    }

    /** The same, and each answer waits as that of {@link #askAndSpread}. */
    List<CompletableFuture<ControllerLoop.Decided>> askAllAndSpread(List<? extends ControllerRequest> requests) {
        return loop.askAll(requests).stream().map(this::spread).toList();
    }

    private CompletableFuture<ControllerLoop.Decided> spread(CompletableFuture<ControllerLoop.Decided> answer) {
        return answer.thenComposeAsync(
                decided -> applied.everywhere(decided.version()).thenApply(done -> decided), thread);
    }

    /**
     * Returns the answer to a heartbeat.
     *
     * @param connection on which the heartbeat has come
     */
    CompletableFuture<BrokerHeartbeat.Result> heartbeat(
            ControllerRequest.Heartbeat heartbeat, boolean canVote, Channel connection) {
        CompletableFuture<ControllerLoop.Decided> decided =
                heartbeat.stopping() ? askAndSpread(heartbeat) : loop.ask(heartbeat);
        return decided.thenApplyAsync(
                accepted -> {
                    applied.told(heartbeat.id(), heartbeat.version(), loop.nowMs());
                    nextHeartbeats.heard(heartbeat.id());
                    (canVote ? withLog : withoutLog).add(heartbeat.id());
                    (canVote ? withoutLog : withLog).remove(heartbeat.id());
                    watch(heartbeat.id(), heartbeat.epoch(), connection);
                    expectNext(heartbeat.id(), heartbeat.epoch());
                    changeVoters();
                    return new BrokerHeartbeat.Result(
                            heartbeat.stopping(),
                            shouldVote(heartbeat.id(), canVote),
                            loop.damage().toSend(),
                            loop.offline(image.get()).toSend(),
                            List.copyOf(log.laggingVoters()));
                },
                thread);
    }

    CompletableFuture<QuorumState> quorum() {
        return CompletableFuture.supplyAsync(
                () -> {
                    MetadataImage now = image.get();
                    Set<Integer> voters = log.voters().keySet();
                    long end = now.version() + 1;
                    QuorumState.Replica own = new QuorumState.Replica(brokerId, end, loop.nowMs(), loop.nowMs());
                    return new QuorumState(
                            brokerId,
                            log.term(),
                            end,
                            voters.stream()
                                    .map(id -> id == brokerId ? own : applied.position(id))
                                    .toList(),
                            now.brokers().keySet().stream()
                                    .filter(id -> !voters.contains(id))
                                    .map(applied::position)
                                    .toList(),
                            List.copyOf(log.laggingVoters()));
                },
                thread);
    }

    /** A voter without a log has lost its disk, and what it has promised. It gets a new log when it is no voter any more. */
    private boolean shouldVote(int id, boolean hasLog) {
        Set<Integer> voters = log.voters().keySet();
        return (hasLog || !voters.contains(id))
                && Voters.wanted(image.get(), voters).contains(id);
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    private void watch(int id, long epoch, Channel connection) {
        if (connections.put(id, connection) != connection) {
            connection
                    .closeFuture()
                    .addListener(closed -> thread.execute(() -> {
                        if (connections.remove(id, connection)) {
                            probe(id, epoch);
                        }
                    }));
        }
    }

    /** If a firewall rejects what a broker sends, only that broker hears of it, and the connection seems to be open. */
    private void expectNext(int id, long epoch) {
        Future<?> before = probes.put(
                id, thread.schedule(() -> probe(id, epoch, probe::isRefusedNow), patienceMs, TimeUnit.MILLISECONDS));
        if (before != null) {
            before.cancel(false);
        }
    }

    private void probe(int id, long epoch) {
        probe(id, epoch, probe::isRefused);
    }

    /** Fences the broker if its process has ended, or cannot be reached. */
    private void probe(int id, long epoch, Function<InetSocketAddress, CompletableFuture<Boolean>> isRefused) {
        BrokerImage broker = image.get().brokers().get(id);
        if (broker != null && broker.epoch() == epoch && broker.state() != BrokerImage.State.FENCED) {
            isRefused.apply(broker.address()).thenAccept(refused -> {
                if (refused) {
                    ended(broker);
                }
            });
        }
    }

    /** Fences a broker whose port refuses connections. */
    void ended(BrokerImage broker) {
        LOG.info("Broker {} has ended, or a firewall refuses connections to it", broker.id());
        loop.ask(new ControllerRequest.BrokerGone(broker.id(), broker.epoch()));
    }

    private void probeSilent() {
        image.get().brokers().values().stream()
                .filter(broker -> !connections.containsKey(broker.id()))
                .forEach(broker -> probe(broker.id(), broker.epoch()));
    }

    private void changeVoters() {
        if (changesVoters) {
            return;
        }
        Map<Integer, InetSocketAddress> current = new TreeMap<>(log.voters());
        Set<Integer> ready = new HashSet<>(withLog);
        ready.removeIf(id -> !image.get().isActive(id));
        Map<Integer, InetSocketAddress> next = Voters.next(image.get(), current, ready, withoutLog);
        if (next.equals(current)) {
            return;
        }
        changesVoters = true;
        CompletableFuture<Void> change = next.containsKey(brokerId) ? log.setVoters(next) : log.resign();
        change.whenCompleteAsync(
                (changed, failure) -> {
                    changesVoters = false;
                    if (failure == null) {
                        LOG.info("Voters are {}, were {}", next.keySet(), current.keySet());
                        withLog.removeIf(id -> current.containsKey(id) && !next.containsKey(id)); // it deletes its log
                        changeVoters();
                    } else {
                        LOG.warn(
                                "Voters stay {}: {}",
                                current.keySet(),
                                BrokerException.of(failure).getMessage());
                    }
                },
                thread);
    }
}
