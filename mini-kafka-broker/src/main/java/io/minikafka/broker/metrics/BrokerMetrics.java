package io.minikafka.broker.metrics;

import io.minikafka.broker.http.MetricsSource;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Builds the response of {@code /metrics} from the metrics of each feature. The first scrape loads the metrics library, so a
 * broker that nobody looks at only pays for its counters.
 *
 * <p>Threads: any may call {@link #scrape}. {@code view} serves one scrape after the other. Any thread may add a feature, also
 * after the first scrape.
 */
public final class BrokerMetrics implements MetricsSource, AutoCloseable {
    private static final int MAX_WAIT_SECONDS = 3;

    private final EventExecutor view;
    private final List<MetricSet> features = new CopyOnWriteArrayList<>();
    private int declared; // how many of the features are in meters; owned by view
    private volatile Meters meters; // null before the first scrape; written on view

    public BrokerMetrics(EventExecutor view) {
        this.view = view;
    }

    public BrokerMetrics with(MetricSet feature) {
        features.add(feature);
        return this;
    }

    @Override
    public String contentType() {
        return "text/plain; version=0.0.4; charset=utf-8";
    }

    /**
     * Returns all metrics as text. Those of groups may be some seconds old. Completes on any thread, and fails with a
     * {@link RejectedExecutionException} if the broker stops.
     */
    @Override
    public CompletableFuture<String> scrape() {
        return CompletableFuture.supplyAsync(this::ready, view)
                .thenCompose(ready -> ready)
                .thenApplyAsync(ready -> text(), view);
    }

    /** A coordinator may be waiting for a hanging disk. Its metrics then keep their last values. */
    private CompletableFuture<Void> ready() {
        return CompletableFuture.allOf(features.stream().map(MetricSet::ready).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private String text() {
        assert view.inEventLoop();
        if (meters == null) {
            meters = new Meters();
        }
        while (declared < features.size()) {
            features.get(declared++).addTo(meters);
        }
        return meters.text();
    }

    /** The series that the largest metric wanted at the last scrape; 0 before the first. On any thread. */
    public int mostSeries() {
        Meters used = meters;
        return used == null ? 0 : used.mostSeries();
    }

    /** Stops all measurements. Called after the last scrape. */
    @Override
    public void close() {
        Meters used = meters;
        if (used != null) {
            used.close();
        }
    }
}
