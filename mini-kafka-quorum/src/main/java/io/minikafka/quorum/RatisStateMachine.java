package io.minikafka.quorum;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.EntryJson;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/**
 * Applies the entries that the voters have decided, and tells the listener.
 *
 * <p>Threads: one thread of Ratis applies entries, and reads and writes snapshots. Others call the methods that begin with
 * {@code notify}.
 */
final class RatisStateMachine extends BaseStateMachine {
    /** The answers to whoever has appended an entry. */
    static final Message APPLIED = Message.valueOf("applied");

    static final Message SKIPPED = Message.valueOf("skipped");

    /** The place of the first image of a cluster, before all entries. */
    private static final TermIndex BEFORE_ALL = TermIndex.valueOf(0, 0);

    /** How long it takes at most until Ratis says whether it has ended because of a change of the voters. */
    private static final int REMOVAL_SECONDS = 10;

    /** A voter has time for that when it has joined, or has a new controller. */
    private static final long PREPARE_MS = 500;

    final DurableNames names = new DurableNames();
    private final Snapshots snapshots = new Snapshots();
    private final QuorumLog.Place place;
    private final ListenerCalls calls;
    private final Consumer<MetadataEntry> storing;
    private final IntFunction<Optional<InetSocketAddress>> newAddresses;
    private final Optional<MetadataImage> first;
    private final CompletableFuture<Void> hasControlled = new CompletableFuture<>();
    private volatile MetadataImage image = MetadataImage.EMPTY; // written by the thread that applies entries
    private boolean controls; // only for the calls of the listener
    private final AtomicBoolean ended = new AtomicBoolean(); // as far as the listener knows
    private final AtomicBoolean prepares = new AtomicBoolean(); // the next election
    private volatile List<RaftPeer> voters = List.of(); // written by the thread that applies entries

    /**
     * @param place of the log
     * @param first the image with which a new cluster begins
     */
    RatisStateMachine(QuorumLog.Place place, QuorumLog.Listener listener, Optional<MetadataImage> first) {
        this.place = place;
        this.calls = new ListenerCalls(listener);
        this.storing = listener::storing;
        this.newAddresses = listener::newAddress;
        this.first = first;
    }

    /** Where the metadata says that a voter is, if it is one of this cluster, and has registered. */
    Optional<InetSocketAddress> address(String target) {
        return Voters.isOf(getGroupId(), target)
                ? Optional.ofNullable(image.brokers().get(Voters.brokerId(target)))
                        .map(BrokerImage::address)
                : Optional.empty();
    }

    /** Where a voter of this cluster waits to be registered. */
    Optional<InetSocketAddress> newAddress(String target) {
        return Voters.isOf(getGroupId(), target) ? newAddresses.apply(Voters.brokerId(target)) : Optional.empty();
    }

    RaftServer.Division division() throws IOException {
        return getServer().join().getDivision(getGroupId());
    }

    long version() {
        return image.version();
    }

    /** Those that were needed after the last change of the voters that is decided. Empty if there was none since the start. */
    List<RaftPeer> voters() {
        return voters;
    }

    /** Completes when this voter becomes the controller for the first time. */
    CompletableFuture<Void> hasControlled() {
        return hasControlled;
    }

    /** The server will be closed on purpose, which is no news for the listener. */
    void expectClose() {
        ended.set(true);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        names.open(storage.getStorageDir().getCurrentDir().toPath(), place.folder());
        snapshots.init(storage);
        if (first.isPresent()) {
            snapshots.write(first.get(), BEFORE_ALL);
        }
        getLifeCycle().startAndTransition(this::load);
        VoterAddresses.add(this);
    }

    private void load() throws IOException {
        Optional<MetadataImage> newest = snapshots.read();
        if (newest.isPresent()) {
            image = newest.get();
            setLastAppliedTermIndex(snapshots.getLatestSnapshot().getTermIndex());
            MetadataImage loaded = image;
            calls.call(listener -> listener.applied(loaded));
        }
    }

