package io.minikafka.formats.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** For {@code fuzz.sh}: texts, descriptors, payloads and JSON. Each is accepted, or refused with a {@link FormatException}. */
public final class ProtobufFuzz {
    private static final List<ProtobufSchema> SCHEMAS =
            Protos.ALL.stream().map(Protos::parse).toList();
    private static final List<String> VALUES = List.of(
            """
            {"who":"Ann","lines":{"a":{"count":"-3"}},"states":[1,7],"weights":[1.5],"at":"2026-01-01T00:00:00Z","note":[{"a":1}],
             "extra":{"@type":"x/shop.v1.Order","account":"1"}}""", "{\"min\":1,\"all\":[{\"not\":{}}]}", "{\"id\":1,\"child\":{\"id\":2},\"labels\":{\"a\":\"b\"}}");

    private ProtobufFuzz() {}

    /** The first byte chooses a sample and its form, the next three where and how many of its bytes the others replace. */
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length < 4) {
            return;
        }
        int sample = (data[0] & 255) % SCHEMAS.size();
        ProtobufSchema schema = SCHEMAS.get(sample);
        switch ((data[0] & 255) / SCHEMAS.size() % 4) {
            case 0 -> schema(new String(change(schema.text().getBytes(UTF_8), data), UTF_8));
            case 1 ->
                schema(Base64.getEncoder()
                        .encodeToString(change(Protos.descriptor(schema).toByteArray(), data)));
            case 2 -> payload(schema, change(schema.encode(VALUES.get(sample), ""), data));
            default -> json(schema, new String(change(VALUES.get(sample).getBytes(UTF_8), data), UTF_8));
        }
    }

    private static byte[] change(byte[] sample, byte[] change) {
        int at = ByteBuffer.wrap(change).getChar(1) % (sample.length + 1);
        int rest = Math.min(at + (change[3] & 255), sample.length);
        byte[] added = Arrays.copyOfRange(change, 4, change.length);
        return ByteBuffer.allocate(at + added.length + sample.length - rest)
                .put(sample, 0, at)
                .put(added)
                .put(sample, rest, sample.length - rest)
                .array();
    }

    private static void schema(String text) {
        ParsedSchema schema;
        try {
            schema = Protos.imported(text, Map.of());
        } catch (FormatException refused) {
            return;
        }
        if (Protos.violation(schema).isPresent()) {
            assertThat(Protos.imported(text + "\n", Map.of()).fingerprint(true)).isEqualTo(schema.fingerprint(true));
            assertThat(schema.serialized()).isNotEmpty();
            schema.whyNotReads(SCHEMAS.get(0));
            payload(schema, new byte[] {0, 8, 1});
            return;
        }
        ProtobufSchema stored = Protos.parse(schema.text());
        assertThat(stored.fingerprint(false)).isEqualTo(schema.fingerprint(false));
        assertThat(stored.whyNotReads(schema)).isEmpty();
        assertThat(Protos.parse(schema.serialized()).fingerprint(true)).as(text).isEqualTo(schema.fingerprint(true));
    }

    private static void payload(ParsedSchema schema, byte[] payload) {
        try {
            schema.decode(ByteBuffer.wrap(payload));
        } catch (FormatException refused) {
            return;
        }
        schema.validate(ByteBuffer.wrap(payload));
    }

    private static void json(ProtobufSchema schema, String json) {
        byte[] payload;
        try {
            payload = schema.encode(json, "");
        } catch (FormatException refused) {
            return;
        }
        schema.validate(ByteBuffer.wrap(payload));
    }
}
