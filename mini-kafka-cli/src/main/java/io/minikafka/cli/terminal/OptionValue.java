package io.minikafka.cli.terminal;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.DurationText;
import java.time.Duration;

/** Checks the numbers and times of options. */
public final class OptionValue {
    private OptionValue() {}

    /** Accepts null, which stands for an option that is not given. */
    public static void requireAtLeast(String option, Number value, long min) {
        if (value != null && value.longValue() < min) {
            throw CliException.usage(option + " is " + value, "allowed: " + min + " and above");
        }
    }

    public static Duration positiveTime(String option, String text) {
        return DurationText.parse(text)
                .filter(time -> !time.isZero())
                .orElseThrow(() -> CliException.usage(
                        option + " is '" + text + "'", "allowed: times such as " + DurationText.EXAMPLES));
    }
}
