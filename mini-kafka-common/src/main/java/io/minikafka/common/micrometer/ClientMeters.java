package io.minikafka.common.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The meters of one client in one registry. Not thread-safe.
 *
 * <p>Some names exist for the whole client and also for each topic or partition. The registry gets only the most
 * detailed of them, because Prometheus needs the same tags on all meters of a name, and because a sum would count twice.
 */
final class ClientMeters {
    /** Clients change a registry one at a time, or a name could get meters with different tags. */
    private static final Object CHANGES = new Object();

    private final MeterRegistry registry;
    private final Tags tags;
    private final Map<Metric, Meter> meters = new HashMap<>();
    private Set<Metric> known = Set.of();
    private List<Meter> knownMeters = List.of();

    ClientMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
    }

    /** Adds and removes meters so that they show these metrics. */
    void show(Collection<? extends Metric> metrics) {
        Set<Metric> current = Set.copyOf(metrics);
        // Another client may have removed meters that had the same id as ours, or more detail.
        if (!current.equals(known) || !registry.getMeters().equals(knownMeters)) {
            known = current;
            synchronized (CHANGES) {
                update(current);
                knownMeters = registry.getMeters();
            }
        }
    }

    private void update(Set<Metric> current) {
        for (Metric metric : List.copyOf(meters.keySet())) {
            if (!current.contains(metric)) {
                registry.remove(meters.remove(metric));
            }
        }
        Map<String, Long> mostDetail = new HashMap<>();
        current.forEach(metric -> mostDetail.merge(nameOf(metric), detailOf(metric), Math::max));
        for (Meter meter : registry.getMeters()) {
            long detail = detail(tag -> meter.getId().getTag(tag) != null);
            Long most = mostDetail.computeIfPresent(meter.getId().getName(), (name, own) -> Math.max(own, detail));
            if (most != null && detail < most) {
                registry.remove(meter);
            }
        }
        Set<Meter> registered = Set.copyOf(registry.getMeters());
        meters.values().retainAll(registered);
        for (Metric metric : current) {
            if (detailOf(metric) == mostDetail.get(nameOf(metric))) {
                meters.computeIfAbsent(metric, this::register);
            }
        }
    }

    private Meter register(Metric metric) {
        MetricName name = metric.metricName();
        Tags all = tags;
        for (Map.Entry<String, String> tag : name.tags().entrySet()) {
            all = all.and(tag.getKey().replace('-', '.'), tag.getValue());
        }
        return name.name().endsWith("-total")
                ? FunctionCounter.builder(nameOf(metric), metric, ClientMeters::valueOf)
                        .tags(all)
                        .description(name.description())
                        .register(registry)
                : Gauge.builder(nameOf(metric), metric, ClientMeters::valueOf)
                        .tags(all)
                        .description(name.description())
                        .register(registry);
    }

    private static String nameOf(Metric metric) {
        MetricName name = metric.metricName();
        return ("kafka." + name.group().replace("-metrics", "") + "." + name.name()).replace('-', '.');
    }

    private static long detailOf(Metric metric) {
        return detail(metric.metricName().tags()::containsKey);
    }

    private static long detail(Predicate<String> hasTag) {
        return Stream.of("topic", "partition").filter(hasTag).count();
    }

    private static double valueOf(Metric metric) {
        return ((Number) metric.metricValue()).doubleValue();
    }
}
