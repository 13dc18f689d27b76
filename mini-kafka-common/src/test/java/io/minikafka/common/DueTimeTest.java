package io.minikafka.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.record.Header;
import io.minikafka.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DueTimeTest {
    private static final long SENT_MS = Instant.parse("2028-01-31T00:00:00Z").toEpochMilli();

    private static long dueMs(String name, Object value) {
        return DueTime.of(header(name, value), SENT_MS);
    }

    private static Header header(String name, Object value) {
        return new Header(name, value == null ? null : value.toString().getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "' 500 ', PT0.5S",
        "0.1, PT0.001S",
        "90s, PT90S",
        "3660d, P3660D",
        "pt1.5h, PT90M",
        "'PT0,5S', PT0.5S",
        "P2W, P14D",
        "P1M, P29D",
        "P1Y1MT1M, P394DT1M"
    })
    void aDelayCountsFromTheTimestamp(String value, Duration delay) {
        assertThat(dueMs("x-delay", value)).isEqualTo(SENT_MS + delay.toMillis());
    }

    @ParameterizedTest
    @CsvSource({"x-delay, ''", "x-delay,", "x-delay, 0", "x-delay, -500", "x-delay, PT-5S", "x-deliver-at, 0"})
    void someValuesAskForNoDelay(String name, String value) {
        assertThat(dueMs(name, value)).isEqualTo(DueTime.NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "x-delay, soon",
        "x-delay, P",
        "x-delay, PT",
        "x-delay, NaN",
        "x-delay, 1 hour",
        "x-delay, 3661d",
        "x-delay, 1896091200000",
        "x-delay, 2030-01-31T12:00:00Z",
        "x-deliver-at, 1h",
        "x-deliver-at, 3600000",
        "x-deliver-at, 1896091200",
        "x-deliver-at, 1896091200.123",
        "x-deliver-at, 1896091200000000",
        "x-deliver-at, 2030-01-31",
        "x-deliver-at, 2030-01-31T12:00:00",
        "x-deliver-at, +999999999-01-01T00:00:00Z"
    })
    void aDoubtfulValueIsRefusedWithWhatIsAllowed(String name, String value) {
        assertThatThrownBy(() -> dueMs(name, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(name + " is '" + value + "'", "allowed: ");
    }

    @Test
    void whatJavaPrintsIsReadAndNeverEarly() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 1000; i++) {
            Duration delay = Duration.ofNanos(1_000_000 + ((random.nextLong() >>> 7) >> random.nextInt(40)));
            long ms = delay.plusNanos(999_999).toMillis();
            Instant due = Instant.ofEpochMilli(SENT_MS).plus(delay);
            ZoneOffset zone = ZoneOffset.ofHours(random.nextInt(25) - 12);
            String basic =
                    DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSSSSSSSX").format(due.atOffset(zone));

            for (Object value : List.of(ms, (double) ms, delay)) {
                assertThat(dueMs("x-delay", value))
                        .as("seed %d: %s", seed, value)
                        .isBetween(SENT_MS + ms, SENT_MS + ms + 1);
            }
            for (Object value : List.of(SENT_MS + ms, (double) (SENT_MS + ms), due, due.atOffset(zone), basic)) {
                assertThat(dueMs("x-deliver-at", value))
                        .as("seed %d: %s", seed, value)
                        .isEqualTo(SENT_MS + ms);
            }
        }
    }

    @Test
    void noValueOrTimestampOverflowsOrFailsWithoutAReason() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        String letters = "0123456789999-+:PTZYMDHSe. é\0";
        for (int i = 0; i < 5000; i++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "P" : "");
            random.ints(random.nextInt(1 << random.nextInt(8)), 0, letters.length())
                    .forEach(at -> text.append(letters.charAt(at)));
            Header header = header(
                    random.nextBoolean() ? "x-delay" : "x-deliver-at", random.nextBoolean() ? text : random.nextLong());

            try {
                assertThat(DueTime.of(header, random.nextLong()))
                        .as("seed " + seed)
                        .isBetween(0L, 1L << 53);
            } catch (IllegalArgumentException e) {
                assertThat(e).as("seed " + seed).hasMessageContaining("allowed: ");
            }
        }
    }
}
