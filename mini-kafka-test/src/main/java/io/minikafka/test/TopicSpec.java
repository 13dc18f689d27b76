package io.minikafka.test;

import java.util.OptionalInt;

/** A topic as an annotation names it: {@code orders}, or {@code orders:3} for three partitions. */
record TopicSpec(String name, OptionalInt partitions) {
    static TopicSpec parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            return new TopicSpec(text, OptionalInt.empty());
        }
        try {
            return new TopicSpec(text.substring(0, colon), OptionalInt.of(Integer.parseInt(text.substring(colon + 1))));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "topic \"" + text + "\"; allowed: a name, or a name with a number of partitions, as in orders:3",
                    e);
        }
    }

    /** @param existing the partitions of the topic in a broker; 0 if it has no such topic */
    boolean fits(int existing) {
        return existing == 0 || partitions.orElse(existing) == existing;
    }
}
