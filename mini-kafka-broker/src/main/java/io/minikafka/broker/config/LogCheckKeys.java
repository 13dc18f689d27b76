package io.minikafka.broker.config;

import io.minikafka.broker.log.cleaner.CheckConfig;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.time.Duration;
import java.util.List;

/** The settings of the background check for damaged records. */
final class LogCheckKeys {
    static final Key<Long> RATE = new Key<>(
            "log.check.bytes.per.second",
            "4194304",
            Parser.int64(0, Long.MAX_VALUE),
            "Rate at which the broker reads its logs in the background to find damage, in bytes per second. 0 turns the check off");
    static final Key<Long> INTERVAL_MS = new Key<>(
            "log.check.interval.ms",
            "86400000",
            Parser.int64(1000, Duration.ofDays(365).toMillis()),
            "Pause between two passes of the background check, in ms");
    static final List<Key<?>> KEYS = List.of(RATE, INTERVAL_MS);

    private LogCheckKeys() {}

    static CheckConfig config(Settings settings) {
        return new CheckConfig(settings.get(RATE), settings.get(INTERVAL_MS));
    }
}
