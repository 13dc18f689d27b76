package io.minikafka.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
    @Test
    void workThatHangsFailsAndLeavesNoProcess() throws IOException {
        Process hanging = new ProcessBuilder("cat").start();

        assertThatThrownBy(() -> Watchdog.call(
                        Duration.ofMillis(50), () -> hanging.getInputStream().read()))
                .isInstanceOf(TimeoutException.class);

        assertThat(hanging.onExit()).succeedsWithin(Duration.ofSeconds(30));
    }
}
