package io.minikafka.broker.metrics;

import io.minikafka.broker.stats.Durations;
import io.minikafka.broker.stats.RequestStats;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The metrics of requests, by method. */
public record RequestMetrics(RequestStats stats) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        Family requests = meters.counter(
                "minikafka.requests",
                "",
                "Completed requests, by method and by the first error in the response (NONE on success)",
                "method",
                "error");
        meters.onScrape(() -> stats.all()
                .forEach(method -> method.outcomes((error, count) -> requests.set(count, method.name(), error))));
        meters.counter(
                "minikafka.produce.batching.pauses",
                "",
                "Responses whose throttle time is produce.batching.pause.ms, and not caused by a quota",
                stats::batchingPauses);
        meters.histogram(
                "minikafka_request_duration_seconds",
                "Time from reading a request to its response, excluding the time that a fetch waits for records",
                "method",
                this::durations);
    }

    /** The methods that were called. */
    private Map<String, Durations> durations() {
        Map<String, Durations> durations = new LinkedHashMap<>();
        for (RequestStats.OfMethod method : stats.all()) {
            if (Arrays.stream(method.durations().counts()).anyMatch(count -> count > 0)) {
                durations.put(method.name(), method.durations());
            }
        }
        return durations;
    }
}
