package io.minikafka.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingTextTest {
    @ParameterizedTest
    @CsvSource({
        "retention.ms,604800000,604800000 (7d)",
        "retention.ms,5400000,5400000 (90m)",
        "retention.ms,9223372036854775807,9223372036854775807",
        "retention.ms,-1,-1",
        "retention.ms,0,0",
        "linger.ms,1500,1500",
        "segment.bytes,1073741824,1073741824 (1GiB)",
        "batch.size,16384,16384 (16KiB)",
        "message.max.bytes,1048588,1048588",
        "retention.bytes,-1,-1",
        "num.partitions,1024,1024"
    })
    void timesAndSizesAreShownWithAUnit(String setting, String value, String shown) {
        assertThat(SettingText.withUnit(setting, value)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,7d,604800000",
        "retention.ms,-1,-1",
        "retention.ms,7MB,7MB",
        "segment.bytes,64MiB,67108864",
        "log.cleaner.io.max.bytes.per.second,10MB,10000000",
        "log.cleaner.dedupe.buffer.size,1MiB,1048576",
        "buffer.memory,1KiB,1024",
        "producer_byte_rate,1MB,1000000",
        "client.id,7d,7d",
        "client.id,1MB,1MB"
    })
    void onlyTimesAndSizesAreConverted(String setting, String value, String number) {
        assertThat(SettingText.toNumber(setting, value)).isEqualTo(number);
    }

    @Test
    void theAdviceFitsTheSetting() {
        assertThat(SettingText.advice("retention.ms").orElseThrow()).contains("7d");
        assertThat(SettingText.advice("segment.bytes").orElseThrow()).contains("1GiB");
        assertThat(SettingText.advice("acks")).isEmpty();
    }
}
