package io.minikafka.broker.topic.config;

import io.minikafka.common.api.DescribeConfigs.Entry;
import java.util.List;

/**
 * A config as clients see it.
 *
 * @param synonyms all places that have a value for it; the one that counts is first
 */
public record ConfigView(Entry entry, List<Synonym> synonyms) {
    /** A value in one place, and the name that it has there. */
    public record Synonym(String name, String value, ConfigSource source) {}

    /** A config that has a value in one place only. */
    public static ConfigView of(Entry entry, ConfigSource source) {
        return new ConfigView(entry, List.of(new Synonym(entry.name, entry.value, source)));
    }

    public static List<Entry> entries(List<ConfigView> views) {
        return views.stream().map(ConfigView::entry).toList();
    }
}
