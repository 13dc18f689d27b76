package io.minikafka.broker.metrics;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.group.GroupObservation;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.api.DescribeHistory;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a sample of all groups every few seconds: always in a broker that runs for long, otherwise only while somebody
 * scrapes the metrics or has the console open.
 *
 * <p>Threads: {@code view} owns everything. Any thread may call {@link #history} and {@link #runAlways}.
 */
public final class Sampler {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Unless it runs always, sampling stops this long after somebody has looked. */
    private static final Duration AFTER_LOOK = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(Sampler.class);

    private final Supplier<CompletableFuture<List<GroupObservation>>> groups;
    private final List<SampleSource> sources = new CopyOnWriteArrayList<>();
    private final List<Consumer<Sample>> listeners = new CopyOnWriteArrayList<>();
    private final Supplier<List<Partition>> partitions;
    private final TimerClock clock;
    private final EventExecutor view;
    private final History history = new History();
    private volatile List<GroupObservation> latest = List.of(); // written by view
    private CompletableFuture<Void> running; // the first sample since sampling started; null while stopped
    private final AtomicBoolean failed = new AtomicBoolean(); // sampling has ended with a failure; set by any thread
    private long wantedUntilNanos;
    private boolean always;

    /** What this broker has at one moment: its replicas, and the groups and queues that it coordinates. */
    public record Sample(
            long timeMs, List<Partition> partitions, List<GroupObservation> groups, List<SampleSource.Queue> queues) {}

    public Sampler(
            Supplier<CompletableFuture<List<GroupObservation>>> groups,
            Supplier<List<Partition>> partitions,
            TimerClock clock,
            EventExecutor view) {
        this.groups = groups;
        this.partitions = partitions;
        this.clock = clock;
        this.view = view;
    }

    /** The groups in the latest sample. */
    List<GroupObservation> groups() {
        return latest;
    }

    /** Includes a feature in all further samples. Any thread may call it. */
    public Sampler with(SampleSource source) {
        sources.add(source);
        return this;
    }

    /** Passes all further samples to {@code listener}, on {@code view}. Any thread may call it. */
    public void onSample(Consumer<Sample> listener) {
        listeners.add(listener);
    }

    /** Samples from now on until the broker stops. The first sample comes after an interval, to leave the start alone. */
    public void runAlways() {
        PeriodicTasks.once(
                clock,
                "first sample of the metrics",
                () -> {
                    always = true;
                    wanted();
                },
                view,
                INTERVAL.toNanos());
    }

    /** Returns the samples of the last minutes, for charts. Starts sampling if it is stopped. */
    public CompletableFuture<DescribeHistory.Result> history() {
        return whenSampled(() -> new DescribeHistory.Result(history.points()));
    }

    /** Runs {@code question} on {@code view} when a sample is available. Starts sampling if it is stopped. */
    public <T> CompletableFuture<T> whenSampled(Supplier<T> question) {
        try {
            return CompletableFuture.supplyAsync(this::wanted, view)
                    .thenCompose(sampled -> sampled)
                    .thenApplyAsync(sampled -> question.get(), view);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(Busy.with("requests for this", e));
        }
    }

    /** Starts sampling if it is stopped. Completes on {@code view} when a sample is available. */
    CompletableFuture<Void> wanted() {
        assert view.inEventLoop();
        wantedUntilNanos = clock.nanos() + AFTER_LOOK.toNanos();
        if (running == null || failed.get()) {
            failed.set(false);
            running = take();
        }
        return running;
    }

    private CompletableFuture<Void> take() {
        CompletableFuture<List<GroupObservation>> read = groups.get();
        for (SampleSource source : sources) {
            read = read.thenCombine(source.read(), (observed, done) -> observed);
        }
        CompletableFuture<Void> taken = read.handleAsync(this::store, view);
        return taken.whenComplete((done, failure) -> failed.compareAndSet(false, failure != null));
    }

    /** Without the groups there is no point: the next one would count all that they have committed before. */
    private Void store(List<GroupObservation> observed, Throwable failure) {
        assert view.inEventLoop();
        if (failure == null) {
            latest = observed;
            Sample sample = new Sample(
                    clock.millis(),
                    partitions.get(),
                    observed,
                    sources.stream()
                            .flatMap(source -> source.nextQueues(clock.millis()).stream())
                            .toList());
            listeners.forEach(listener -> listener.accept(sample));
            history.add(sample);
            sample.partitions().forEach(partition -> partition.fetches.nextSample());
        } else {
            LOG.debug("The groups could not be read", failure);
        }
        try {
            PeriodicTasks.once(clock, "samples of the metrics", this::takeNext, view, INTERVAL.toNanos());
        } catch (RejectedExecutionException e) {
            LOG.debug("The broker stops", e);
        }
        return null;
    }

    private void takeNext() {
        if (!always && clock.nanos() - wantedUntilNanos > 0) {
            running = null;
            return;
        }
        take().exceptionally(failure -> {
            LOG.debug("Sampling stops until somebody looks again", failure);
            return null;
        });
    }
}
