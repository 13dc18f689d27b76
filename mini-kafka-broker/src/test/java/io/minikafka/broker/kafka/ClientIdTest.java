package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ClientIdTest {
    @Test
    void onlyTheBeginningOfALongOneIsKept() {
        ClientId id = new ClientId();
        for (int request = 0; request < 2; request++) {
            ByteBuf frame = Unpooled.buffer().writeShort(32_000);
            frame.writeCharSequence("c".repeat(32_000) + "rest", StandardCharsets.US_ASCII);

            id.read(frame);

            assertThat(id).hasToString("c".repeat(500));
            assertThat(frame.toString(StandardCharsets.US_ASCII)).isEqualTo("rest");
            frame.release();
        }
    }
}
