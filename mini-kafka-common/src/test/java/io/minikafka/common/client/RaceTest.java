package io.minikafka.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RaceTest {
    private static final InetSocketAddress ADDRESS = InetSocketAddress.createUnresolved("broker", 9092);

    private final EventLoop loop = new DefaultEventLoop();

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void assertTold(String expected, ErrorCode... failures) {
        AtomicInteger broker = new AtomicInteger();
        Function<InetSocketAddress, CompletableFuture<Void>> attempt = address -> {
            int number = broker.incrementAndGet();
            return CompletableFuture.failedFuture(new BrokerException(failures[number - 1], "broker " + number));
        };
        List<InetSocketAddress> addresses = Collections.nCopies(failures.length, ADDRESS);
        CompletableFuture<Void> race = CompletableFuture.supplyAsync(
                        () -> Race.run(loop, addresses, attempt, address -> 60_000), loop)
                .thenCompose(result -> result);
        assertThat(race).failsWithin(Duration.ofSeconds(10)).withThrowableThat().withMessageContaining(expected);
    }

    @Test
    void aSlowBrokerWinsAfterTheFinalRefusalOfAnother() {
        AtomicInteger broker = new AtomicInteger();
        Function<InetSocketAddress, CompletableFuture<String>> attempt = address -> switch (broker.incrementAndGet()) {
            case 1 ->
                CompletableFuture.failedFuture(new BrokerException(ErrorCode.SASL_AUTHENTICATION_FAILED, "expired"));
            case 2 -> CompletableFuture.failedFuture(new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "none"));
            default -> CompletableFuture.supplyAsync(() -> "slow", task -> loop.schedule(task, 1, TimeUnit.SECONDS));
        };

        CompletableFuture<String> race = CompletableFuture.supplyAsync(
                        () -> Race.run(loop, Collections.nCopies(3, ADDRESS), attempt, address -> 60_000), loop)
                .thenCompose(result -> result);

        assertThat(race).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("slow");
    }

    @Test
    void theFirstFailureIsTold() {
        assertTold("broker 1", ErrorCode.NETWORK_EXCEPTION, ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NETWORK_EXCEPTION);
    }

    @Test
    void aWrongPasswordIsToldWhicheverBrokersAreDown() {
        assertTold(
                "broker 2",
                ErrorCode.NETWORK_EXCEPTION,
                ErrorCode.SASL_AUTHENTICATION_FAILED,
                ErrorCode.NETWORK_EXCEPTION);
    }
}
