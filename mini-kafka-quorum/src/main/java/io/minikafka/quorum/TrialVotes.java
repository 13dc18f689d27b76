package io.minikafka.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/**
 * Asks other voters whether they would vote for this one. Such a vote (Raft's PreVote) changes nothing at the other voter. It
 * tells how far its log goes. It also opens the connection and loads the code that an election needs: the first one would
 * otherwise take a second on a busy machine.
 *
 * <p>Threads: any. Each request waits on a thread of its own.
 */
final class TrialVotes {
    /** No candidate has this term. */
    static final long PROBE_TERM = 0;

    private static final int MAX_ATTEMPTS = 10;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("mini-kafka-trial-vote-", 1).daemon().factory());

    private TrialVotes() {}

    /**
     * Completes with true when a majority would vote for this voter, because none of them has entries that this one lacks, or
     * takes part in a newer election. Completes with false when that is impossible.
     *
     * @param ended is not asked. If it is another voter, those that still hear a controller do not vote
     */
    static CompletableFuture<Boolean> canWin(RaftServer server, RaftServer.Division division, RaftPeerId ended) {
        long term = division.getInfo().getCurrentTerm();
        TermIndex last = Optional.ofNullable(division.getRaftLog().getLastEntryTermIndex())
                .orElse(TermIndex.INITIAL_VALUE);
        Collection<RaftPeer> voters = division.getRaftConf().getCurrentPeers();
        long callId = ended.equals(server.getId()) ? 0 : LiveControllerCheck.REPLACES_CONTROLLER;
        AtomicInteger votes = new AtomicInteger(1); // its own
        CompletableFuture<Boolean> wins = new CompletableFuture<>();
        CompletableFuture<?>[] answers = voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(server.getId()) && !id.equals(ended))
                .map(other -> CompletableFuture.supplyAsync(
                                () -> askPatiently(() -> ask(server, division, other, term, last, callId)), THREADS)
                        .thenAccept(answer -> {
                            boolean agrees = answer.getTerm() <= term
                                    && TermIndex.valueOf(answer.getLastEntry()).compareTo(last) <= 0;
                            if (agrees && votes.incrementAndGet() > voters.size() / 2) {
                                wins.complete(true);
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(answers).whenComplete((all, failure) -> wins.complete(false));
        return wins;
    }

    /**
     * Fails unless the other voter answers in time. The request names an empty log, so it is refused: a vote that is
     * granted would put off the other's own election.
     */
    static CompletableFuture<RequestVoteReplyProto> probe(RaftServer.Division division, RaftPeerId other) {
        return CompletableFuture.supplyAsync(
                () -> ask(division.getRaftServer(), division, other, PROBE_TERM, TermIndex.INITIAL_VALUE, 0), THREADS);
    }

    /**
     * Completes with whether a controller says that the decided voters do not include this one, and that it does not add it.
     *
     * @param term a controller of an earlier one has been replaced, and does not know
     */
    static CompletableFuture<Boolean> isRemoved(RaftServer.Division division, long term) {
        return division.getRaftConf().getAllPeers().stream()
                .map(RaftPeer::getId)
                .filter(other -> !other.equals(division.getId()))
                .map(other -> probe(division, other)
                        .handle((answer, failure) ->
                                failure == null && answer.getShouldShutdown() && answer.getTerm() >= term))
                .reduce(CompletableFuture.completedFuture(false), (a, b) -> a.thenCombine(b, Boolean::logicalOr));
    }

    /** The other voter may notice a moment later that the controller has ended. */
    private static RequestVoteReplyProto askPatiently(Supplier<RequestVoteReplyProto> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get();
            } catch (StatusRuntimeException e) {
                if (attempt == MAX_ATTEMPTS || e.getStatus().getCode() != LiveControllerCheck.REFUSED.getCode()) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private static RequestVoteReplyProto ask(
            RaftServer server, RaftServer.Division division, RaftPeerId other, long term, TermIndex last, long callId) {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(server.getId().toByteString())
                        .setReplyId(other.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(division.getMemberId().getGroupId().toByteString()))
                        .setCallId(callId))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto())
                .setPreVote(true)
                .build();
        try {
            return server.getServerRpc().requestVote(request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                // gRPC would pause for up to two minutes before it connects again, even if this voter needs the other's
                // vote then.
                VoterConnections.reconnect(server, other);
            }
            throw e;
        }
    }
}
