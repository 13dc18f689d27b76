package io.minikafka.common.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values of settings as people write and read them. The names say which ones are milliseconds or bytes. */
public final class SettingText {
    private static final Pattern BYTES = Pattern.compile(
            ".*\\.bytes(\\.per\\.second)?|.*_byte_rate|.*buffer\\.(memory|size)|batch\\.size|max\\.request\\.size");

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

    private SettingText() {}

    /**
     * Converts a value with a unit to the number that the setting takes: {@code retention.ms} takes {@code 7d}, and {@code
     * segment.bytes} takes {@code 64MiB}. Returns every other value unchanged.
     */
    public static String toNumber(String setting, String value) {
        if (setting.endsWith(".ms")) {
            Optional<Duration> duration = DurationText.parse(value.trim());
            return duration.isPresent() ? Long.toString(duration.get().toMillis()) : value;
        }
        Optional<Long> bytes = BYTES.matcher(setting).matches() ? SizeText.parse(value.trim()) : Optional.empty();
        return bytes.isPresent() ? bytes.get().toString() : value;
    }

    /**
     * Adds what a person reads to a number of milliseconds or bytes: {@code 604800000 (7d)}. Returns every other value unchanged,
     * and those that are no whole number of seconds or KiB.
     */
    public static String withUnit(String setting, String value) {
        return unitText(setting, value).map(unit -> value + " (" + unit + ")").orElse(value);
    }

    /** The reverse of {@link #toNumber}: {@code 7d} for {@code 604800000}. Returns a value unchanged if no unit fits it. */
    public static String shortest(String setting, String value) {
        return unitText(setting, value)
                .filter(text -> toNumber(setting, text).equals(value))
                .orElse(value);
    }

    private static Optional<String> unitText(String setting, String value) {
        if (!NUMBER.matcher(value).matches()) {
            return Optional.empty();
        }
        if (setting.endsWith(".ms")) {
            return DurationText.of(Long.parseLong(value));
        }
        return BYTES.matcher(setting).matches() ? SizeText.of(Long.parseLong(value)) : Optional.empty();
    }

    /** The elements of a list with commas, without the blanks around them and without empty ones. */
    public static List<String> elements(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .collect(Collectors.toUnmodifiableList());
    }

    /** How to write the value of this setting, if it is a time or a size. */
    public static Optional<String> advice(String setting) {
        if (setting.endsWith(".ms")) {
            return Optional.of("times are milliseconds or durations such as " + DurationText.EXAMPLES);
        }
        return BYTES.matcher(setting).matches()
                ? Optional.of("sizes are bytes or have a unit, for example " + SizeText.EXAMPLES)
                : Optional.empty();
    }
}
