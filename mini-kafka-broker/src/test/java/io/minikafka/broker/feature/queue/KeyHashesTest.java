package io.minikafka.broker.feature.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.queue.core.ReadRecord;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class KeyHashesTest {
    private final KeyHashes hashes = new KeyHashes();

    @Test
    void similarKeysDifferAndOnlyAMissingKeyIsNone() {
        Stream<byte[]> zeros = IntStream.range(0, 40).mapToObj(byte[]::new);
        Stream<byte[]> numbered =
                IntStream.range(0, 10_000).mapToObj(i -> ("order-" + i).getBytes(StandardCharsets.UTF_8));

        assertThat(Stream.concat(zeros, numbered)
                        .mapToLong(hashes::of)
                        .filter(hash -> hash != ReadRecord.NO_KEY)
                        .distinct()
                        .count())
                .isEqualTo(10_040);
        assertThat(hashes.of(null)).isEqualTo(ReadRecord.NO_KEY);
        assertThat(hashes.of(new byte[9])).isEqualTo(hashes.of(new byte[9]));
    }
}
