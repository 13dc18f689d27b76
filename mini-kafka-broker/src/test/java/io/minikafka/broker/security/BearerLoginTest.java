package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class BearerLoginTest {
    /** Each would write a thousand lines to the log. */
    @Test
    void manyFieldsDoNotOverflowTheStack() {
        byte[] message = ("n,,\1" + "a=b\1".repeat(16_000)).getBytes(StandardCharsets.US_ASCII);

        assertThat(new BearerLogin(null, null, "192.0.2.1").next(message)).isCompletedExceptionally();
    }
}
