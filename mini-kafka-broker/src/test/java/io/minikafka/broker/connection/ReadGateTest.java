package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.EnumSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ReadGateTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ReadGate gate = new ConnectionMemory(channel, TestPeer.of(channel), new MemoryBudget(1 << 20)).gate();

    @AfterEach
    void disconnect() {
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @EnumSource(Reason.class)
    void aPauseEndsOnlyWithItsOwnReason(Reason reason) {
        gate.pause(reason);

        for (Reason other : EnumSet.complementOf(EnumSet.of(reason))) {
            gate.pause(other);
            gate.resume(other);
            assertThat(channel.config().isAutoRead()).as("after %s", other).isFalse();
        }

        gate.resume(reason);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Reason.class)
    void pausesForOneReasonAreNotCounted(Reason reason) {
        gate.pause(reason);
        gate.pause(reason);

        gate.resume(reason);

        assertThat(channel.config().isAutoRead()).isTrue();
    }
}
