package io.minikafka.it.durability;

import io.minikafka.broker.metadata.MetadataImage;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** How a change shows. */
sealed interface Effect {
    static Effect has(Call probe, String pattern) {
        return new Shown(probe, Pattern.compile(pattern), true);
    }

    static Effect lacks(Call probe, String pattern) {
        return new Shown(probe, Pattern.compile(pattern), false);
    }

    /** The pattern appears in the response to {@code probe}, whose quotes are left out, or disappears from it. */
    record Shown(Call probe, Pattern pattern, boolean appears) implements Effect {}

    /** Each broker has a file with this text. That is stricter, and also works for what no client can read. */
    record OnEachDisk(String text) implements Effect {}

    /** For a removed broker, which would join again at its start. */
    record InMetadataLog(Predicate<MetadataImage> holds) implements Effect {}

    /** The bucket has a file with this text. */
    record InBucket(String text) implements Effect {}
}
