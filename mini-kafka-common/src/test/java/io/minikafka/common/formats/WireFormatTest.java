package io.minikafka.common.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WireFormatTest {
    private static final UUID GUID = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");

    @Test
    void thePrefixIsAZeroAndTheId() {
        byte[] written = WireFormat.write(258, hex("cafe"));

        WireFormat.Framed read = WireFormat.VALUE.read(written, List.of()).orElseThrow();

        assertThat(written).isEqualTo(hex("0000000102cafe"));
        assertThat(read.schema).isEqualTo(SchemaId.of(258));
        assertThat(read.payload).isEqualTo(ByteBuffer.wrap(hex("cafe")));
    }

    @Test
    void theLastHeaderGoesFirstAndItsIndexesJoinThePayload() {
        List<Header> headers = List.of(
                new Header("__value_schema_id", hex("0000000009")),
                new Header("__value_schema_id", hex("0100112233445566778899aabbccddeeff" + "0202")),
                new Header("__key_schema_id", hex("0000000007")));
        ByteBuffer data = ByteBuffer.wrap(hex("ff0000000001")).position(1);

        WireFormat.Framed value = WireFormat.VALUE.read(data, headers).orElseThrow();
        WireFormat.Framed key = WireFormat.KEY.read(data, headers).orElseThrow();

        assertThat(value.schema).isEqualTo(SchemaId.of(GUID));
        assertThat(value.payload).isEqualTo(ByteBuffer.wrap(hex("0202" + "0000000001")));
        assertThat(key.schema).isEqualTo(SchemaId.of(7));
        assertThat(key.payload).isEqualTo(ByteBuffer.wrap(hex("0000000001")));
        assertThat(data.position()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000001", "7b7d000000", "0100112233445566778899aabbccddee"})
    void otherBytesNameNoSchema(String bytes) {
        assertThat(WireFormat.VALUE.read(hex(bytes), List.of())).isEmpty();
        assertThat(WireFormat.VALUE.read(hex("01"), List.of(new Header("__value_schema_id", hex(bytes)))))
                .isEmpty();
        assertThat(WireFormat.VALUE.read((byte[]) null, List.of())).isEmpty();
    }

    @Test
    void messageIndexesAreZigzagVarints() {
        assertThat(MessageIndexes.write(0)).isEqualTo(hex("00"));
        assertThat(MessageIndexes.write(1, 0, 64)).isEqualTo(hex("0602008001"));
        assertThat(MessageIndexes.read(ByteBuffer.wrap(hex("00")))).containsExactly(0);
        assertThat(MessageIndexes.read(ByteBuffer.wrap(hex("0602008001")))).containsExactly(1, 0, 64);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "01", "0201", "0400", "0280", "42", "feffffff0f"})
    void indexesThatAreNegativeCutOrTooManyAreRefused(String bytes) {
        assertThatThrownBy(() -> MessageIndexes.read(ByteBuffer.wrap(hex(bytes))))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("message indexes");
    }

    @Test
    void aMissingJarIsNamed() {
        assertThatThrownBy(Formats::load)
                .isInstanceOf(BrokerException.class)
                .hasMessageEndingWith("mini-kafka-formats.jar, which is missing");
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
