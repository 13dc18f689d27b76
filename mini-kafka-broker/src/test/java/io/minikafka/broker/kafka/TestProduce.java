package io.minikafka.broker.kafka;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.kafka.api.ProduceApi;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.RequestFlow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;

/** Kafka's Produce API on an embedded channel. */
final class TestProduce {
    static final int MAX_BYTES = 8 << 20;

    private TestProduce() {}

    static void serve(EmbeddedChannel producer, Dispatcher dispatcher, ProduceApi api) {
        KafkaHandlers handlers = new KafkaHandlers(dispatcher);
        api.addTo(handlers);
        Peer peer = TestPeer.of(producer);
        Client client = Client.ofConnection(producer, peer, Client.Notifier.NONE);
        ConnectionMemory memory = new ConnectionMemory(producer, peer, new MemoryBudget(-1));
        KafkaFrames frames = new KafkaFrames(MAX_BYTES, memory.buffers());
        RequestFlow<ByteBuf> flow = new RequestFlow<>(
                producer,
                peer,
                memory,
                client,
                requests -> new KafkaConnection(producer, client, handlers, new SessionBudget(0), frames, requests));
        producer.pipeline().addLast(frames, flow);
    }

    /** A request in version 3 that has the batch so many times, for partition 0 of topic t. */
    static ByteBuf request(ByteBuffer batch, int count) {
        ByteBuf frame = Unpooled.buffer().writeInt(0);
        frame.writeShort(KafkaApi.PRODUCE.key).writeShort(3).writeInt(1).writeShort(-1); // without a client id
        frame.writeShort(-1).writeShort(-1).writeInt(60_000); // no transaction, acks=all, timeout
        frame.writeInt(1).writeShort(1).writeByte('t'); // a topic
        frame.writeInt(count);
        for (int i = 0; i < count; i++) {
            frame.writeInt(0).writeInt(batch.remaining()).writeBytes(batch.duplicate());
        }
        return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }
}
