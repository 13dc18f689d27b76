package io.minikafka.cli.copy;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Reply;
import io.minikafka.common.rpc.RpcCall;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends requests with whole batches to the leaders of partitions, which the producer and the consumer do not offer. */
final class Leaders implements AutoCloseable {
    private final Session session;
    private final CopyJob job;
    private final Duration timeout;
    private final ClientThread thread;
    private final ClusterClient cluster;

    Leaders(Session session, CommonOptions common, CopyJob job) {
        ClientConfig config = ClientConfig.of(
                ClientSettings.of(common.clientSettings()).parse(ClientConfig.KEYS, (name, ofAnotherClient) -> {}));
        this.session = session;
        this.job = job;
        this.timeout = Duration.ofMillis(Math.min(Integer.MAX_VALUE, common.timeoutMs()));
        this.thread = new ClientThread("mini-kafka-copy");
        this.cluster = new ClusterClient(config, thread.loop(), (method, params) -> {});
    }

    int timeoutMs() {
        return (int) timeout.toMillis();
    }

    <R> R callAny(RpcCall<R> request) {
        return session.retrying(() -> session.get(cluster.callAny(request)));
    }

    /** The current leaders of a topic, for {@link #call}. */
    Cluster lookUp(String topic) {
        return session.get(cluster.refresh(List.of(topic), false));
    }

    /** The caller must close the reply. */
    <R> CompletableFuture<Reply<R>> call(
            Cluster view, TopicPartition partition, RpcCall<R> request, ByteBuffer attachment) {
        // Any broker can say why a partition has no leader.
        return CompletableFuture.completedFuture(view.leader(partition))
                .thenComposeAsync(
                        id -> id.isPresent() ? cluster.connection(id.getAsInt()) : cluster.any(), thread.loop())
                .thenComposeAsync(
                        broker -> broker.call(request, Unpooled.wrappedBuffer(attachment), timeout), thread.loop());
    }

    /** The stored batches from {@code offset} on. The first one may exceed {@code maxBytes}. */
    ByteBuffer fetch(TopicPartition partition, String topicId, long offset, int maxBytes) {
        Fetch.Request request = new Fetch.Request(
                timeoutMs() / 2,
                1,
                maxBytes,
                IsolationLevel.READ_UNCOMMITTED,
                false,
                List.of(new Fetch.Partition(partition, Optional.of(topicId), offset, maxBytes)));
        return session.retrying(() -> {
            while (true) { // the broker delays each further request
                try (Reply<Fetch.Result> reply =
                        session.get(call(lookUp(partition.topic()), partition, request, ByteBuffer.allocate(0)))) {
                    var read = reply.result().partitions.get(0);
                    requireNone(partition.topic(), read.error);
                    if (reply.attachment().isReadable()
                            || !reply.isThrottled()
                            || offset == read.offsets.highWatermark) {
                        return ByteBuffer.wrap(ByteBufUtil.getBytes(reply.attachment()));
                    }
                }
            }
        });
    }

    void requireNone(String topic, Optional<RpcError> error) {
        if (error.isPresent()) {
            throw error.get().code == ErrorCode.INCONSISTENT_TOPIC_ID
                    ? job.recreated(topic)
                    : session.failure(error.get().exception());
        }
    }

    @Override
    public void close() {
        cluster.close();
        thread.close();
    }
}
