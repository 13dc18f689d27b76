package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.Backup;
import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.common.TopicName;
import io.minikafka.common.api.DescribeTopicRestore;
import io.minikafka.common.api.RestoreTopic;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The restores of topics that this broker runs or takes part in. Its threads are daemons, end when they are idle, and are never
 * interrupted, because that would close the files of a log.
 *
 * <p>Threads: any. The monitor of {@code runs} guards that map.
 */
public final class TopicRestores implements AutoCloseable {
    /** The {@code kind} of each {@code bucketStep} that {@link #serve} takes begins with this. */
    public static final String STEP_PREFIX = "RESTORE_";

    private static final int AT_ONCE = 2;
    private static final int MAX_RUNS = 100;
    private static final long DESCRIBE_WAIT_MS = 500;

    private final ExecutorService runThreads = pool("mini-kafka-bucket-restore", AT_ONCE);
    private final ExecutorService copyThreads = pool("mini-kafka-bucket-restore-copy", AT_ONCE);
    private final ExecutorService downloads =
            pool("mini-kafka-bucket-restore-download", BackupLimits.PARALLEL_REQUESTS);
    private final RestoreParts parts;
    private final RestoreSteps steps;
    private final Map<String, Run> runs = new LinkedHashMap<>(); // by id, oldest first

    private record Run(String id, RestoreRun.Order order, RestoreStatus status) {}

    public TopicRestores(FeatureContext broker, Backup backup) {
        this.parts = new RestoreParts(broker, backup, downloads);
        this.steps = new RestoreSteps(parts, copyThreads);
    }

    /** {@link #MAX_RUNS} bounds the queues. */
    private static ExecutorService pool(String name, int count) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count, count, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), new DefaultThreadFactory(name, true));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Returns the id of a new run, or that of an equal one that has not ended. */
    public String start(RestoreTopic.Request request) {
        String name = request.newName.isEmpty() ? request.topic : request.newName;
        TopicName.check(request.topic);
        TopicName.check(name);
        RestoreRun.Order order = new RestoreRun.Order(
                request.topic, name, request.atMs, request.acceptIncomplete, request.acceptNewReaders, request.dryRun);
        synchronized (runs) {
            return runs.values().stream()
                    .filter(run -> run.order.equals(order) && !run.status.ended.isDone())
                    .findFirst()
                    .orElseGet(() -> add(order))
                    .id;
        }
    }

    private Run add(RestoreRun.Order order) {
        if (runs.size() == MAX_RUNS) {
            Run oldest = runs.values().stream()
                    .filter(run -> run.status.ended.isDone())
                    .findFirst()
                    .orElseThrow(() -> Failures.lasting(
                            MAX_RUNS + " restores are running or waiting, which is the limit; repeat this one later"));
            runs.remove(oldest.id);
        }
        Run run = new Run(UUID.randomUUID().toString(), order, new RestoreStatus(parts.newWaiting()));
        run.status.waiting.because("only " + AT_ONCE + " restores run at a time");
        runThreads.execute(() -> {
            run.status.waiting.progressed();
            new RestoreRun(parts, steps, order, run.status).run();
        });
        runs.put(run.id, run);
        return run;
    }

    /** Completes when the run has ended, or else after a short time. */
    public CompletableFuture<DescribeTopicRestore.Result> describe(String id) {
        Run run;
        synchronized (runs) {
            run = runs.get(id);
        }
        if (run == null) {
            throw new BrokerException(
                    ErrorCode.RESOURCE_NOT_FOUND, "this broker knows no restore with that id; repeat restoreTopic");
        }
        // Unlike a copy of the future, anyOf leaves nothing behind in it after the timeout.
        return CompletableFuture.anyOf(
                        run.status.ended,
                        new CompletableFuture<>().completeOnTimeout("", DESCRIBE_WAIT_MS, TimeUnit.MILLISECONDS))
                .thenApply(waited -> run.status.describe());
    }

    /** Serves the broker that runs a restore. */
    public CompletableFuture<JsonObject> serve(JsonObject step) {
        return steps.serve(step);
    }

    @Override
    public void close() {
        parts.stop();
        List.of(runThreads, copyThreads, downloads).forEach(ExecutorService::shutdown);
    }
}
