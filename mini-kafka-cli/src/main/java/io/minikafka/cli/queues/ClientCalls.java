package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.queue.QueueCalls;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Lets a command run the rules of queues itself, for a broker that is too old to run them. */
final class ClientCalls implements QueueCalls, AutoCloseable {
    private final Session session;
    private final Map<String, String> settings;
    private ClientThread thread; // null until records are read or written
    private ClusterClient cluster; // the same
    private ClientConfig config; // the same
    private OptionalInt maxMetadataBytes = OptionalInt.empty();

    /** @param settings of the connections to partition leaders */
    ClientCalls(Session session, Map<String, String> settings) {
        this.session = session;
        this.settings = settings;
    }

    @Override
    public <R extends ApiMessage> R call(ApiRequest<R> request) {
        try {
            return session.call(request);
        } catch (CliException e) {
            throw e.getCause() instanceof BrokerException refusal ? refusal : e;
        }
    }

    @Override
    public <R extends ApiMessage> Response<R> callLeader(
            TopicPartition partition, ApiRequest<R> request, ByteBuffer batches) {
        connect();
        try {
            return cluster.refresh(Set.of(partition.topic()), false)
                    .thenCompose(view -> leader(view, partition))
                    .thenCompose(leader -> leader.call(request, Unpooled.wrappedBuffer(batches), config.requestTimeout)
                            .thenApply(ClientCalls::copy))
                    .join();
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }

    private static <R> Response<R> copy(Reply<R> reply) {
        try (reply) {
            return new Response<>(reply.result(), ByteBuffer.wrap(ByteBufUtil.getBytes(reply.attachment())));
        }
    }

    /** Any broker can say why a partition has no leader. */
    private CompletableFuture<Connection> leader(Cluster view, TopicPartition partition) {
        OptionalInt leader = view.topic(partition.topic())
                .map(topic -> topic.leader(partition.partition()))
                .orElse(OptionalInt.empty());
        return leader.isPresent() ? cluster.connection(leader.getAsInt()) : cluster.any();
    }

    private void connect() {
        if (cluster == null) {
            config =
                    ClientConfig.of(ClientSettings.of(settings).parse(ClientConfig.KEYS, (name, ofOtherClients) -> {}));
            thread = new ClientThread("mini-kafka-dead-letters");
            cluster = new ClusterClient(config, thread.loop(), (method, params) -> {});
        }
    }

    @Override
    public String user() {
        return "this user";
    }

    @Override
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return true; // only the broker knows
    }

    @Override
    public void require(AclOperation operation, ResourceType type, String name) {
        // The broker refuses the request that needs the permission.
    }

    @Override
    public int maxMetadataBytes() {
        if (maxMetadataBytes.isEmpty()) {
            maxMetadataBytes =
                    OptionalInt.of(session.getIfAllowed(session.admin().describeBrokerConfigs())
                            .map(configs -> Integer.parseInt(QueueQuery.value(configs, "offset.metadata.max.bytes")))
                            .orElse(Integer.MAX_VALUE));
        }
        return maxMetadataBytes.getAsInt();
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
            thread.close();
        }
    }
}
