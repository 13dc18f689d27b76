package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.AsideReason;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.DataLoss;
import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.CommandJson;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.SourceSecrets;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterPartitions;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.api.CheckLink;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.ElectLeaders;
import io.minikafka.common.api.FollowMetadata;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.QuorumState;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.api.RegisterBroker;
import io.minikafka.common.api.RemoveBroker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Answers the requests that brokers of a cluster send each other, and those of administrators about the cluster. Most are for
 * the controller; other brokers refuse them with {@link ErrorCode#NOT_CONTROLLER}.
 *
 * <p>Threads: any.
 */
public final class ClusterRequests {
    private final ClusterContext context;
    private final ClusterSearch search;
    private final MetadataVoter voter;
    private final QuorumMetadata metadata;
    private final ClusterLinks links;
    private final ControllerRetrier forwarder;
    private volatile ReportedDamage damage = ReportedDamage.NONE; // written by the thread of the heartbeats

    ClusterRequests(
            ClusterContext context,
            ClusterSearch search,
            MetadataVoter voter,
            QuorumMetadata metadata,
            ClusterLinks links,
            ControllerRetrier forwarder) {
        this.links = links;
        this.context = context;
        this.search = search;
        this.voter = voter;
        this.metadata = metadata;
        this.forwarder = forwarder;
    }

    /** Without a controller the answer has no {@link DescribeCluster.Result#quorum}. */
    public CompletableFuture<DescribeCluster.Result> describe(DescribeCluster.Request request) {
        if (!request.quorum) {
            return CompletableFuture.completedFuture(describe());
        }
        return quorum().handle((state, failure) ->
                failure == null && state.isPresent() ? describe().withQuorum(state) : describe());
    }

    /** Only a broker that knows another one as the controller asks it, so a request cannot go round for long. */
    private CompletableFuture<Optional<QuorumState>> quorum() {
        if (voter.isController()) {
            return CompletableFuture.completedFuture(voter)
                    .thenCompose(own -> own.service().quorum())
                    .thenApply(Optional::of);
        }
        return metadata.controller().orElse(context.brokerId()) == context.brokerId()
                ? CompletableFuture.completedFuture(Optional.empty())
                : forwarder.ask(new DescribeCluster.Request(true)).thenApply(answer -> answer.quorum);
    }

    /** As in the controller's last answer to a heartbeat. */
    ReportedDamage damage() {
        return damage;
    }

    void setDamage(ReportedDamage reported) {
        damage = reported;
    }

    public ClusterLinks links() {
        return links;
    }

    public OperationChecks checks() {
        return new OperationChecks(
                metadata::newest, this::damage, () -> quorum().exceptionally(failure -> Optional.empty()));
    }

    public DescribeCluster.Result describe() {
        MetadataImage image = metadata.newest();
        Set<Integer> voters = voter.voters();
        Set<Integer> unreachable = metadata.unreachable();
        return new DescribeCluster.Result(
                search.self(),
                search.clusterId(),
                (voter.isVoter() ? voter.controller() : metadata.controller())
                        .orElse(DescribeCluster.Result.NO_CONTROLLER),
                voters.stream().sorted().toList(),
                Voters.missing(image, voters),
                image.version(),
                image.brokers().values().stream()
                        .map(broker -> describe(broker, unreachable.contains(broker.id())))
                        .toList());
    }

    private static DescribeCluster.Broker describe(BrokerImage broker, boolean isUnreachable) {
        String state = isUnreachable
                ? DescribeCluster.Broker.UNREACHABLE
                : broker.state().name().toLowerCase(Locale.ROOT);
        return new DescribeCluster.Broker(
                broker.id(), broker.host(), broker.port(), state, broker.leaving(), broker.rack(), broker.role());
    }

    private void requireCluster(String expected) {
        String clusterId = search.clusterId();
        if (clusterId.isEmpty()) { // the sender may take it for the controller that it was before it lost its disk
            throw new BrokerException(
                    ErrorCode.NOT_CONTROLLER, "broker " + context.brokerId() + " has not joined a cluster yet");
        }
        if (!clusterId.equals(expected)) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "broker " + context.brokerId() + " belongs to cluster \"" + clusterId + "\", not \"" + expected
                            + "\"");
        }
    }

    public CompletableFuture<RegisterBroker.Result> register(RegisterBroker.Request request) {
        requireCluster(request.clusterId);
        voter.registers(
                request.brokerId, request.folderId, InetSocketAddress.createUnresolved(request.host, request.port));
        return voter.service()
                .register(
                        request.startId,
                        new ControllerRequest.RegisterBroker(
                                request.brokerId,
                                request.folderId,
                                request.host,
                                request.port,
                                request.rack,
                                request.format,
                                request.tailLost,
                                request.endpoints,
                                request.role,
                                request.previousEpoch))
                .thenApply(decided -> new RegisterBroker.Result(decided.version()));
    }

    /**
     * Takes the heartbeat of a broker.
     *
     * @param connection on which it has come
     */
    public CompletableFuture<BrokerHeartbeat.Result> heartbeat(BrokerHeartbeat.Request request, Channel connection) {
        requireCluster(request.sender.clusterId);
        Map<TopicPartition, EpochEnd> logEnds = new HashMap<>();
        request.logEnds.forEach(end -> logEnds.put(end.partition, new EpochEnd(end.epoch, end.endOffset)));
        ControllerRequest.Heartbeat heartbeat = new ControllerRequest.Heartbeat(
                request.sender.brokerId,
                request.sender.brokerEpoch,
                request.version,
                request.stopping,
                Set.copyOf(request.offline),
                logEnds,
                Set.copyOf(request.damaged),
                asideReason(request));
        return voter.service().heartbeat(heartbeat, request.canVote, connection);
    }

    /** A broker whose heartbeats arrive, but not their answers, cannot tell its own fault from that of the others. */
    private AsideReason asideReason(BrokerHeartbeat.Request request) {
        if (request.linksFail || (request.unanswered && links.blames(request.sender.brokerId))) {
            return AsideReason.NETWORK;
        }
        return request.diskHangs ? AsideReason.DISK : AsideReason.NONE;
    }

    public CheckLink.Result checkLink(CheckLink.Request request) {
        requireCluster(request.clusterId);
        return links.answer(request);
    }

    public CompletableFuture<AlterPartitions.Result> alterPartitions(AlterPartitions.Request request) {
        requireCluster(request.sender.clusterId);
        List<ControllerRequest.AlterPartition> proposals = request.partitions.stream()
                .map(partition -> new ControllerRequest.AlterPartition(
                        request.sender.brokerId,
                        request.sender.brokerEpoch,
                        partition.partition,
                        proposalOf(partition)))
                .toList();
        return refusals(voter.service().askAll(proposals))
                .thenApply(errors -> new AlterPartitions.Result(
                        errors.stream().map(AlterPartitions.Outcome::new).toList()));
    }

    private static IsrProposal proposalOf(AlterPartitions.Partition partition) {
        Map<Integer, Long> isr = new LinkedHashMap<>();
        partition.isr.forEach(member -> isr.put(member.id, member.epoch));
        return new IsrProposal(partition.leaderEpoch, partition.partitionEpoch, isr);
    }

    public CompletableFuture<ChangeMetadata.Result> change(ChangeMetadata.Request request) {
        requireCluster(request.clusterId);
        MetadataCommand command = withDefaults(CommandJson.read((JsonObject) request.command));
        if (context.key().isEmpty()) {
            SourceSecrets.requireNone(command);
        }
        ControllerRequest change = new ControllerRequest.ChangeMetadata(command, request.repeated);
        ControllerService controller = voter.service();
        if (command instanceof MetadataCommand.DeleteTopic deletion && !context.deletesTopics()) {
            throw new BrokerException(
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "topic " + deletion.name() + " cannot be deleted, because the controller, node "
                            + context.brokerId() + ", has delete.topic.enable=false");
        }
        boolean concernsOthers = !(command instanceof MetadataCommand.ReserveProducerIds
                || command instanceof MetadataCommand.UseFormat);
        return (concernsOthers ? controller.askAndSpread(change) : controller.ask(change))
                .thenApply(decided -> new ChangeMetadata.Result(decided.version(), decided.nextProducerId()));
    }

    private MetadataCommand withDefaults(MetadataCommand command) {
        return command instanceof MetadataCommand.CreateTopic create
                ? create.withDefaults(
                        context.config().partitions(), context.config().replicationFactor())
                : command;
    }

    /**
     * Waits for newer metadata.
     *
     * @param end of the wait; completes earlier if the connection ends
     */
    public CompletableFuture<FollowMetadata.Result> follow(
            FollowMetadata.Request request, CompletableFuture<Void> end) {
        requireCluster(request.clusterId);
        CompletableFuture<MetadataImage> newer = metadata.when(request.version + 1);
        end.thenRun(() -> newer.complete(MetadataImage.EMPTY));
        context.loop().schedule(() -> end.complete(null), request.maxWaitMs, TimeUnit.MILLISECONDS);
        return newer.thenApply(image -> {
            MetadataImage shown = request.withSecrets ? forBrokers(image) : image.withoutSecurity();
            Json.Writer content = out -> MetadataJson.write(out, shown);
            return new FollowMetadata.Result(
                    image.version() > request.version ? Optional.of(content) : Optional.empty());
        });
    }

    /** Without a key, anybody may have asked. */
    private MetadataImage forBrokers(MetadataImage image) {

        return context.key().isEmpty() ? SourceSecrets.removedFrom(image) : image;
    }

    public CompletableFuture<PartitionOutcomes> electLeaders(ElectLeaders.Request request) {
        if (!request.forwarded && !voter.isController()) {
            return forwarder.ask(request.withForwarded(true));
        }
        Function<TopicPartition, ControllerRequest> election =
                request.preferred ? ControllerRequest.ElectPreferred::new : ControllerRequest.ElectUnclean::new;
        ControllerService controller = voter.service();
        List<TopicPartition> partitions =
                request.partitions.isEmpty() ? withoutProperLeader(request.preferred) : request.partitions;
        return refusals(controller.askAllAndSpread(
                        partitions.stream().map(election).toList()))
                .thenApply(errors -> outcomes(partitions, errors));
    }

    private List<TopicPartition> withoutProperLeader(boolean preferred) {
        List<TopicPartition> found = new ArrayList<>();
        metadata.newest()
                .topics()
                .values()
                .forEach(topic -> topic.partitions().forEach(id -> {
                    PartitionImage partition = topic.replicas().get(id.partition());
                    int leader = partition.leader();
                    if (preferred ? leader != partition.replicas().get(0) : leader == PartitionImage.NO_LEADER) {
                        found.add(id);
                    }
                }));
        return found;
    }

    public CompletableFuture<PartitionOutcomes> reassign(ReassignPartitions.Request request) {
        if (!request.forwarded && !voter.isController()) {
            return forwarder.ask(request.withForwarded(true));
        }
        List<ControllerRequest.ReassignPartition> moves = request.partitions.stream()
                .map(move -> new ControllerRequest.ReassignPartition(
                        move.partition, move.replicas, request.allowReplicationFactorChange))
                .toList();
        return refusals(voter.service().askAllAndSpread(moves))
                .thenApply(errors -> outcomes(
                        request.partitions.stream().map(move -> move.partition).toList(), errors));
    }

    public CompletableFuture<RemoveBroker.Result> removeBroker(RemoveBroker.Request request) {
        if (!request.forwarded && !voter.isController()) {
            return forwarder.ask(request.withForwarded(true));
        }
        return voter.service()
                .askAfterHeartbeats(new ControllerRequest.RemoveBroker(request.brokerId, DataLoss.of(request)))
                .thenApply(decided -> new RemoveBroker.Result());
    }

    /** Why each request was refused, if it was. */
    private static CompletableFuture<List<Optional<RpcError>>> refusals(
            List<CompletableFuture<ControllerLoop.Decided>> asked) {
        List<CompletableFuture<Optional<RpcError>>> answers = asked.stream()
                .map(answer -> answer.handle((decided, failure) ->
                        Optional.ofNullable(failure).map(cause -> RpcError.of(BrokerException.of(cause)))))
                .toList();
        return Futures.results(answers);
    }

    private static PartitionOutcomes outcomes(List<TopicPartition> partitions, List<Optional<RpcError>> errors) {
        return new PartitionOutcomes(IntStream.range(0, partitions.size())
                .mapToObj(i -> new PartitionOutcomes.Outcome(partitions.get(i), errors.get(i)))
                .toList());
    }
}
