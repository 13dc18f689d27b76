package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClosingLogTest {
    private long nowNanos;
    private final ClosingLog log = new ClosingLog(() -> nowNanos);

    private int lines(int connections) {
        int lines = 0;
        for (int i = 0; i < connections; i++) {
            lines += log.closing("/192.0.2.1:" + i, "this is no TLS") ? 1 : 0;
        }
        return lines;
    }

    @Test
    void strangersCannotFillTheDisk() {
        assertThat(lines(100_000)).isEqualTo(2 * ClosingLog.LINES + 1);
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        assertThat(lines(100_000)).isEqualTo(ClosingLog.LINES + 1);
    }
}
