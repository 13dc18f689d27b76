package io.minikafka.common;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Identifies a {@link Metric}. Two names are equal if they differ at most in their descriptions. Immutable. */
@NullMarked
public final class MetricName {
    private final String name;
    private final String group;
    private final String description;
    private final Map<String, String> tags;

    public MetricName(String name, String group, String description, Map<String, String> tags) {
        this.name = Objects.requireNonNull(name, "name");
        this.group = Objects.requireNonNull(group, "group");
        this.description = Objects.requireNonNull(description, "description");
        this.tags = Collections.unmodifiableMap(new LinkedHashMap<>(tags));
    }

    /** For example {@code record-send-rate}. */
    public String name() {
        return name;
    }

    /** For example {@code producer-metrics}. */
    public String group() {
        return group;
    }

    public String description() {
        return description;
    }

    /** The {@code client-id}, and for some metrics the {@code topic} and the {@code partition}. */
    public Map<String, String> tags() {
        return tags;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof MetricName)) {
            return false;
        }
        MetricName that = (MetricName) other;
        return name.equals(that.name) && group.equals(that.group) && tags.equals(that.tags);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, group, tags);
    }

    @Override
    public String toString() {
        return group + ":" + name + tags;
    }
}
