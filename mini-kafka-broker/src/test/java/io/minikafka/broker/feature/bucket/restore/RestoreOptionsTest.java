package io.minikafka.broker.feature.bucket.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RestoreOptionsTest {

    @Test
    void otherOptionsAreLeftForTheBroker() {
        RestoreOptions options = RestoreOptions.parse(
                List.of("--broker-id", "1", "--copy", "--topics=orders*,pay.?", "--set", "bucket.url=s3://acme"));

        assertThat(options.brokerOptions()).containsExactly("--broker-id", "1", "--set", "bucket.url=s3://acme");
        assertThat(List.of("orders", "orders-eu", "pay.1", "pay-1", "my-orders"))
                .filteredOn(options::matches)
                .containsExactly("orders", "orders-eu", "pay.1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-01T11:58:00Z",
                "2026-03-01T11:58Z",
                "2026-03-01T12:58:00+01:00",
                "2026-03-01 12:58:00+01:00",
                "2026-03-01 12:58:00 +0100",
                "2026-03-01T06:58:00,000000000-05:00",
                " 2026-03-01 11:58:00 UTC"
            })
    void aTimeMayBeWrittenAsToolsPrintIt(String time) {
        assertThat(RestoreOptions.parse(List.of("--copy", "--at", time))
                        .choice()
                        .atMs())
                .isEqualTo(Instant.parse("2026-03-01T11:58:00Z").toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --broker-id 1 | exactly one of
            --copy --take-over | exactly one of
            --copy --at 2026-03-01T11:58:00 | a time with its zone
            --copy --at yesterday | a time with its zone
            --copy --at | needs a value
            --copy --at 2026-03-01T11:58Z --at 2026-03-01T11:59Z | allowed: once
            --take-over --topics orders | needs --copy
            --copy --topics (a)+ | names of topics
            --copy --max-wait 5m | allowed: seconds
            --copy --accept-loss | needs --partition
            --partition orders | TOPIC-NUMBER
            --partition ../other-0 | TOPIC-NUMBER
            --partition orders-0 --if-empty | neither --at nor --if-empty
            """)
    void wrongOptionsAreRefused(String words, String hint) {
        assertThatThrownBy(() -> RestoreOptions.parse(List.of(words.split(" "))))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(hint);
    }

    @Test
    void anAgeCountsBackFromNow() {
        long before = System.currentTimeMillis();

        long atMs =
                RestoreOptions.parse(List.of("--copy", "--at", "30m")).choice().atMs();

        assertThat(atMs + 1_800_000).isBetween(before, System.currentTimeMillis());
    }
}
