package io.minikafka.cli.terminal;

import io.minikafka.cli.failure.CliException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The value of an option that names a constant, in upper or lower case. */
public final class Choice {
    private Choice() {}

    /**
     * Returns the constant, or fails with the allowed words.
     *
     * @param more is appended to these
     */
    public static <E extends Enum<E>> E of(String option, String typed, Class<E> type, String more) {
        List<E> all = List.of(type.getEnumConstants());
        return all.stream()
                .filter(one -> one.name().equalsIgnoreCase(typed))
                .findFirst()
                .orElseThrow(() -> CliException.usage(
                        option + " is '" + typed + "'",
                        "allowed: "
                                + all.stream()
                                        .map(one -> one.name().toLowerCase(Locale.ROOT))
                                        .collect(Collectors.joining(", "))
                                + more));
    }
}
