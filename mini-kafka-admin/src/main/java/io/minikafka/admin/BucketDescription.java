package io.minikafka.admin;

import io.minikafka.common.api.DescribeBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state of the backup in a bucket. Immutable. */
public final class BucketDescription {
    private final DescribeBucket.Result result;
    private final Map<String, Long> bytesByTopic;

    BucketDescription(DescribeBucket.Result result) {
        this.result = result;
        Map<String, Long> byTopic = new TreeMap<>();
        result.topics.forEach(topic -> byTopic.put(topic.name, topic.bytes));
        this.bytesByTopic = Collections.unmodifiableMap(byTopic);
    }

    /** The value of the broker setting {@code bucket.url}. It is empty if only other brokers have one, which is a fault. */
    public String url() {
        return result.url;
    }

    /** A restore has everything that was committed before this time. Empty if the broker does not know it yet. */
    public Optional<Instant> savedUpTo() {
        return Values.time(result.savedUpToMs);
    }

    /** The time of the oldest restore point that is kept. Empty if the broker does not know it yet. */
    public Optional<Instant> restorableFrom() {
        return Values.time(result.restorableFromMs);
    }

    /** For how long changes may have been unsaved. Zero if the broker found no changes when it last looked. */
    public Duration unsavedFor() {
        return Duration.ofMillis(result.unsavedMs);
    }

    /** The size of the records of all topics in the newest restore point. */
    public long bytes() {
        return result.bytes;
    }

    /** The same for each topic that the user may describe, in the order of their names. */
    public Map<String, Long> bytesByTopic() {
        return bytesByTopic;
    }

    /** The problems that need an operator, each with its remedy. */
    public List<String> faults() {
        return result.faults;
    }

    /** The problems that may end without an operator, and past events that an operator should know of. */
    public List<String> warnings() {
        return result.warnings;
    }

    /** When the broker last finished reading the backup back. Empty if it never has. */
    public Optional<Instant> verifiedAt() {
        return Values.time(result.verifiedMs);
    }

    /** How many missing or damaged objects that verification found. {@link #faults} names those that could not be uploaded again. */
    public long damagedObjects() {
        return result.damagedObjects;
    }

    @Override
    public String toString() {
        return url() + ": " + bytes() + " bytes, saved up to "
                + savedUpTo().map(Instant::toString).orElse("an unknown time") + ", faults " + faults() + ", warnings "
                + warnings();
    }
}
