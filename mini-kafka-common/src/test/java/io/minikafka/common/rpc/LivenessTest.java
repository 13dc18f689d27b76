package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LivenessTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<CompletableFuture<Boolean>> probes = new ArrayList<>();
    private long bytesRead;
    private boolean hasCalls = true;
    private boolean dead;
    private final Liveness liveness =
            new Liveness(channel.eventLoop(), () -> bytesRead, () -> hasCalls, this::probe, () -> dead = true);

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @Test
    void aConnectionIsDeadWithinSecondsIfTheProbeSaysSo() {
        liveness.enable();
        pass(3);
        probes.get(0).complete(true);

        pass(2);
        assertThat(dead).isFalse();
        pass(1);
        assertThat(dead).isTrue();
    }

    @Test
    void aBusyBrokerIsNotProbed() {
        liveness.enable();

        for (int i = 0; i < 100; i++) {
            pass(2);
            bytesRead++;
        }

        assertThat(probes).isEmpty();
    }

    @Test
    void aPausedBrokerGetsOneProbeAndKeepsItsConnectionIfItAnswersThatFirst() {
        liveness.enable();
        pass(50);
        probes.get(0).complete(true);
        pass(2);
        bytesRead++;
        pass(3);

        assertThat(probes).hasSize(1);
        assertThat(dead).isFalse();
    }

    @Test
    void bytesThatArriveEndTheProbe() {
        liveness.enable();
        pass(3);

        bytesRead++;
        pass(1);

        assertThat(probes.get(0)).isDone();
    }

    @Test
    void probesThatProveNothingBecomeRare() {
        liveness.enable();

        for (int i = 0; i < 300; i++) {
            pass(1);
            probes.forEach(probe -> probe.complete(false));
        }

        assertThat(probes).hasSizeBetween(2, 8);
        assertThat(dead).isFalse();
    }

    @Test
    void aPauseOfTheClientCountsAsOneSecond() {
        liveness.enable();

        channel.advanceTimeBy(1, TimeUnit.HOURS);
        channel.runScheduledPendingTasks();

        assertThat(probes).isEmpty();
    }

    @Test
    void anOlderBrokerIsNotWatched() {
        liveness.watch();

        assertThat(channel.runScheduledPendingTasks())
                .as("the time until the next timer")
                .isNegative();
    }

    @Test
    void aConnectionWithoutCallsHasNoTimer() {
        liveness.enable();
        hasCalls = false;

        pass(1);

        assertThat(channel.runScheduledPendingTasks())
                .as("the time until the next timer")
                .isNegative();
    }

    private CompletableFuture<Boolean> probe() {
        probes.add(new CompletableFuture<>());
        return probes.get(probes.size() - 1);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }
}
