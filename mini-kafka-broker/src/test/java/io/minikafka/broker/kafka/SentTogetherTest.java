package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.kafka.api.ProduceApi;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.broker.stats.RequestStats;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A waiting fetch gets all records that a producer has sent together, in either protocol. That holds within one time slice, so the clock
 * of these connections stands still.
 */
final class SentTogetherTest {
    private static final int TOGETHER = 60;
    private static final int MAX_BYTES = 1 << 20;

    private final EmbeddedChannel consumer = TestShares.channel();
    private final EmbeddedChannel producer = TestShares.channel();
    private final Dispatcher dispatcher = new Dispatcher(
            new RequestStats(() -> 0),
            new Offload(List.of(Runnable::run), Runnable::run),
            new WaitingRequests(Long.MAX_VALUE));
    private final BatchWriter writer =
            new BatchWriter(MAX_BYTES, BrokerClock.system(), List.of(Runnable::run), Runnable::run, Long.MAX_VALUE);
    private ServedTopics topics;

    @BeforeEach
    void aFetchWaits(@TempDir Path folder) {
        topics = new ServedTopics(folder);
        topics.create("t", 1);
        RecordHandlers.RecordLimits limits = new RecordHandlers.RecordLimits(false, MAX_BYTES, () -> 1L << 30);
        dispatcher.with(new RecordHandlers(null, topics.registry, writer, null, limits, BrokerClock.system()));
        serveJsonRpc(consumer);
        consumer.writeInbound(
                request("fetch", "{'maxWaitMs':60000,'partitions':[{'topic':'t','partition':0,'offset':0}]}"));
        assertThat(consumer.outboundMessages()).isEmpty();

        producer.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object response, ChannelPromise promise) {
                consumer.runPendingTasks(); // its event loop may run between any two requests of the producer
                ctx.write(response, promise);
            }
        });
    }

    @AfterEach
    void close() {
        producer.finishAndReleaseAll();
        consumer.finishAndReleaseAll();
        topics.close();
    }

    @Test
    void withJsonRpc() {
        serveJsonRpc(producer);

        assertAllAreFetched(
                request("produce", "{'partitions':[{'topic':'t','partition':0,'records':[{'value':'v'}]}]}"));
    }

    @Test
    void withKafkasProtocol() {
        TestProduce.serve(producer, dispatcher, new ProduceApi(topics.registry, writer, null, 0));

        assertAllAreFetched(TestProduce.request(batch(), 1));
    }

    private void assertAllAreFetched(ByteBuf produce) {
        producer.writeInbound(
                Unpooled.copiedBuffer(Collections.nCopies(TOGETHER, produce).toArray(ByteBuf[]::new)));
        consumer.runPendingTasks();

        ByteBuf response = (ByteBuf) consumer.outboundMessages().element();
        long logBytes = (long) TOGETHER * batch().remaining();
        assertThat(response.toString(StandardCharsets.UTF_8)).containsPattern("\"size\":" + logBytes + "\\b");
    }

    private void serveJsonRpc(EmbeddedChannel channel) {
        Peer peer = TestPeer.of(channel);
        new RpcService(new JsonRpc(dispatcher), MAX_BYTES)
                .open(channel, peer, new ConnectionMemory(channel, peer, new MemoryBudget(-1)));
    }

    private static ByteBuf request(String method, String params) {
        String text = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        byte[] envelope = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Unpooled.buffer()
                .writeInt(Integer.BYTES + envelope.length)
                .writeInt(envelope.length)
                .writeBytes(envelope);
    }

    private static ByteBuffer batch() {
        return Batches.batch(1000, "v");
    }
}
