package io.minikafka.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

final class AbortableTlsSocketsTest {
    @Test
    void theSystemChecksAnIdleConnectionAfterSeconds() throws IOException {
        try (Socket socket = new AbortableTlsSockets().createSocket()) {
            assertThat(socket.getKeepAlive()).isTrue();
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(3);
        }
    }
}
