package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FirstReadTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        FastThreadLocal.removeAll();
        channel.pipeline()
                .addLast(new FirstRead(new ConnectionMemory(channel, TestPeer.of(channel), new MemoryBudget(1 << 20))));
    }

    @AfterEach
    void disconnect() {
        channel.finishAndReleaseAll();
        FastThreadLocal.removeAll();
    }

    private int received() {
        int bytes = 0;
        for (ByteBuf next = channel.readInbound(); next != null; next = channel.readInbound()) {
            bytes += next.readableBytes();
            next.release();
        }
        return bytes;
    }

    /** As thousands of other new clients would. */
    private void fillTheLoop() {
        for (int i = 0; i < 20; i++) {
            LoopScheduler.useLightly(TimeUnit.MILLISECONDS.toNanos(10), TimeUnit.MILLISECONDS.toNanos(10L * i));
        }
        LoopScheduler.use(this, TimeUnit.MILLISECONDS.toNanos(10));
    }

    @Test
    void theFirstBytesArePassedOnAtOnceIfThereIsTime() {
        channel.writeInbound(Unpooled.buffer().writeZero(10));

        assertThat(received()).isEqualTo(10);
        assertThat(channel.pipeline().get(FirstRead.class)).isNull();
    }

    @Test
    void whoConnectsWithThousandsOfOthersWaitsAndIsNotReadMeanwhile() {
        fillTheLoop();

        channel.pipeline().fireChannelRead(Unpooled.buffer().writeZero(10));

        assertThat(received()).isZero();
        assertThat(channel.config().isAutoRead()).isFalse();
        channel.runScheduledPendingTasks();
        assertThat(received()).isEqualTo(10);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    /** Otherwise thousands of clients that hang up could use up the memory outside the heap. */
    @Test
    void whatAClientSendsThatHangsUpMeanwhileIsNotKeptHere() {
        fillTheLoop();
        channel.pipeline().fireChannelRead(Unpooled.buffer().writeZero(10));

        channel.pipeline().fireChannelRead(Unpooled.buffer().writeZero(60_000));

        assertThat(received()).isEqualTo(60_010);
    }
}
