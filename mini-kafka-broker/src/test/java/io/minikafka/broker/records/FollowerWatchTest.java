package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FollowerWatchTest {
    private final EmbeddedChannel connection = new EmbeddedChannel();
    private boolean isReachable = true;
    private int attempts;
    private final FollowerWatch watch = new FollowerWatch(connection, () -> {
        attempts++;
        return CompletableFuture.completedFuture(isReachable);
    });

    @AfterEach
    void close() {
        connection.finishAndReleaseAll();
    }

    private void look() {
        connection.advanceTimeBy(FollowerWatch.LOOK_MS, TimeUnit.MILLISECONDS);
        connection.runScheduledPendingTasks();
        connection.runPendingTasks();
    }

    @Test
    void aFollowerBehindAFirewallLosesItsConnection() {
        connection.freezeTime();
        watch.start();
        look();
        assertThat(connection.isOpen()).isTrue();
        isReachable = false;

        look();

        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void aBusyOneKeepsItAndOneThatFetchesIsLeftAlone() {
        connection.freezeTime();
        watch.start();
        look();
        watch.fetched();
        look();
        assertThat(attempts).isZero();

        look();
        look();

        assertThat(attempts).isEqualTo(2);
        assertThat(connection.isOpen()).isTrue();
    }
}
