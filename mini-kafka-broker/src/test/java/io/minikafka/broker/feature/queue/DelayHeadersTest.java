package io.minikafka.broker.feature.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.queue.core.QueueSettings;
import io.minikafka.common.record.Header;
import io.minikafka.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DelayHeadersTest {
    private static Header header(String name, String value) {
        return new Header(name, value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "x-delay, 500, 1500",
        "x-delay, ' 500 ', 1500",
        "x-delay, -500, 0",
        "x-delay, 5s, -1",
        "x-delay, '', -1",
        "x-delay, , -1",
        "x-deliver-at, 7000, 7000",
        "x-deliver-at, -7000, 0",
        "x-deliver-at, 1970-01-01T00:00:07Z, 7000",
        "x-deliver-at, 1970-01-01T01:00:07.5+01:00, 7500",
        "x-deliver-at, 1970-01-01T00:00:07, -1",
        "x-deliver-at, +999999999-01-01T00:00:00Z, -1",
        "other, 500, 0"
    })
    void aHeaderGivesTheTimeOfTheFirstDelivery(String name, String value, long dueMs) {
        assertThat(DelayHeaders.dueMs(List.of(header(name, value)), 1000, 0)).isEqualTo(dueMs);
    }

    @Test
    void theLastHeaderCountsAndALongDelayIsCut() {
        List<Header> headers = List.of(header("x-deliver-at", "7000"), header("x-delay", "" + Long.MAX_VALUE));

        assertThat(DelayHeaders.dueMs(headers, 1000, 0)).isEqualTo(1000 + QueueSettings.MAX_WAIT_MS);
    }

    @Test
    void noValueOrTimestampThrowsOrOverflows() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        String letters = "0123456789-+:TZ. é";
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(24), 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
            String value = random.nextBoolean() ? text.toString() : Long.toString(random.nextLong());
            Header header = header(random.nextBoolean() ? "x-delay" : "x-deliver-at", value);

            assertThat(DelayHeaders.dueMs(List.of(header), random.nextLong(), 0))
                    .as("seed " + seed)
                    .isGreaterThanOrEqualTo(DelayHeaders.UNREADABLE);
        }
    }
}
