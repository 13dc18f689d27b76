package io.minikafka.broker.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A metric with one meter for each combination of label values. A scrape sets all current values and then calls
 * {@link #endScrape}, which removes the meters that were not set, for example those of a deleted topic.
 *
 * <p>Threads: one.
 */
public final class Family {
    /** A scrape keeps so many values of one metric, the first that it sets, so that many topics or groups cannot fill the heap. */
    public static final int MAX_METERS = 2_000;

    /** The type of the metric. */
    enum Kind {
        COUNTER,
        GAUGE
    }

    /** A meter and its latest value. */
    private static final class Row {
        private Meter meter;
        private double value;
        private long scrape;
    }

    private final MeterRegistry registry;
    private final Kind kind;
    private final String name;
    private final String unit;
    private final String help;
    private final List<String> labels;
    private final Map<List<String>, Row> rows = new HashMap<>();
    private long scrape;
    private int kept; // by this scrape
    private int leftOut;

    /** @param unit the base unit, which is appended to the name; empty for plain numbers */
    Family(MeterRegistry registry, Kind kind, String name, String unit, String help, String... labels) {
        this.registry = registry;
        this.kind = kind;
        this.name = name;
        this.unit = unit;
        this.help = help;
        this.labels = List.of(labels);
    }

    /** Sets a count. It is exact up to 2^53. */
    public void set(long value, String... labels) {
        set((double) value, labels);
    }

    /** Sets the value of one meter. The label values are in the order of the labels. */
    public void set(double value, String... labelValues) {
        List<String> key = List.of(labelValues);
        Row row = rows.get(key);
        if (row == null || row.scrape != scrape) {
            if (kept == MAX_METERS) {
                leftOut++;
                return;
            }
            kept++;
        }
        if (row == null) {
            row = new Row();
            row.meter = register(row, key);
            rows.put(key, row);
        }
        row.value = value;
        row.scrape = scrape;
    }

    /** Counts values that the caller has not even computed. */
    public void leaveOut(int count) {
        leftOut += count;
    }

    private Meter register(Row row, List<String> values) {
        List<Tag> tags = new ArrayList<>();
        for (int i = 0; i < labels.size(); i++) {
            tags.add(Tag.of(labels.get(i), values.get(i)));
        }
        String baseUnit = unit.isEmpty() ? null : unit;
        return kind == Kind.COUNTER
                ? FunctionCounter.builder(name, row, now -> now.value)
                        .description(help)
                        .baseUnit(baseUnit)
                        .tags(tags)
                        .register(registry)
                : Gauge.builder(name, row, now -> now.value)
                        .description(help)
                        .baseUnit(baseUnit)
                        .tags(tags)
                        .strongReference(true)
                        .register(registry);
    }

    /** How many values this scrape has set, with those that are left out. */
    int wanted() {
        return kept + leftOut;
    }

    /** Removes the meters that this scrape did not set. Returns how many values were left out. */
    int endScrape() {
        rows.values().removeIf(row -> {
            boolean gone = row.scrape != scrape;
            if (gone) {
                registry.remove(row.meter);
            }
            return gone;
        });
        scrape++;
        kept = 0;
        int missing = leftOut;
        leftOut = 0;
        return missing;
    }
}
