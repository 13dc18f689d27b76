package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FieldNamesTest {
    private static final int BITS = 16;

    private static InputStream utf8(String json) {
        return new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
    }

    /** "Aa" and "BB" have the same hash. */
    private static String sameHash(int number) {
        return IntStream.range(0, BITS)
                .mapToObj(bit -> (number >> (BITS - 1 - bit) & 1) == 0 ? "Aa" : "BB")
                .collect(Collectors.joining());
    }

    /** Jackson keeps the names of all clients in one table, and refuses further ones when it is full of such names. */
    @Test
    void namesOfOneClientDoNotMakeRequestsOfOthersFail() {
        String names = names(1800);
        for (int round = 0; round < 50; round++) {
            try {
                Json.readRequest(utf8(names));
            } catch (BrokerException e) {
                // these names may be refused
            }
            for (int i = 0; i < 500; i++) {
                assertThat(Json.readRequest(utf8("{\"" + i + "-" + round + "\":1}")))
                        .isNotNull();
            }
        }
    }

    @Test
    void manySuchNamesDoNotTakeLong() {
        String sameHashes = names(1 << BITS);
        String otherHashes = sameHashes.replace("BB", "Bc");

        assertThat(processorNanos(sameHashes)).isLessThan(10 * processorNanos(otherHashes));
    }

    /** The work of this thread alone, in the best of three runs: a busy machine does not change it. */
    private static long processorNanos(String names) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long best = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            long start = threads.getCurrentThreadCpuTime();
            assertThat(Json.readRequest(utf8(names)).has(sameHash(0))).isTrue();
            best = Math.min(best, threads.getCurrentThreadCpuTime() - start);
        }
        return best;
    }

    /** Such a text is read by other means than a short one. */
    @Test
    void whatIsWrongWithALongTextIsNamed() {
        String spaces = " ".repeat(100_000);

        assertThatThrownBy(() -> Json.readRequest(utf8("{" + spaces + "\"a\" 1}")))
                .hasMessageContaining("not JSON: ")
                .hasMessageContaining("line 1, column 100006");
        byte[] notUtf8 = (spaces + "{\"a\":\"?\"}").getBytes(StandardCharsets.UTF_8);
        notUtf8[notUtf8.length - 3] = (byte) 0xff;
        assertThatThrownBy(() -> Json.readRequest(new ByteArrayInputStream(notUtf8)))
                .hasMessageContaining("not JSON: a character is not UTF-8");
    }

    private static String names(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"" + sameHash(i) + "\":1")
                .collect(Collectors.joining(",", "{", "}"));
    }
}
