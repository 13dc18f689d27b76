package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;

import io.minikafka.broker.log.Batches;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.Produce;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Writes to and reads from one broker, wherever the leader is. */
final class ReplicaClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final EventLoopGroup loops = ReplicaThreads.newLoops(1);
    private final Connection connection;

    ReplicaClient(int port) {
        connection = Connection.open(
                        loops.next(),
                        InetSocketAddress.createUnresolved("127.0.0.1", port),
                        TIMEOUT,
                        100 << 20,
                        (method, params) -> {})
                .join();
    }

    Produce.Written produce(int acks, int timeoutMs, String... values) {
        ByteBuffer batch = Batches.batch(1000, values);
        Produce.Partition element = new Produce.Partition(
                PARTITION.topic(), PARTITION.partition(), Optional.empty(), batch.remaining(), Optional.empty());
        return call(new Produce.Request(acks, timeoutMs, List.of(element)), Unpooled.wrappedBuffer(batch))
                .partitions
                .get(0);
    }

    Fetch.Records fetch(long offset) {
        Fetch.Partition element = new Fetch.Partition(PARTITION, Optional.empty(), offset, 1 << 20);
        return call(
                        new Fetch.Request(0, 1, 1 << 20, IsolationLevel.READ_UNCOMMITTED, false, List.of(element)),
                        Unpooled.EMPTY_BUFFER)
                .partitions
                .get(0);
    }

    private <R extends ApiMessage> R call(ApiRequest<R> request, ByteBuf attachment) {
        try (Reply<R> reply = connection.call(request, attachment, TIMEOUT).join()) {
            return reply.result();
        }
    }

    @Override
    public void close() {
        connection.close();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
