package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Writes that take long: the memory of the requests that wait is limited. */
final class SlowWritesTest {
    private static final int MAX_BYTES = 1000;

    private final Deque<Runnable> writer = new ArrayDeque<>();
    private final Deque<Runnable> longWriter = new ArrayDeque<>();
    private final WriteOrder order = new WriteOrder(List.of(writer::add), longWriter::add, MAX_BYTES);
    private final RequestStats stats = new RequestStats(System::nanoTime);
    private final List<Object> answers = new ArrayList<>();

    private EmbeddedChannel writeSlowly(int bytes) {
        EmbeddedChannel channel = TestShares.channel();
        return writeSlowly(channel, TestPeer.of(channel), bytes);
    }

    private EmbeddedChannel writeSlowly(EmbeddedChannel channel, Peer peer, int bytes) {
        Exchange<String> exchange = new Exchange<>(
                Client.ofConnection(channel, peer, Client.Notifier.NONE),
                new Answers(),
                Unpooled.wrappedBuffer(new byte[bytes]),
                stats.of("test"),
                stats.nanos());
        order.add(exchange, new WriteOrder.Writes() {
            @Override
            public boolean outliveClient() {
                return false;
            }

            @Override
            public CompletableFuture<?> prepare() {
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public Runnable write(WriteOrder.Slice slice) throws SlowWriteException {
                if (slice == WriteOrder.Slice.INLINE) {
                    throw new SlowWriteException();
                }
                return () -> exchange.reply("written");
            }
        });
        return channel;
    }

    private final class Answers implements Responder<String> {
        @Override
        public Optional<ErrorCode> result(String result, List<LogRegion> regions) {
            answers.add(result);
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            answers.add(failure.code());
        }

        @Override
        public void none() {}
    }

    @Test
    void writesForWhichThereIsNoMemoryAreRefusedUntilOthersAreDone() {
        writeSlowly(2 * MAX_BYTES); // alone it may have any size
        writeSlowly(MAX_BYTES / 2);
        assertThat(answers).containsExactly(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        answers.clear();

        writer.remove().run();
        writeSlowly(MAX_BYTES / 2);

        assertThat(answers).containsExactly("written");
        assertThat(writer).hasSize(1);
    }

    /** The broker would not notice if the client of the first one had gone. */
    @Test
    void aWriteThatHasWaitedForLongIsDroppedWithItsConnectionIfTheClientIsNotRead() {
        EmbeddedChannel ahead = TestShares.channel();
        writeSlowly(ahead, TestPeer.ahead(ahead), 1).advanceTimeBy(6, TimeUnit.SECONDS);
        writeSlowly(1).advanceTimeBy(6, TimeUnit.SECONDS);

        writer.remove().run();
        writer.remove().run();

        assertThat(ahead.isOpen()).isFalse();
        assertThat(answers).containsExactly("written");
    }

    @Test
    void theFirstWriteOfAClientMayTakeVeryLongIfItIsLarge() {
        writeSlowly(1_000_000);

        assertThat(writer).isEmpty();
        assertThat(longWriter).hasSize(1);
    }

    @Test
    void largeWritesLeaveRoomForSmallOnes() {
        for (int i = 0; i < 9; i++) {
            writeSlowly(MAX_BYTES / 5);
        }
        assertThat(writer).hasSize(4);

        writeSlowly(MAX_BYTES / 100);

        assertThat(writer).hasSize(5);
    }

    @Test
    void evenAVeryLargeWriteLeavesRoomForSmallOnes() {
        writeSlowly(3 * MAX_BYTES);

        writeSlowly(MAX_BYTES / 10);

        assertThat(writer).hasSize(2);
    }
}
