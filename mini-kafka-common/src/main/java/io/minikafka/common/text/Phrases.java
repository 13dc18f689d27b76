package io.minikafka.common.text;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parts of messages and log lines. */
public final class Phrases {
    private Phrases() {}

    /** Cuts a longer text after {@code maxChars}, and marks the cut with an ellipsis. */
    public static String shortened(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }

    /** a, b and 3 more */
    public static String firstOf(Collection<?> items, int most) {
        return items.stream().limit(most).map(String::valueOf).collect(Collectors.joining(", "))
                + (items.size() > most ? " and " + (items.size() - most) + " more" : "");
    }

    /** A constant as people write it: {@code alter-configs}. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** 1 partition, 2 partitions */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
