package io.minikafka.quorum;

import io.minikafka.broker.metadata.EntryJson;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metadata log on one voter. It gives all requests to the server in this process, and never uses a client of Ratis. */
final class RatisLog implements QuorumLog {
    private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);

    static final long RESIGN_TIMEOUT_MS = 2000;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftGroupId group;
    private final RatisStateMachine metadata;
    private final VoterConnections connections;
    private final FollowerProgress followers;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    /** For a server that has started. */
    RatisLog(
            RaftServer server,
            RaftServer.Division division,
            RatisStateMachine metadata,
            VoterConnections connections,
            FollowerProgress followers) {
        this.server = server;
        this.division = division;
        this.group = division.getMemberId().getGroupId();
        this.metadata = metadata;
        this.connections = connections;
        this.followers = followers;
    }

    /** A request to Ratis: it may fail at once, or answer with a failure. */
    @FunctionalInterface
    private interface Request {
        CompletableFuture<RaftClientReply> send() throws IOException;
    }

    private static CompletableFuture<RaftClientReply> ask(Request request) {
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = request.send();
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        return reply.handle((answer, failure) -> {
            Throwable cause = failure != null ? failure : answer.getException();
            if (cause != null) {
                throw new BrokerException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE, "metadata log: " + cause.getMessage(), cause);
            }
            return answer;
        });
    }

    @Override
    public CompletableFuture<Boolean> append(MetadataEntry entry) {
        ByteString json = ByteString.copyFromUtf8(Json.text(out -> EntryJson.write(out, entry)));
        if (json.size() > RatisSettings.MAX_ENTRY_BYTES) { // Ratis would also give up the leadership
            return CompletableFuture.failedFuture(new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a change of the metadata has " + json.size() + " bytes; allowed: "
                            + RatisSettings.MAX_ENTRY_BYTES));
        }
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(json))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        return ask(() -> server.submitClientRequestAsync(request))
                .thenApply(answer -> answer.getMessage().getContent().equals(RatisStateMachine.APPLIED.getContent()));
    }

    @Override
    public OptionalInt controller() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        return leader == null ? OptionalInt.empty() : OptionalInt.of(Voters.brokerId(leader));
    }

    @Override
    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Override
    public Map<Integer, InetSocketAddress> voters() {
        Map<Integer, InetSocketAddress> voters = new TreeMap<>();
        for (RaftPeer peer : needed()) {
            String target = peer.getAddress();
            voters.put(Voters.brokerId(peer.getId()), metadata.address(target).orElseGet(() -> Voters.addedAt(target)));
        }
        return voters;
    }

    @Override
    public Set<Integer> laggingVoters() {
        return followers.lagging();
    }

    @Override
    public Map<Integer, String> missingVotes() {
        return connections.missingVotes();
    }

    /** The voters before a change are needed until it is complete. If the controller dies earlier, it may be unknown to all others. */
    private Collection<RaftPeer> needed() {
        RaftConfiguration newest = division.getRaftConf();
        if (!newest.getPreviousPeers().isEmpty()) {
            return newest.getPreviousPeers();
        }
        boolean isDecided = newest.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
        Collection<RaftPeer> decided = metadata.voters();
        return isDecided || decided.isEmpty() ? newest.getCurrentPeers() : decided;
    }

    @Override
    public CompletableFuture<Void> setVoters(Map<Integer, InetSocketAddress> voters) {
        List<RaftPeer> peers = voters.entrySet().stream()
                .map(voter -> Voters.of(group, voter.getKey(), voter.getValue()))
                .toList();
        SetConfigurationRequest request =
                new SetConfigurationRequest(client, server.getId(), group, calls.incrementAndGet(), peers);
        return ask(() -> server.setConfigurationAsync(request)).thenAccept(answer -> {});
    }

    /**
     * Plays the part of the controller that hands over to this voter: Raft's TimeoutNow. If this voter lacks entries, the others
     * would refuse, and only Raft's timeout would bring the next election. So it leaves the election to them.
     */
    @Override
    public void requestElection() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (leader == null || leader.equals(server.getId())) {
            return; // an election is under way, or is not needed
        }
        canReplace(leader).thenAccept(canWin -> {
            if (canWin) {
                startElection(leader);
            }
        });
    }

    /** Whether the others would elect this voter, and have lost {@code controller} too. */
    CompletableFuture<Boolean> canReplace(RaftPeerId controller) {
        return TrialVotes.canWin(server, division, controller);
    }

    private void startElection(RaftPeerId ended) {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (last == null) {
            return; // this voter has just been added
        }
        try {
            server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(ended.toByteString())
                            .setReplyId(server.getId().toByteString())
                            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
                            .setCallId(calls.incrementAndGet()))
                    .setLeaderLastEntry(last.toProto())
                    .build());
        } catch (IOException e) {
            LOG.info("No election now, but after Raft's own timeout: {}", e.toString());
        }
    }

    /** Prefers a voter that follows the log, and then the one that was heard last, because it certainly lives. */
    @Override
    public CompletableFuture<Void> resign() {
        Set<Integer> lagging = followers.lagging();
        RaftPeerId successor = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .sorted(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                .min(Comparator.comparing(voter -> lagging.contains(Voters.brokerId(voter))))
                .orElse(server.getId());
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client, server.getId(), group, calls.incrementAndGet(), successor, RESIGN_TIMEOUT_MS);
        return ask(() -> server.transferLeadershipAsync(request)).thenAccept(answer -> {});
    }

    /** Ratis names its port, but not the host that it was told to listen on. */
    @Override
    public InetSocketAddress relayTarget() {
        return InetSocketAddress.createUnresolved(
                RatisSettings.HOST, server.getServerRpc().getInetSocketAddress().getPort());
    }

    @Override
    public void close() {
        connections.close();
        metadata.expectClose();
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("The metadata log was not closed cleanly; nothing that was decided is lost", e);
        }
    }
}
