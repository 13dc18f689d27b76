package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients of one event loop do not read their answers. */
final class UnreadAnswersTest {
    private static final int KB = 1 << 10;

    /** 128 KB for answers, and half of the 896 KB that requests do not use. */
    private final MemoryBudget budget = new MemoryBudget(1 << 20);

    private final EmbeddedChannel ownerOfLoop = new EmbeddedChannel();
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private int connections = 1;

    private EmbeddedChannel answer(String host, int bytes) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(host, 1);
            }

            @Override
            public EventLoop eventLoop() {
                return ownerOfLoop.eventLoop();
            }
        };
        channels.add(channel);
        Peer peer = TestPeer.of(channel);
        SendBuffers.limit(channel, peer, () -> connections);
        channel.pipeline().addLast(new ConnectionMemory(channel, peer, budget));
        ownerOfLoop.freezeTime();
        ownerOfLoop.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.write(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }

    @AfterEach
    void allMemoryIsFreeInTheEnd() {
        channels.forEach(EmbeddedChannel::close);
        ownerOfLoop.runPendingTasks();
        assertThat(budget.held()).isZero();
    }

    @Test
    void theOldestOfTheAddressThatHoldsTheMostLoseTheirConnectionsAtOnce() {
        EmbeddedChannel other = answer("10.0.0.2", 100 * KB);

        for (int i = 0; i < 20; i++) {
            answer("10.0.0.1", 100 * KB);
            assertThat(budget.held()).isLessThanOrEqualTo(576 * KB);
        }

        assertThat(other.isOpen()).isTrue();
        assertThat(channels.subList(1, 17)).noneMatch(EmbeddedChannel::isOpen);
        assertThat(channels.subList(17, 21)).allMatch(EmbeddedChannel::isOpen);
        assertThat(budget.closedCount()).isEqualTo(16);
    }

    @Test
    void oneAnswerMayBeLargerThanTheLimitAndCostsOtherAddressesNothing() {
        answer("10.0.0.2", 100 * KB);
        answer("10.0.0.1", 2000 * KB);

        assertThat(channels).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void aSingleConnectionCannotGetEverMore() {
        EmbeddedChannel channel = answer("10.0.0.1", 500 * KB);

        channel.write(Unpooled.wrappedBuffer(new byte[500 * KB]));
        channel.pipeline().get(ConnectionMemory.class).countResponses();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionGetsItsFullBuffersWhenTheOthersHaveLeft() {
        connections = 1000;
        EmbeddedChannel channel = answer("10.0.0.1", 1);
        assertThat(SendBuffers.share(channel, 256 * KB)).isEqualTo(16 * KB);

        connections = 10;
        channel.pipeline().fireChannelReadComplete();

        assertThat(SendBuffers.share(channel, 256 * KB)).isEqualTo(256 * KB);
    }

    @Test
    void amongThousandsOfConnectionsShortAnswersCountToo() {
        answer("10.0.0.1", 10 * KB);
        assertThat(budget.held()).isZero();

        connections = 1000;
        answer("10.0.0.1", 10 * KB);

        assertThat(budget.held()).isGreaterThanOrEqualTo(10 * KB);
    }
}
