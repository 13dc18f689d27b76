package io.minikafka.quorum;

import java.io.IOException;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a voter vote that is being added or removed, as Raft requires. After a start, Ratis keeps such a voter out of all elections
 * until it hears a controller, whose election may need this very vote. Ratis still decides and stores each vote.
 *
 * <p>Threads: those of gRPC, one at a time for each call.
 */
record ChangingVoter(RatisStateMachine metadata) implements ServerInterceptor {
    private static final TermIndex AFTER_ALL = TermIndex.valueOf(Long.MAX_VALUE, Long.MAX_VALUE);

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            @SuppressWarnings("unchecked") // both are requests for a vote
            public void onMessage(Q request) {
                super.onMessage(request instanceof RequestVoteRequestProto vote ? (Q) prepare(vote) : request);
            }
        };
    }

    private RequestVoteRequestProto prepare(RequestVoteRequestProto vote) {
        try {
            RaftServer.Division division = metadata.division();
            RaftPeerId candidate = RaftPeerId.valueOf(vote.getServerRequest().getRequestorId());
            if (vote.getCandidateTerm() == TrialVotes.PROBE_TERM
                    || division.getRaftConf().getPeer(candidate) == null) {
                return vote;
            }
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                wake(division, candidate, vote);
            }
            return yieldsTo(division, vote)
                    ? vote.toBuilder()
                            .setCandidateLastEntry(AFTER_ALL.toProto())
                            .build()
                    : vote;
        } catch (IOException e) {
            throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
        }
    }

    /** A heartbeat in the voter's own term changes none of its files. Ratis ignores it if it contradicts a known controller. */
    private static void wake(RaftServer.Division division, RaftPeerId candidate, RequestVoteRequestProto vote)
            throws IOException {
        RaftPeerId sender = Objects.requireNonNullElse(division.getInfo().getLeaderId(), candidate);
        division.getRaftServer()
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(vote.getServerRequest().toBuilder().setRequestorId(sender.toByteString()))
                        .setLeaderTerm(division.getInfo().getCurrentTerm())
                        .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                        .build());
    }

    /**
     * Ratis does not elect a voter that leaves, so with the longer log of two it would prevent all elections. It need not insist on
     * that log: two voters decide an entry only when both have it.
     */
    private static boolean yieldsTo(RaftServer.Division division, RequestVoteRequestProto vote) {
        RaftConfiguration voters = division.getRaftConf();
        return voters.getPreviousPeers().size() == 2
                && voters.getCurrentPeers().stream()
                        .noneMatch(voter -> voter.getId().equals(division.getId()))
                && vote.getCandidateLastEntry().getIndex()
                        >= division.getRaftLog().getLastCommittedIndex();
    }
}
