package io.minikafka.broker.kafka.api;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.handler.CoordinatorFinder;
import io.minikafka.broker.kafka.ApiVersionsApi;
import io.minikafka.broker.kafka.KafkaApi;
import io.minikafka.broker.kafka.KafkaConnection;
import io.minikafka.broker.kafka.KafkaFrames;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.SessionBudget;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.ClientLogin;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.RequestFlow;
import io.minikafka.broker.security.Logins;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionalOffsets;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves Apache Kafka's protocol: {@code docs/reference/kafka-compatibility.md}. */
public final class KafkaService implements ProtocolService {
    private final KafkaHandlers handlers;
    private final int maxRequestBytes;
    private final SessionBudget sessions;

    /**
     * Who keeps the state of clients.
     *
     * @param offersConsumerProtocol whether clients may use {@code group.protocol=consumer}
     * @param entry asks also the transaction coordinators of other brokers
     * @param finder finds the broker that a client has to ask
     */
    public record Coordinators(
            GroupCoordinator groups,
            boolean offersConsumerProtocol,
            TransactionCoordinator transactions,
            TransactionEntry entry,
            CoordinatorFinder finder) {}

    public KafkaService(
            Dispatcher dispatcher,
            BrokerAddresses addresses,
            TopicRegistry topics,
            Coordinators coordinators,
            ConfigViews configs,
            BatchWriter writer,
            int batchingPauseMs,
            Optional<Logins> logins) {
        int brokerId = addresses.brokerId();
        GroupCoordinator groups = coordinators.groups();
        this.handlers = new KafkaHandlers(dispatcher);
        this.maxRequestBytes = writer.maxRequestBytes();
        // A hook needs requests that name all partitions.
        this.sessions = dispatcher.isHooked() ? new SessionBudget(0) : handlers.sessionBudget();
        new ApiVersionsApi(brokerId).addTo(handlers);
        new SaslApi(logins).addTo(handlers);
        new CoordinatorApi(coordinators.finder()).addTo(handlers);
        new MetadataApi(topics).addTo(handlers);
        new ProduceApi(topics, writer, coordinators.entry(), batchingPauseMs).addTo(handlers);
        new FetchApi(topics, dispatcher.requests()::nanos).addTo(handlers);
        new OffsetApi(topics).addTo(handlers);
        new TransactionApi(coordinators.transactions(), topics).addTo(handlers);
        new TxnOffsetCommitApi(new TransactionalOffsets(coordinators.entry(), groups), topics).addTo(handlers);
        new TransactionAdminApi(coordinators.transactions()).addTo(handlers);
        new WriteTxnMarkersApi(coordinators.entry(), topics).addTo(handlers);
        new ClassicGroupApi(groups).addTo(handlers);
        new ConsumerGroupApi(groups, topics, coordinators.offersConsumerProtocol()).addTo(handlers);
        new GroupAdminApi(groups).addTo(handlers);
        new OffsetCommitApi(groups, topics).addTo(handlers);
        new OffsetFetchApi(groups, topics).addTo(handlers);
        ReplicaAssignments assignments = new ReplicaAssignments(addresses);
        new CreateTopicsApi(configs, assignments).addTo(handlers);
        new CreatePartitionsApi(topics, assignments).addTo(handlers);
        new DeleteTopicsApi(topics).addTo(handlers);
        new DeleteRecordsApi(configs).addTo(handlers);
        TopicPartitionsApi.addTo(handlers);
        new DescribeConfigsApi(configs, addresses, logins.isPresent()).addTo(handlers);
        new AlterConfigsApi(configs, Integer.toString(brokerId)).addTo(handlers);
        new ConfigResourcesApi(topics, configs, brokerId).addTo(handlers);
        new ClusterApi(addresses).addTo(handlers);
        new QuorumApi(addresses).addTo(handlers);
        ClusterChangesApi.addTo(handlers);
        LogDirsApi.addTo(handlers);
        AclApi.addTo(handlers);
        QuotaApi.addTo(handlers);
        ScramCredentialsApi.addTo(handlers);
    }

    /** Adds the APIs of features, and checks that every API has a handler. Must be called before the first connection. */
    public KafkaService withFeatures(Consumer<KafkaHandlers> add) {
        add.accept(handlers);
        handlers.complete();
        return this;
    }

    /** Kafka's names of the APIs that the broker serves. */
    public static List<String> apiNames() {
        return Arrays.stream(KafkaApi.values()).map(api -> api.spec.name()).toList();
    }

    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        Client client = Client.ofConnection(channel, peer, Client.Notifier.NONE);
        KafkaFrames frames = new KafkaFrames(maxRequestBytes, memory.buffers());
        if (client.mustLogIn()) {
            frames.limit(KafkaFrames.MIN_LENGTH, ClientLogin.MAX_FRAME_BYTES);
        }
        if (peer.mayLogIn()) {
            client.login().then(() -> {
                peer.loggedIn(client.access());
                frames.limit(KafkaFrames.MIN_LENGTH, maxRequestBytes);
            });
        }
        RequestFlow<ByteBuf> flow = new RequestFlow<>(
                channel,
                peer,
                memory,
                client,
                requests -> new KafkaConnection(channel, client, handlers, sessions, frames, requests));
        channel.pipeline().addLast(frames).addLast(flow);
        return flow;
    }
}