    /** Another voter has sent a snapshot. Ratis closes the log if the state is not PAUSED after this. */
    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        snapshots.syncReceived();
        getLifeCycle().startAndTransition(this::load);
    }

    @Override
    public Snapshots getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        snapshots.write(image, last);
        return last.getIndex();
    }

    /** Ratis calls this before the controller writes an entry. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        try {
            storing.accept(read(transaction.getClientRequest().getMessage().getContent()));
        } catch (BrokerException e) {
            throw new IOException(e.getMessage(), e); // another voter becomes the controller
        }
        return transaction;
    }

    /** Ratis calls this before another voter writes it. */
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        storing.accept(read(entry.getStateMachineLogEntry().getLogData()));
        return super.startTransaction(entry, role);
    }

    static MetadataEntry read(ByteString json) {
        return EntryJson.read(Json.readTrustedObject("entry", json.newInput()));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto decided = transaction.getLogEntry();
        MetadataEntry entry = read(decided.getStateMachineLogEntry().getLogData());
        MetadataImage before = image;
        MetadataImage after = entry.applyTo(before);
        image = after;
        updateLastAppliedTermIndex(decided.getTerm(), decided.getIndex());
        CompletableFuture<Message> answer = new CompletableFuture<>();
        calls.call(listener -> {
            try {
                listener.applied(after);
            } finally {
                answer.complete(after.version() == before.version() ? SKIPPED : APPLIED);
            }
        });
        return answer;
    }

    /** May come after {@link #notifyNotLeader}, from another thread. */
    @Override
    public void notifyLeaderReady() {
        calls.call(listener -> {
            if (!controls && takesOffice()) {
                controls = true;
                Rehearsal.skip();
                listener.controls();
                hasControlled.complete(null);
            }
        });
    }

    /**
     * A leader whose first entry completes a removal keeps the removed voter as its follower, and could never add it again. So it steps
     * down, and the next one is the controller.
     */
    private boolean takesOffice() {
        try {
            RaftServer.Division division = division();
            if (new FollowerProgress(division).areAllVoters()) {
                return division.getInfo().isLeaderReady();
            }
            division.getRaftServer()
                    .transferLeadershipAsync(new TransferLeadershipRequest(
                            ClientId.randomId(), getId(), getGroupId(), 0, null, RatisLog.RESIGN_TIMEOUT_MS));
            return false;
        } catch (IOException e) {
            return false; // the log has ended
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> unanswered) {
        calls.call(listener -> {
            if (controls) {
                controls = false;
                listener.controlsNoLonger();
            }
        });
    }

    /** Also called for what another voter has decided, and when the entries of the log are read again. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto decided) {
        voters = ProtoUtils.toRaftPeers(
                decided.getOldPeersCount() > 0 ? decided.getOldPeersList() : decided.getPeersList());
        prepareElection();
    }

    /** Ratis calls this before the entries that it has written count as stored. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            names.syncNewNames();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Ratis calls this before a new controller acts on its own vote, and before another voter takes its entries. */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        try {
            names.sync();
        } catch (UncheckedIOException e) {
            notifyLogFailed(e.getCause(), null);
            throw e;
        }
        prepareElection();
    }

    /**
     * The votes are no matter, but the next election will be faster. While the number of voters grows, that would only hold up
     * the next one.
     */
    private void prepareElection() {
        if (prepares.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(PREPARE_MS, TimeUnit.MILLISECONDS).execute(() -> {
                prepares.set(false);
                try {
                    RaftServer server = getServer().join();
                    RaftServer.Division division = server.getDivision(getGroupId());
                    if (division.getRaftConf().getCurrentPeers().size() % 2 == 1) {
                        TrialVotes.canWin(server, division, server.getId());
                        Rehearsal.begin(place);
                    }
                } catch (IOException | IllegalStateException e) {
                    LOG.debug("The log has ended: {}", e.toString());
                }
            });
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        end(listener -> listener.failed("it cannot be written: " + cause));
    }

    /** Ratis calls this before {@link #notifyServerShutdown}, and also after failures. */
    @Override
    public void close() {
        VoterAddresses.remove(this);
        CompletableFuture.delayedExecutor(REMOVAL_SECONDS, TimeUnit.SECONDS)
                .execute(() -> end(listener -> listener.failed("Ratis has closed it, and logged why")));
    }

    /** Unless Ratis closes everything, it takes this voter for removed. It does so as soon as an undecided entry says that. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean everything) {
        if (!everything) {
            leave();
        }
    }

    /** Ends the log, and then asks whether it is still needed. In this order, no controller can add the voter again meanwhile. */
    void leave() {
        try {
            RaftServer.Division division = division();
            division.close();
            TrialVotes.isRemoved(division, getLastAppliedTermIndex().getTerm())
                    .thenAccept(isRemoved ->
                            end(isRemoved ? QuorumLog.Listener::removed : QuorumLog.Listener::interrupted));
        } catch (IOException e) {
            LOG.debug("The log has ended: {}", e.toString());
        }
    }

    private void end(Consumer<QuorumLog.Listener> news) {
        if (ended.compareAndSet(false, true)) {
            calls.call(news);
        }
    }
}
