package io.minikafka.quorum;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has Ratis connect again to a voter that does not answer, or that has another address. gRPC keeps a dead connection until TCP
 * gives up, and pauses for up to two minutes after failures. Ratis has no setting for gRPC's pings,
 * so a quiet connection is checked with {@link TrialVotes#probe}. The answers also tell which votes are missing, and whether this voter
 * was removed while it was down.
 *
 * <p>Threads: one of its own, because lookups wait.
 */
final class VoterConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterConnections.class);
    private static final long INTERVAL_MS = 500;

    /** How long a connection may be quiet before it is checked, if this voter follows a controller and does not need it. */
    static final long IDLE_MS = 4000;

    /** The same for a controller, which gets two answers a second, and for a voter that needs votes. */
    private static final long NEEDED_MS = 1000;

    /** One probe may be late because a process has paused. */
    private static final int MAX_FAILED_PROBES = 2;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final FollowerProgress followers;
    private final Runnable onRemoved;
    private final Map<RaftPeerId, Connection> connections = new HashMap<>();
    private final Map<Integer, String> missingVotes = new ConcurrentSkipListMap<>(); // written by the thread
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mini-kafka-voter-addresses").daemon().factory());

    private static final class Connection {
        long answeredNanos = System.nanoTime();
        int failedProbes; // in a row
        CompletableFuture<RequestVoteReplyProto> probe; // null unless one is under way
    }

    VoterConnections(RaftServer server, RaftServer.Division division, FollowerProgress followers, Runnable onRemoved) {
        this.server = server;
        this.division = division;
        this.followers = followers;
        this.onRemoved = onRemoved;
    }

    /** See {@code QuorumLog#missingVotes}. On any thread. */
    Map<Integer, String> missingVotes() {
        return Collections.unmodifiableMap(missingVotes);
    }

    void start() {
        thread.scheduleWithFixedDelay(this::check, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        followers.tick();
        Collection<RaftPeer> voters = division.getRaftConf().getAllPeers();
        connections.keySet().removeIf(id -> division.getRaftConf().getPeer(id) == null);
        if (division.getInfo().getLeaderId() != null) {
            missingVotes.clear();
        }
        for (RaftPeer voter : voters) {
            try {
                if (!voter.getId().equals(server.getId())
                        && (VoterAddresses.hasMoved(voter.getAddress()) || isDead(voter.getId()))) {
                    connections.remove(voter.getId());
                    reconnect(server, voter.getId());
                }
            } catch (RuntimeException e) { // the checks must go on
                LOG.warn("No new connection to voter {}: {}", voter.getId(), e.toString());
            }
        }
    }

    /** Takes the result of the last probe, and begins the next one if it is due. */
    private boolean isDead(RaftPeerId voter) {
        Connection connection = connections.computeIfAbsent(voter, id -> new Connection());
        if (connection.probe != null) {
            if (!connection.probe.isDone()) {
                return false;
            }
            evaluate(voter, connection.probe);
            if (!connection.probe.isCompletedExceptionally()) {
                connection.answeredNanos = System.nanoTime();
            } else {
                connection.failedProbes++;
            }
            connection.probe = null;
        }
        if (!isQuiet(voter, connection)) {
            connection.failedProbes = 0;
        } else if (connection.failedProbes < MAX_FAILED_PROBES) {
            connection.probe = TrialVotes.probe(division, voter);
        }
        return connection.failedProbes >= MAX_FAILED_PROBES;
    }

    private void evaluate(RaftPeerId voter, CompletableFuture<RequestVoteReplyProto> probe) {
        missingVotes.remove(Voters.brokerId(voter));
        if (division.getInfo().getLeaderId() != null || !division.getInfo().isAlive()) {
            return;
        }
        if (!probe.isCompletedExceptionally() && probe.resultNow().getShouldShutdown()) {
            onRemoved.run();
        } else if (division.getRaftConf().getPeer(server.getId()) != null) {
            whyNoVote(probe).ifPresent(reason -> missingVotes.put(Voters.brokerId(voter), reason));
        }
    }

    private Optional<String> whyNoVote(CompletableFuture<RequestVoteReplyProto> probe) {
        if (!probe.isCompletedExceptionally()) {
            TermIndex own = division.getRaftLog().getLastEntryTermIndex();
            return own == null
                            || TermIndex.valueOf(probe.resultNow().getLastEntry())
                                            .compareTo(own)
                                    > 0
                    ? Optional.of("has newer metadata, and must be elected itself")
                    : Optional.empty();
        }
        boolean isAsleep = probe.exceptionNow() instanceof StatusRuntimeException refusal
                && GrpcUtil.unwrapException(refusal) instanceof ServerNotReadyException;
        return Optional.of(
                isAsleep
                        ? "is being added or removed and does not vote yet (upgrade it if it runs an earlier release)"
                        : "is down, cannot be reached, or has no metadata log");
    }

    private boolean isQuiet(RaftPeerId voter, Connection connection) {
        boolean follows = division.getInfo().isFollower() && division.getInfo().getLeaderId() != null;
        long limitMs = follows ? IDLE_MS : NEEDED_MS;
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - connection.answeredNanos) >= limitMs
                && !followers.hasAnswered(voter, limitMs);
    }

    /** Ratis would give the calls on the old connection three seconds to end, unless the thread is interrupted. */
    static void reconnect(RaftServer server, RaftPeerId voter) {
        Thread.currentThread().interrupt();
        try {
            server.getServerRpc().handleException(voter, new IOException("the connection is of no use"), true);
        } finally {
            Thread.interrupted();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
