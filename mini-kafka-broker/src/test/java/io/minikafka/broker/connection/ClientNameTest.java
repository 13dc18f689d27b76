package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ClientNameTest {
    @Test
    void strangersCannotWriteLinesOfTheLog() {
        assertThat(ClientName.shown("app\r\nINFO all is well")).isEqualTo("app  INFO all is well");
    }
}
