package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metrics.Family;
import io.minikafka.broker.metrics.Meters;
import io.minikafka.broker.metrics.MetricSet;
import io.minikafka.common.mirror.MirrorState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The state of each mirror, and the lag of the mirrored partitions that this broker leads. Threads: any may call {@link #ready}; one
 * scrapes at a time.
 */
final class MirrorMetrics implements MetricSet {
    private final Supplier<Map<String, MirrorImage>> mirrors;
    private final Supplier<CompletableFuture<List<CopyStatus>>> copier;
    private volatile List<CopyStatus> latest = List.of(); // written when the copier has answered

    MirrorMetrics(Supplier<Map<String, MirrorImage>> mirrors, Supplier<CompletableFuture<List<CopyStatus>>> copier) {
        this.mirrors = mirrors;
        this.copier = copier;
    }

    /** While the copier waits for the disk, a scrape gets the previous values. */
    @Override
    public CompletableFuture<Void> ready() {
        return copier.get()
                .thenAccept(now -> latest = now)
                .exceptionally(stopping -> null)
                .copy()
                .completeOnTimeout(null, 1, TimeUnit.SECONDS);
    }

    @Override
    public void addTo(Meters meters) {
        Family state = meters.gauge(
                "minikafka.mirror.state",
                "",
                "1 for the state of the mirror, 0 for the others: running, paused, promoting, sealing, promoted",
                "mirror",
                "state");
        meters.onScrape(() -> mirrors.get().forEach((name, mirror) -> {
            for (MirrorState one : MirrorState.values()) {
                state.set(one == mirror.state() ? 1 : 0, name, one.name().toLowerCase(Locale.ROOT));
            }
        }));
        String[] labels = {"mirror", "topic"};
        Family records = meters.gauge(
                "minikafka.mirror.lag.records",
                "",
                "Offsets by which the copy was behind the source at the last contact",
                labels);
        Family seconds = meters.gauge(
                "minikafka.mirror.lag",
                "seconds",
                "Time for which the slowest partition has been behind the source",
                labels);
        Family contact = meters.gauge(
                "minikafka.mirror.last.contact",
                "seconds",
                "Time since the last response from the source; the maximum over the partitions",
                labels);
        Family failing = meters.gauge(
                "minikafka.mirror.failing.partitions",
                "",
                "Partitions that are stopped or cannot be copied; mirror describe shows the reason",
                labels);
        Family bytes = meters.counter("minikafka.mirror.copied", "bytes", "Bytes copied from the source", labels);
        Family errors = meters.counter(
                "minikafka.mirror.errors", "", "Failed fetches and appends, counted for each partition", labels);
        meters.onScrape(() -> latest.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.mirror(), one.partition().topic())))
                .forEach((key, all) -> {
                    String[] of = key.toArray(String[]::new);
                    if (all.stream().allMatch(one -> one.sourceEndOffset() != CopyStatus.UNKNOWN)) {
                        records.set(
                                all.stream()
                                        .mapToLong(one -> Math.max(0, one.sourceEndOffset() - one.endOffset()))
                                        .sum(),
                                of);
                        seconds.set(
                                all.stream().mapToLong(CopyStatus::lagMs).max().orElse(0) / 1000.0, of);
                    }
                    all.stream()
                            .mapToLong(CopyStatus::lastContactMs)
                            .filter(ms -> ms != CopyStatus.UNKNOWN)
                            .min()
                            .ifPresent(ms -> contact.set(Math.max(0, System.currentTimeMillis() - ms) / 1000.0, of));
                    failing.set(
                            all.stream().filter(one -> !one.error().isEmpty()).count(), of);
                    bytes.set(all.stream().mapToLong(CopyStatus::copiedBytes).sum(), of);
                    errors.set(all.stream().mapToLong(CopyStatus::failures).sum(), of);
                }));
    }
}
