package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.kafka.api.FetchApi;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.RequestFlow;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.stats.RequestStats;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KafkaConnectionTest {
    private final KafkaConnection connection = new KafkaConnection(null, null, null, null, null, null);

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, true",
        "OFFSET_COMMIT, true",
        "LEAVE_GROUP, true",
        "CONSUMER_GROUP_HEARTBEAT, true",
        "END_TXN, true",
        "JOIN_GROUP, false",
        "METADATA, false"
    })
    void whatClientsSendLastIsServedAlthoughTheyHaveGone(KafkaApi api, boolean isServed) {
        ByteBuf frame = Unpooled.wrappedBuffer(new byte[20]).setShort(0, api.key);

        assertThat(connection.outlivesSender(frame)).isEqualTo(isServed);
    }

    /** A large request is served later than it comes. */
    @Test
    void aFetchOfAClientThatHasGoneTakesNoRoomForSessions() {
        EmbeddedChannel channel = TestShares.channel();
        Peer peer = TestPeer.of(channel);
        Client client = Client.ofConnection(channel, peer, Client.Notifier.NONE);
        KafkaHandlers handlers = new KafkaHandlers(new Dispatcher(
                new RequestStats(System::nanoTime),
                new Offload(List.of(Runnable::run), Runnable::run),
                new WaitingRequests(Long.MAX_VALUE)));
        new FetchApi(null, System::nanoTime).addTo(handlers);
        SessionBudget sessions = new SessionBudget(1);
        AtomicReference<KafkaConnection> served = new AtomicReference<>();
        new RequestFlow<ByteBuf>(
                channel, peer, new ConnectionMemory(channel, peer, new MemoryBudget(-1)), client, flow -> {
                    served.set(new KafkaConnection(channel, client, handlers, sessions, null, flow));
                    return served.get();
                });
        channel.close();
        served.get().gone();

        served.get().serve(fetch());

        assertThat(sessions.resized(0, 1)).isTrue();
    }

    /** Of one partition, in version 4. */
    private static ByteBuf fetch() {
        ByteBuf frame = Unpooled.buffer();
        frame.writeShort(KafkaApi.FETCH.key).writeShort(4).writeInt(1).writeShort(-1); // without a client id
        frame.writeInt(-1).writeInt(1000).writeInt(1).writeInt(1 << 20).writeByte(0); // replica, limits, isolation
        frame.writeInt(1).writeShort(1).writeByte('t'); // a topic
        return frame.writeInt(1).writeInt(0).writeLong(0).writeInt(1 << 20); // and its partition
    }
}
