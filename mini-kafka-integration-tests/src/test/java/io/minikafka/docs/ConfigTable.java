package io.minikafka.docs;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.SettingText;
import java.util.List;
import java.util.Set;

/** Prints keys as a Markdown table for {@code docs/reference/settings.md}. */
final class ConfigTable {
    private static final Set<String> LARGEST = Set.of(
            Integer.toString(Integer.MAX_VALUE), Long.toString(Long.MAX_VALUE), Double.toString(Double.MAX_VALUE));

    private ConfigTable() {}

    static String markdown(List<Key<?>> keys) {
        StringBuilder table = new StringBuilder("| key | default | allowed | meaning |\n|---|---|---|---|\n");
        for (Key<?> key : keys) {
            table.append("| `" + key.name() + "` | " + defaultOf(key) + " | " + allowed(key) + " | " + meaning(key)
                    + " |\n");
        }
        return table.toString();
    }

    private static String defaultOf(Key<?> key) {
        String value = key.defaultText();
        if (value.isEmpty()) {
            return key.required() ? "required" : "none";
        }
        String unit = SettingText.withUnit(key.name(), value).substring(value.length());
        return LARGEST.contains(value) ? "unlimited" : "`" + value + "`" + unit;
    }

    /** Shortens the text of error messages, and omits the bounds that are only those of the type. */
    private static String allowed(Key<?> key) {
        return key.allowed()
                .replaceAll("integer from (\\S+) to " + Integer.MAX_VALUE, "int ≥$1")
                .replaceAll("integer from (\\S+) to " + Long.MAX_VALUE, "long ≥$1")
                .replaceAll("from (\\S+) to " + Double.MAX_VALUE, "≥$1")
                .replaceAll(" ≥(" + Integer.MIN_VALUE + "|" + Long.MIN_VALUE + ")", "")
                .replaceAll("integer from |\\bone of ", "")
                .replace("comma-separated list (may be empty), each:", "list of")
                .replace("comma-separated list, each:", "non-empty list of")
                .replace("text that is not empty", "non-empty text")
                .replace("true or false", "boolean");
    }

    /** Omits a unit with which the name ends. */
    private static String meaning(Key<?> key) {
        return key.meaning().replaceFirst(", in " + key.name().replaceFirst(".*\\.", "") + "(?=[.;]|$)", "");
    }
}
