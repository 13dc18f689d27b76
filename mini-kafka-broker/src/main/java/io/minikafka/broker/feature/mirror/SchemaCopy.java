package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.schema.SchemaLeader;
import io.minikafka.broker.metadata.MirrorImage;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Copies the schemas of the mirrors that name a registry, and decides when.
 *
 * <p>Threads: one calls {@link #copy}, and any may call the other methods. The work is done on threads that end when they are idle.
 */
public final class SchemaCopy implements AutoCloseable {
    private static final int THREADS = 4;
    private static final long NEW_VERSIONS_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long EVERYTHING_NANOS = Duration.ofMinutes(5).toNanos();

    private final Supplier<SchemaLeader> here;
    private final ScheduledThreadPoolExecutor threads =
            new ScheduledThreadPoolExecutor(THREADS, new DefaultThreadFactory("mini-kafka-mirror-schemas", true));
    private final Map<String, Run> runs = new HashMap<>(); // the latest of each mirror

    private record Run(
            long createdMs,
            SchemaImport state,
            long stateSinceNanos,
            long startNanos,
            CompletableFuture<List<SchemaProblem>> warnings) {}

    /** @param here supplies this cluster's registry; it is not called until a mirror copies schemas */
    public SchemaCopy(Supplier<SchemaLeader> here) {
        this.here = here;
        threads.setKeepAliveTime(1, TimeUnit.MINUTES);
        threads.allowCoreThreadTimeOut(true);
    }

    /** Tries address, certificate and login. The message of a failure names cause and remedy. */
    public CompletableFuture<Void> check(String url, Map<String, String> sourceConfig) {
        return CompletableFuture.runAsync(() -> new SourceRegistry(url, sourceConfig).subjects(), threads);
    }

    /**
     * Copies what is due, or returns the latest run. The result names what cannot be copied. It fails if a registry cannot be reached.
     *
     * @param topics those of the source
     * @param last whether to compare everything, in a run that begins after this call
     */
    public CompletableFuture<List<SchemaProblem>> copy(MirrorImage mirror, Collection<String> topics, boolean last) {
        long now = System.nanoTime();
        Run before = runs.get(mirror.name());
        runs.values().removeIf(run -> run.warnings.isDone() && now - run.stateSinceNanos > EVERYTHING_NANOS);
        boolean goesOn = !last && runs.containsKey(mirror.name()) && before.createdMs == mirror.createdMs();
        if (goesOn && (!before.warnings.isDone() || now - before.startNanos < NEW_VERSIONS_NANOS)) {
            return before.warnings;
        }
        boolean keepsState = goesOn && !before.warnings.isCompletedExceptionally();
        SchemaImport state = keepsState
                ? before.state
                : before != null && before.createdMs == mirror.createdMs()
                        ? before.state.next(here.get())
                        : new SchemaImport(here.get(), new SchemaProblems(mirror.name()));
        CompletableFuture<List<SchemaProblem>> warnings = (before == null
                        ? CompletableFuture.completedFuture(null)
                        : before.warnings)
                .handleAsync(
                        (ended, failure) ->
                                state.run(new SourceRegistry(mirror.schemasFrom(), mirror.sourceConfig()), topics),
                        threads);
        runs.put(
                mirror.name(),
                new Run(mirror.createdMs(), state, keepsState ? before.stateSinceNanos : now, now, warnings));
        return warnings;
    }

    /** A run that waits for the source ends with its next step. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
