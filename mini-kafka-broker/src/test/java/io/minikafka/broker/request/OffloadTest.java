package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.handler.AlterOffsetsHandler;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Work that one client causes must not hold up the others. */
final class OffloadTest {
    private final EmbeddedChannel channel = TestShares.channel();
    private final Client client = Client.ofConnection(channel, TestPeer.of(channel), Client.Notifier.NONE);
    private final RequestStats stats = new RequestStats(System::nanoTime);
    private final Deque<Runnable> worker = new ArrayDeque<>();
    private final Offload offload = new Offload(List.of(worker::add), worker::add);
    private final List<Object> answers = new ArrayList<>();

    private <R> Exchange<R> exchange() {
        Responder<R> responder = new Responder<>() {
            @Override
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                answers.add(result);
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                answers.add(failure.code());
            }

            @Override
            public void none() {
                answers.add("none");
            }
        };
        Exchange<R> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("test"), stats.nanos());
        exchange.holdRequests();
        return exchange;
    }

    @Test
    void workThatTakesLongLetsOthersHaveTheirTurn() {
        Exchange<String> exchange = exchange();
        AtomicInteger turns = new AtomicInteger();
        offload.run(exchange, Cost.HIGH, () -> {
            if (turns.incrementAndGet() < 3) {
                throw YieldException.sliceOver();
            }
            exchange.reply("done");
        });

        worker.remove().run();
        worker.remove().run();
        assertThat(answers).isEmpty();
        worker.remove().run();

        assertThat(answers).containsExactly("done");
    }

    @Test
    void workThatTurnsOutToBeLongBeginsAnewWhereNobodyWaitsForIt() {
        Deque<Runnable> longWorker = new ArrayDeque<>();
        Exchange<String> exchange = exchange();

        new Offload(List.of(worker::add), longWorker::add).run(exchange, Cost.HIGH, () -> {
            if (!client.mayTakeLong()) {
                throw YieldException.longWork();
            }
            exchange.reply("done");
        });
        worker.remove().run();
        assertThat(worker).isEmpty();
        assertThat(answers).isEmpty();
        longWorker.remove().run();

        assertThat(answers).containsExactly("done");
    }

    @Test
    void aLongPartOfAStreamDoesNotKeepTheRestWaiting() {
        Deque<Runnable> longWorker = new ArrayDeque<>();
        Offload work = new Offload(List.of(worker::add), longWorker::add);
        Runnable part = () -> {
            if (!client.mayTakeLong()) {
                throw YieldException.longWork();
            }
            answers.add("part");
        };

        work.readRecords(client, part);
        worker.remove().run();
        longWorker.remove().run();

        assertThat(answers).containsExactly("part");
        assertThat(worker).isEmpty();
    }

    @Test
    void aLargeRequestIsReadWhenThereIsRoomForItInTheHeap() {
        int large = (int) (Runtime.getRuntime().maxMemory() / 100);
        List<CompletableFuture<String>> served = new ArrayList<>();
        for (int i = 0; i < 3; i++) { // each from a client of its own
            OffloadTest other = new OffloadTest();
            offload.read(other.client, large, Offload.MAX_ELEMENTS, () -> () -> {
                served.add(new CompletableFuture<>());
                other.<String>exchange().replyWith(served.get(served.size() - 1));
            });
        }

        worker.remove().run();
        assertThat(served).hasSize(1);
        assertThat(worker).isEmpty();
        served.get(0).complete("answered");
        worker.remove().run();

        assertThat(served).hasSize(2);
        assertThat(worker).isEmpty();
    }

    /** Two brokers that have no room for more could otherwise wait for each other. */
    @Test
    void aLargeRequestOfAnotherBrokerIsReadAtOnce() {
        int large = (int) (Runtime.getRuntime().maxMemory() / 50);
        OffloadTest other = new OffloadTest();
        offload.read(other.client, large, Offload.MAX_ELEMENTS, () -> other::exchange);
        worker.remove().run(); // is not answered, and keeps the room
        client.named(ClientName.of(Optional.of(ClientName.BROKER), Optional.empty()));

        offload.read(client, large, Offload.MAX_ELEMENTS, () -> () -> answers.add("read"));
        worker.remove().run();

        assertThat(answers).containsExactly("read");
    }

    @Test
    void whatWaitsForAClientThatHasGoneIsDropped() {
        offload.run(exchange(), Cost.HIGH, () -> answers.add("served"));
        offload.run(exchange(), Cost.HIGH, () -> answers.add("served"));

        channel.close();
        client.inFlight().disconnected();
        while (!worker.isEmpty()) {
            worker.remove().run();
        }

        assertThat(answers).containsExactly("none", "none");
    }

    @Test
    void offsetsByTimeAreNotSearchedOnTheEventLoop() {
        AlterOffsets.Partition asked = new AlterOffsets.Partition(
                new TopicPartition("orders", 0), new OffsetTarget(OffsetTarget.Kind.TIME, 1));

        new AlterOffsetsHandler(null, null, null, offload)
                .handle(new AlterOffsets.Request("group", false, List.of(asked)), exchange());

        assertThat(worker).hasSize(1);
        assertThat(answers).isEmpty();
    }

    @Test
    void onlyShortAnswersAreWrittenOnTheEventLoop() {
        writeJson(60_000);
        assertThat(answers).containsExactly(60_002);

        writeJson(3_000_000);
        assertThat(client.inFlight().isOver()).isFalse();
        assertThat(answers).hasSize(1);
        worker.remove().run();

        assertThat(answers).containsExactly(60_002, 3_000_002);
        assertThat(client.inFlight().isOver()).isTrue();
    }

    @Test
    void nothingIsWrittenForAClientThatHasGone() {
        writeJson(3_000_000);
        channel.close();

        worker.remove().run();

        assertThat(answers).containsExactly(0);
    }

    private void writeJson(int characters) {
        String text = "x".repeat(characters);
        offload.largeResponses().write(client, maxBytes -> json(out -> out.writeString(text), maxBytes), written -> {
            ByteBuf answer = written.get();
            answers.add(answer.readableBytes());
            answer.release();
        });
    }

    private static ByteBuf json(Json.Writer value, int maxBytes) {
        ByteBuf out = Unpooled.buffer();
        try {
            Json.write(out, value, maxBytes);
            return out;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
