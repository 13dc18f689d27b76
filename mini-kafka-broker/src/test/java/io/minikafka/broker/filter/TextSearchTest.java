package io.minikafka.broker.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TextSearchTest {
    private static boolean matches(String text, byte[] key, byte[] value, List<Header> headers) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[0], Compression.NONE);
        builder.append(0, key, value, headers);
        try (RecordCursor record =
                RecordBatch.at(builder.build(-1, (short) -1, -1), 0).records()) {
            record.next();
            return new TextSearch(text, true).isInStored(record);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aTextIsFoundWhereverItIs() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            String text = ofTwoLetters(random, 1 + random.nextInt(6));
            String value = ofTwoLetters(random, random.nextInt(20));
            assertThat(matches(text, null, bytes(value), List.of()))
                    .as("%s in %s, seed %d", text, value, seed)
                    .isEqualTo(value.contains(text));
        }
    }

    private static String ofTwoLetters(Random random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(random.nextBoolean() ? 'a' : 'b');
        }
        return text.toString();
    }

    @Test
    void keysAndHeadersAreSearchedToo() {
        List<Header> headers = List.of(new Header("name", bytes("content")), new Header("empty", null));

        assertThat(matches("ke", bytes("key"), null, headers)).isTrue();
        assertThat(matches("am", bytes("key"), null, headers)).isTrue();
        assertThat(matches("tent", bytes("key"), null, headers)).isTrue();
        assertThat(matches("value", bytes("key"), null, headers)).isFalse();
    }
}
