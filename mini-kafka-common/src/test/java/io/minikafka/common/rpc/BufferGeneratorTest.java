package io.minikafka.common.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A thread keeps its generator, so no value may show in another one. */
final class BufferGeneratorTest {
    private static final Json.Writer LIST = out -> out.writeArray(new int[] {1, 2}, 0, 2);

    private static String written(Json.Writer value, int maxBytes) throws IOException {
        ByteBuf out = Unpooled.wrappedBuffer(new byte[100]).clear();
        Json.write(out, value, maxBytes);
        return out.toString(UTF_8);
    }

    @Test
    void eachValueHasTheWholeLimitAndNoSeparator() throws IOException {
        assertThat(written(LIST, 5)).isEqualTo("[1,2]");
        assertThat(written(LIST, 5)).isEqualTo("[1,2]");
    }

    @Test
    void aValueThatFailsOrIsIncompleteLeavesNothingBehind() throws IOException {
        assertThatThrownBy(() -> written(LIST, 4)).isInstanceOf(LongJsonException.class);
        assertThat(written(LIST, 5)).isEqualTo("[1,2]");

        Json.Writer failing = out -> {
            out.writeString("secret");
            throw new IOException("it fails");
        };
        assertThatThrownBy(() -> written(failing, 100)).hasMessage("it fails");
        assertThat(written(LIST, 5)).isEqualTo("[1,2]");

        assertThat(written(out -> out.writeStartArray(), 5)).isEqualTo("[]");
        assertThat(written(LIST, 5)).isEqualTo("[1,2]");
    }

    @Test
    void aValueMayWriteAnotherOne() throws IOException {
        Json.Writer outer = out -> {
            out.writeStartArray();
            out.writeString(written(LIST, 5));
            out.writeEndArray();
        };

        assertThat(written(outer, 100)).isEqualTo("[\"[1,2]\"]");
    }
}
