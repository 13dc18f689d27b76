package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.cluster.controller.StopCheck;
import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.health.HangingDisks;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.CommandJson;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.SourceSecrets;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.RandomIds;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterPartitions;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.api.CheckStop;
import io.minikafka.common.api.Endpoint;
import io.minikafka.common.api.RegisterBroker;
import io.minikafka.common.api.Sender;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker as a member of a cluster: finds or founds the cluster, registers, and stays registered until it stops.
 *
 * <p>Threads: the one that starts the broker calls {@link #join} and {@link #awaitActive}, the one that stops it {@link #leave}.
 * The other methods are for any thread.
 */
public final class ClusterMode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMode.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final ClusterContext context;
    private final DataFolder folder;
    private final Peers peers;
    private final ControllerLink link;
    private final ControllerRetrier controller;
    private final MetadataVoter voter;
    private final ControllerWatch watch;
    private final QuorumMetadata metadata;
    private final ClusterSearch search;
    private final ClusterRequests requests;
    private final ControllerLink followed; // sends the metadata while this broker is no voter
    private final MetadataFollower follower;
    private final Membership membership;
    private final ClusterLinks links;
    private final PeerConnections connections;
    private final IsrProposals proposals;
    private final ReplicaReports replicas = new ReplicaReports();
    private final WaitReason waiting = new WaitReason();
    private volatile long epoch; // of this start, or 0; written by the thread that starts the broker
    private volatile boolean isWaitingAgain; // for the controller, after the registration; written by the same thread
    private volatile List<Integer> laggingVoters = List.of(); // as the controller has said; written by the event loop
    private Runnable beforeFounding = () -> {}; // only for that thread
    private Runnable beforeRegistering = () -> {}; // the same

    /**
     * @param metadataThread applies the metadata
     * @param onFailure hears why the broker cannot go on
     * @param onRemoved runs when somebody has removed the broker from the cluster
     */
    public ClusterMode(
            ClusterContext context,
            DataFolder folder,
            QuorumLog.Opener opener,
            EventExecutor metadataThread,
            Consumer<String> onFailure,
            Runnable onRemoved)
            throws IOException {
        this.context = context;
        this.folder = folder;
        connections = new PeerConnections(context.connections(), this::address);
        metadata = new QuorumMetadata(metadataThread, new Changes());
        PortProbe probe = new PortProbe(context.loop());
        voter = new MetadataVoter(context, folder, opener, probe, metadata::logged, onFailure);
        watch = new ControllerWatch(context, voter, metadata::newest, probe);
        peers = new Peers(context.connections(), context.loop(), this::address, watch::closed);
        link = link(peers);
        controller = new ControllerRetrier(link, context);
        search = new ClusterSearch(context, folder, voter, peers, waiting);

        followed = link(ownPeers());
        membership = new Membership(new Heartbeats(onFailure, onRemoved), link, context);
        links = new ClusterLinks(context, membership, metadata, voter::voters, ownPeers(), folder::clusterId);
        requests = new ClusterRequests(context, search, voter, metadata, links, controller);
        follower = new MetadataFollower(
                context.loop(),
                followed,
                folder::clusterId,
                metadata,
                () -> !membership.isAside()
                        && voter.controller().isPresent()); // a log on a hanging disk applies nothing
        proposals = new IsrProposals(
                context.loop(),
                metadata::newest,
                partitions -> link.ask(new AlterPartitions.Request(sender(), partitions), REQUEST_TIMEOUT));
    }

    /** Connections to the other brokers for another purpose, which does not hold up the requests of cluster mode. */
    public Peers newPeers() {
        return newPeers(context.loop());
    }

    /** The same on another event loop, for answers that take long to read. */
    public Peers newPeers(EventLoop loop) {
        return connections.create(loop);
    }

    /** Connections that stay open when the other node is fenced. */
    private Peers ownPeers() {
        return new Peers(context.connections(), context.loop(), this::address, address -> {});
    }

    private ControllerLink link(Peers connections) {
        return new ControllerLink(connections, context.config().brokers(), metadata::newest, voter::controller);
    }

    private Optional<InetSocketAddress> address(int id) {
        return Optional.ofNullable(metadata.newest().brokers().get(id)).map(BrokerImage::address);
    }

    /** What other brokers may ask while this one starts and runs. */
    public ClusterRequests requests() {
        return requests;
    }

    public ClusterLinks links() {
        return links;
    }

    public QuorumMetadata metadata() {
        return metadata;
    }

    /** Connections to the other brokers, for short requests. */
    public Peers peers() {
        return peers;
    }

    /** Sets a check that runs before this broker founds a cluster. If it throws, the data folder stays as it is. */
    public void beforeFounding(Runnable check) {
        beforeFounding = check;
    }

    /** Sets a check that runs when this broker has found its cluster, before the cluster learns of it. */
    public void beforeRegistering(Runnable check) {
        beforeRegistering = check;
    }

    public ReplicaReports replicas() {
        return replicas;
    }

    /** The replicas of all brokers that wait for a repair, as the controller has last reported them. On any thread. */
    public ReportedDamage reportedDamage() {
        return requests.damage();
    }

    /** Returns {@link StepAside#round}, which the caller runs on the event loop. */
    public BooleanSupplier stepAside(HangingDisks disks) {
        metadata.onChange((before, after) -> connections.metadataChanged(before, after, links.unreachable()));
        return new StepAside(context, disks, links, membership, voter, metadata, ownPeers())::round;
    }

    /** Where connections of other voters belong; empty while this broker has no metadata log. */
    public Optional<InetSocketAddress> relayTarget() {
        return voter.relayTarget();
    }

    /** Asks the controller for another ISR of a partition that this broker leads. */
    public CompletableFuture<Void> propose(TopicPartition partition, IsrProposal proposal) {
        if (links.isMisfit() && proposal.isr().size() == 1) { // nobody could take over from a leader that commits alone
            return CompletableFuture.failedFuture(
                    BrokerException.ofElement(ErrorCode.INELIGIBLE_REPLICA, "this broker is about to step aside"));
        }
        return proposals.propose(partition, proposal);
    }

    private Sender sender() {
        return new Sender(folder.clusterId(), context.brokerId(), epoch);
    }

    /** The address in the list of brokers under which this one reaches itself; see {@link OwnAddress#find}. */
    public InetSocketAddress ownAddress(Optional<InetSocketAddress> unlisted) throws InterruptedException {
        return new OwnAddress(context, folder.folderId(), peers, waiting).find(unlisted);
    }

    /** What this broker does until it serves clients, in words for an operator. */
    public String waitingFor() {
        return epoch == 0 || isWaitingAgain
                ? "it waits for its cluster: " + waiting.get()
                : "it recovers its logs, and waits until the cluster counts on it";
    }

    /** Identifies this start of the broker. */
    public long epoch() {
        return epoch;
    }

    /**
     * Whether the cluster still counts on this broker. Without a lease, another one may lead its partitions and coordinate its
     * groups.
     */
    public boolean hasLease() {
        return membership.hasLease();
    }

    /** What is wrong with this broker's place in the cluster, in words for an operator. */
    public List<String> problems() {
        if (!hasLease() && !membership.isAside()) {
            OptionalInt controller = link.controller();
            List<Integer> unreachable = links.unreachable();
            return List.of(
                    controller.isPresent()
                            ? "the controller, broker " + controller.getAsInt() + ", does not answer"
                                    + (unreachable.contains(controller.getAsInt())
                                            ? "; it is down, or the network fails"
                                            : "")
                            : "the cluster has no controller that this broker can reach, so its metadata cannot change"
                                    + (unreachable.isEmpty()
                                            ? ""
                                            : "; the brokers " + unreachable + " are down, or the network fails")
                                    + voter.missingVotes());
        }
        return stateProblems();
    }

    /** The same by the last metadata that this broker has, whether or not a controller answers now. */
    public List<String> stateProblems() {
        if (membership.isAside()) {
            return List.of("this broker leaves its partitions to the others"
                    + links.reasonToStandAside()
                            .map(reason -> ", because " + reason)
                            .orElse(" until its hanging disk has recovered"));
        }
        BrokerImage self = metadata.newest().brokers().get(context.brokerId());
        return isActive(self)
                ? List.of()
                : List.of("the cluster does not count on this broker now: it is "
                        + (self == null ? "removed" : self.state().name().toLowerCase(Locale.ROOT)));
    }

    /** See {@link StopCheck}. A broker that is out of contact cannot know the answer, and says so. */
    public List<String> stopProblems(boolean ignoreUnavoidable) {
        List<String> problems = problems();
        CheckStop.Request request = new CheckStop.Request(context.brokerId(), ignoreUnavoidable);
        return problems.isEmpty()
                ? StopCheck.problems(metadata.newest(), voter.voters(), laggingVoters, requests.damage(), request)
                : problems;
    }

    /**
     * Returns when this broker belongs to a cluster and has its metadata, which may take until the others have started.
     *
     * @param address at which the other brokers reach this one
     * @param endpoints at which clients reach it; none if that is {@code address}
     * @throws BrokerException if only an administrator can help
     */
    public void join(InetSocketAddress address, List<Endpoint> endpoints) throws IOException, InterruptedException {
        if (folder.isInCluster() && !OlderBrokers.areExcluded(folder)) {
            OlderBrokers.requireNone(context.config().brokers(), peers, folder.clusterId());
        }
        String clusterId = search.find(address, beforeFounding);
        beforeRegistering.run();
        BrokerEpochFile lastStart = new BrokerEpochFile(folder);
        RegisterBroker.Request registration = new RegisterBroker.Request(
                clusterId,
                context.brokerId(),
                folder.folderId(),
                address.getHostString(),
                address.getPort(),
                context.config().rack(),
                MetadataFormat.NEWEST,
                folder.lostLastWrites(),
                endpoints,
                context.config().role(),
                lastStart.read(),
                RandomIds.next().toString());
        epoch = new Registration(context, link, peers, metadata::newest, waiting)
                .register(registration, OlderBrokers.areExcluded(folder))
                .brokerEpoch;
        folder.excludeOlderReleases();
        lastStart.write(epoch);
        search.joined(clusterId);
        context.loop().execute(follower::follow);
        metadata.load(epoch).join();
        membership.beat();
        LOG.info("Broker {} is registered in cluster {} with epoch {}", context.brokerId(), clusterId, epoch);
    }

    /** Returns when this broker may lead partitions: it has applied the metadata, and the cluster knows that. */
    public void awaitActive() {
        metadata.when(image -> isActive(image.brokers().get(context.brokerId())))
                .join();
        folder.lostWritesAreKnown(); // its heartbeats have named the lost tails
    }

    /**
     * Returns when a change that the start needs has been made. Waits for as long as there is no controller.
     *
     * @param change may be made several times
     * @param isOver whether the broker has to end anyway
     * @throws BrokerException if the controller refuses the change
     */
    public void insist(Supplier<CompletableFuture<?>> change, BooleanSupplier isOver) {
        while (true) {
            try {
                change.get().join();
                isWaitingAgain = false;
                return;
            } catch (CompletionException e) {
                BrokerException failure = BrokerException.of(e);
                if (!failure.retriable()
                        || isOver.getAsBoolean()
                        || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
                waiting.set(failure.getMessage() + voter.missingVotes());
                isWaitingAgain = true;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** Returns when a cluster that was just founded can replace its controller, but after half a minute at the latest. */
    public void awaitVoters() {
        ifNew(NewCluster::awaitVoters);
    }

    /** Returns when a cluster that was just founded can lose any broker, but after half a minute at the latest. */
    public void awaitRedundancy() {
        ifNew(NewCluster::awaitRedundancy);
    }

    private void ifNew(Consumer<NewCluster> wait) {
        if (search.isNew()) {
            wait.accept(new NewCluster(context, link, metadata::newest));
        }
    }

    private boolean isActive(BrokerImage self) {
        return self != null && self.epoch() == epoch && self.state() == BrokerImage.State.ACTIVE;
    }

    /**
     * Has other brokers take over what this one leads. Returns when it may stop: at once if it is the only one that runs or has
     * no controlled shutdown, and after 30 s at the latest.
     */
    public void leave() {
        boolean isLast = metadata.newest().brokers().values().stream()
                .noneMatch(broker -> broker.id() != context.brokerId() && broker.state() == BrokerImage.State.ACTIVE);
        if (isLast || !context.config().controlledShutdown()) {
            return;
        }
        voter.resign()
                .handle((resigned, failure) -> membership.stop())
                .thenCompose(stopped -> stopped)
                .completeOnTimeout(null, STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        voter.close();
    }

    private final class Changes implements QuorumMetadata.Cluster {
        @Override
        public OptionalInt controller() {
            return link.controller();
        }

        @Override
        public Set<Integer> unreachable() {
            return link.unreachable();
        }

        @Override
        public void admit(MetadataCommand command) {
            if (context.key().isEmpty()) {
                SourceSecrets.requireNone(command);
            }
        }

        @Override
        public void applied() {
            membership.beat(); // the answer to a change waits for this
        }

        @Override
        public CompletableFuture<ChangeMetadata.Result> change(MetadataCommand command) {
            Json.Writer json = out -> CommandJson.write(out, command);
            boolean hasEffect = !command.isDone(metadata.newest()); // if not, it must be refused, also when repeated
            return controller.ask(
                    new ChangeMetadata.Request(folder.clusterId(), json, false),
                    new ChangeMetadata.Request(folder.clusterId(), json, hasEffect));
        }
    }

    private final class Heartbeats implements Membership.Listener {
        private final Consumer<String> onFailure;
        private final Runnable onRemoved;
        private final FailureLog opening = new FailureLog(); // of the metadata log

        private Heartbeats(Consumer<String> onFailure, Runnable onRemoved) {
            this.onFailure = onFailure;
            this.onRemoved = onRemoved;
        }

        @Override
        public BrokerHeartbeat.Request heartbeat(boolean stopping) {
            return replicas.heartbeat(sender(), metadata.applied(), stopping, voter.hasLog());
        }

        @Override
        public void answered(BrokerHeartbeat.Result answer) {
            replicas.answered();
            laggingVoters = answer.laggingVoters;
            requests.setDamage(ReportedDamage.of(answer.damaged));
            metadata.setOffline(ReportedDamage.of(answer.offline));
            link.address().thenAccept(followed::moveTo);
            if (answer.shouldVote && !voter.hasLog()) {
                context.controllerThread().execute(this::openLog);
            }
        }

        @Override
        public void late() {
            watch.silent();
        }

        private void openLog() {
            try {
                voter.open();
                opening.succeeded(() -> LOG.info("This broker has a metadata log now"));
                membership.beat(); // the controller waits for this broker
            } catch (RuntimeException e) { // the next heartbeat tries it again
                opening.failed(() -> LOG.error("This broker cannot vote: {}", e.getMessage(), e));
            }
        }

        @Override
        public void replaced(String reason) {
            onFailure.accept("The cluster goes on without this start of broker " + context.brokerId() + ": " + reason);
        }

        @Override
        public void removed() {
            onRemoved.run();
        }
    }
}
