package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CompactJsonTest {
    private static final String SAMPLE =
            "{\"id\":17,\"params\":{\"partitions\":[{\"topic\":\"A b\",\"size\":0},{}],\"\":\"\","
                    + "\"all\":[true,false,null,[],-999999999999999999],\"abXc\":1,\"abYc\":2}}";
    private static final String CHARACTERS = "{}[]\",:\\-+.0019eEtfnu/ \n\0\177\303\251";

    /** Each character is one byte. */
    private static Optional<String> read(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return CompactJson.read("request", Arrays.copyOf(bytes, bytes.length + 1))
                .map(Json::text);
    }

    @Test
    void readsAllKindsOfValuesAndNamesWithTheSameHash() {
        assertThat(read(SAMPLE)).contains(SAMPLE);
    }

    @Test
    void declinesATextThatEndsEarly() {
        for (int length = 0; length < SAMPLE.length(); length++) {
            assertThat(read(SAMPLE.substring(0, length))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.5",
                "1e3",
                "01",
                "-",
                "9223372036854775808",
                "\"\\n\"",
                "\"\303\251\"",
                " 1",
                "[1,]",
                "1,",
                "1}",
                "truer"
            })
    void declinesOtherValues(String value) {
        assertThat(read("{\"a\":" + value + "}")).isEmpty();
    }

    @Test
    void declinesARepeatedNameAndMoreFieldsThanItSearches() {
        assertThat(read("{\"a\":1,\"a\":2}")).isEmpty();
        assertThat(read(withFields(FewFields.MAX_FIELDS + 1))).isEmpty();
    }

    @Test
    void findsEachFieldByAnEqualName() {
        byte[] text = (withFields(FewFields.MAX_FIELDS) + "\0").getBytes(StandardCharsets.ISO_8859_1);
        JsonObject object = CompactJson.read("request", text).orElseThrow();

        for (int i = 0; i < 200; i++) {
            assertThat(object.int32("f" + i, 0, 200, -1)).isEqualTo(i < FewFields.MAX_FIELDS ? i : -1);
        }
    }

    private static String withFields(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"f" + i + "\":" + i)
                .collect(Collectors.joining(",", "{", "}"));
    }

    @Test
    void declinesDeepNestingAndWhatIsNoObject() {
        assertThat(read("{\"a\":" + "[".repeat(Json.MAX_DEPTH) + "]".repeat(Json.MAX_DEPTH) + "}"))
                .isEmpty();
        assertThat(read("[]")).isEmpty();
        assertThat(read("null")).isEmpty();
    }

    @Test
    void whateverItAcceptsIsWhatJacksonReads() {
        Seeds.range(500).forAll(inputs -> {
            for (int i = 0; i < 100; i++) {
                String text = inputs.draw(CompactJsonTest::mutated);
                read(text)
                        .ifPresent(found -> assertThat(found)
                                .as("%s", text)
                                .isEqualTo(Json.text(Json.readRequest(
                                        new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1))))));
            }
        });
    }

    private static String mutated(Random random) {
        StringBuilder text = new StringBuilder(SAMPLE);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int at = random.nextInt(text.length());
            int chosen = random.nextInt(CHARACTERS.length());
            text.replace(at, at + random.nextInt(3), CHARACTERS.substring(chosen, chosen + random.nextInt(2)));
        }
        return text.toString();
    }
}
