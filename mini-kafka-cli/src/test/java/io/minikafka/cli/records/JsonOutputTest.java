package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.csv.JsonBuffer;
import io.minikafka.common.rpc.Json;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the fast paths of {@code consume --json} with Jackson, byte for byte. */
final class JsonOutputTest {
    private static final List<String> PIECES = List.of(
            "a", " ", "é", "東", "😀", "\uFFFD", "\u007f", "\\\"", "\\\\", "\\n", "\\b", "\\f", "\\/", "\\u00e9",
            "\\u001f", "\\ud800");
    private static final List<String> LITERALS =
            List.of("0", "-0", "12", "-1.50", "1e5", "1.5E-7", "true", "false", "null");
    private static final String DAMAGE = "{}[],:\"\\ 0.-+e\t\n\r\b\f\0\u001f\u0080\u00c0\u00ed\u00f0\u00ff";

    private final Random random = new Random(Seeds.one());

    @Test
    void theQuickCheckAcceptsOnlyWhatJacksonWritesInTheSameWay() {
        int accepted = 0;
        for (int round = 0; round < 5000; round++) {
            byte[] json = sometimesDamaged("[" + value(3) + "]");

            Optional<String> quick = SimpleJson.withoutWhiteSpace(json, 100).map(bytes -> new String(bytes, UTF_8));

            if (quick.isPresent()) {
                accepted++;
                assertThat(quick).as(new String(json, UTF_8)).isEqualTo(PlainJson.rewritten(json));
            }
        }
        assertThat(accepted).isGreaterThan(1000);
    }

    @Test
    void bothWaysHaveTheSameLimits() {
        for (String json : List.of(
                "[".repeat(100) + "]".repeat(100),
                "[".repeat(101) + "]".repeat(101),
                "[" + "1".repeat(1001) + "]",
                "{\"" + "n".repeat(50_001) + "\":1}")) {
            assertThat(PlainJson.compact(json.getBytes(UTF_8)).map(bytes -> new String(bytes, UTF_8)))
                    .isEqualTo(PlainJson.rewritten(json.getBytes(UTF_8)));
        }
    }

    @Test
    void bytesAreEscapedAsJacksonDoesIt() {
        for (int round = 0; round < 5000; round++) {
            byte[] bytes = sometimesDamaged(value(2));
            String expected = Json.text(out -> {
                out.writeStartObject();
                Json.writeBytes(out, "v", bytes);
                out.writeEndObject();
            });
            JsonBuffer buffer = new JsonBuffer();

            boolean isText = buffer.addUtf8String(bytes);

            assertThat(isText).isEqualTo(expected.startsWith("{\"v\":\""));
            assertThat(new String(buffer.toBytes(), UTF_8))
                    .isEqualTo(isText ? expected.substring("{\"v\":".length(), expected.length() - 1) : "");
        }
    }

    private byte[] sometimesDamaged(String json) {
        byte[] bytes = json.getBytes(UTF_8);
        if (random.nextBoolean()) {
            bytes[random.nextInt(bytes.length)] = (byte) DAMAGE.charAt(random.nextInt(DAMAGE.length()));
        }
        return bytes;
    }

    private String value(int levels) {
        String space = random.nextInt(4) == 0 ? " \n" : "";
        int members = random.nextInt(3);
        return space
                + switch (random.nextInt(levels == 0 ? 2 : 4)) {
                    case 0 -> string();
                    case 1 -> LITERALS.get(random.nextInt(LITERALS.size()));
                    case 2 ->
                        Stream.generate(() -> value(levels - 1))
                                .limit(members)
                                .collect(Collectors.joining(",", "[", "]"));
                    default ->
                        Stream.generate(() -> string() + space + ":" + value(levels - 1))
                                .limit(members)
                                .collect(Collectors.joining(",", "{", "}"));
                }
                + space;
    }

    private String string() {
        return random.ints(random.nextInt(4), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining("", "\"", "\""));
    }
}
