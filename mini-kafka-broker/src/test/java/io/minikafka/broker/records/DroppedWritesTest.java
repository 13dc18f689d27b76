package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DroppedWritesTest {
    private final EmbeddedChannel channel = TestShares.channel();
    private final Client client = Client.ofConnection(channel, TestPeer.of(channel), Client.Notifier.NONE);
    private final RequestStats stats = new RequestStats(System::nanoTime);
    private final Deque<Runnable> slowWriter = new ArrayDeque<>();
    private final WriteOrder order = new WriteOrder(List.of(slowWriter::add), slowWriter::add, 1000);
    private final List<String> events = new ArrayList<>();

    private void add(int acks) {
        Responder<String> responder = new Responder<>() {
            @Override
            public Optional<ErrorCode> result(String result, List<LogRegion> regions) {
                events.add(result);
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                events.add(failure.getMessage());
            }

            @Override
            public void none() {
                events.add("dropped");
            }
        };
        Exchange<String> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("produce"), stats.nanos());
        order.add(exchange, new WriteOrder.Writes() {
            @Override
            public boolean outliveClient() {
                return acks == 0;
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
    }

    /** A client could otherwise leave behind minutes of work. Producers that want no answer close the connection at once. */
    @ParameterizedTest
    @CsvSource({"1, dropped", "0, written"})
    void slowWritesOfAClientThatHasGone(int acks, String outcome) {
        add(acks);
        add(acks);

        channel.close();
        while (!slowWriter.isEmpty()) {
            slowWriter.remove().run();
            channel.runPendingTasks();
        }

        assertThat(events).containsExactly(outcome, outcome);
    }
}
