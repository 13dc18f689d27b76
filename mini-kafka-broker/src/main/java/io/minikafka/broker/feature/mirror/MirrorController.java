package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls one mirror. It periodically syncs topics, offsets, schemas and ACLs with the source, and takes the steps of a promotion.
 * Each change is conditional or idempotent, so another broker or an abandoned sync may make it at the same time.
 *
 * <p>Threads: the mirror thread.
 */
final class MirrorController {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorController.class);
    private static final long ROUND_MS = 3000;
    private static final long SEALING_ROUND_MS = 200;
    private static final String SEALING = "the brokers here are ending open transactions and writing the copy to disk";

    private final MirrorParts parts;
    private final TargetCluster cluster;
    private final Supplier<CompletableFuture<Reports>> reports;
    private final GroupProgress groups = new GroupProgress();
    private Run run; // null before the first image, and after close
    private SyncProblems last = new SyncProblems();
    private boolean hasSynced;
    private SyncProblems ofSchemas = new SyncProblems();
    private String waitingFor = "";
    private String lastError = "";
    private long lastContactMs = -1;

    MirrorController(MirrorParts parts, Supplier<CompletableFuture<Reports>> reports) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.reports = reports;
    }

    /** Starts over if the mirror's state or settings have changed. The running sync is abandoned, since its source may be gone. */
    void follow(MirrorImage mirror) {
        if (run == null || !run.mirror.hasSameOrders(mirror)) {
            close();
            run = new Run(mirror);
            waitingFor = mirror.state().hasEnded() ? SEALING : PromoteRules.START.waitingFor();
            lastError = "";
            run.round();
        }
    }

    void close() {
        Run closed = run;
        run = null;
        if (closed != null && closed.source != null) {
            closed.source.close();
        }
    }

    JsonObject report() {
        assert cluster.loop().inEventLoop();
        return JsonObject.EMPTY
                .with("name", run.mirror.name())
                .with("waitingFor", waitingFor)
                .with("lastError", lastError)
                .with("warnings", both(SyncProblems::all))
                .with("obstacles", both(SyncProblems::obstacleTexts))
                .with("facts", both(SyncProblems::facts))
                .with("hasLooked", hasSynced)
                .with("deleted", last.deleted)
                .with("groupCount", hasSynced ? last.groups.count() : -1)
                .with("groups", hasSynced ? last.groups.listed() : List.of())
                .with("lastContactMs", lastContactMs)
                .with("offsetsCopiedMs", groups.copiedMs());
    }

    private List<String> both(Function<SyncProblems, List<String>> part) {
        return run.mirror.state().hasEnded()
                ? List.of()
                : ShortLists.merged(List.of(part.apply(last), part.apply(ofSchemas)));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** @param messages null after a failure */
    private static SyncProblems schemaProblems(List<SchemaProblem> messages, Throwable failure) {
        SyncProblems problems = new SyncProblems();
        if (failure != null) {
            problems.delays.add(
                    "schemas are not copied: " + BrokerException.of(failure).getMessage());
        } else {
            messages.forEach(message -> message.addTo(problems));
        }
        return problems;
    }

    /** The rounds for one version of the mirror. */
    private final class Run {
        final MirrorImage mirror;
        final boolean isPromoting;
        Source source; // null before the first sync that needs it
        PromoteRules promotion = PromoteRules.START;
        boolean copiesSchemas;
        long schemasComparedMs = Long.MIN_VALUE; // the start of the last full comparison without problems

        Run(MirrorImage mirror) {
            this.mirror = mirror;
            this.isPromoting = mirror.state() == MirrorState.PROMOTING;
        }

        void round() {
            assert cluster.loop().inEventLoop();
            if (run != this || mirror.state() == MirrorState.PAUSED || mirror.state() == MirrorState.PROMOTED) {
                return;
            }
            CompletableFuture.completedFuture(mirror.state())
                    .thenCompose(state -> state.copies() ? sync() : finish())
                    .whenCompleteAsync((done, failure) -> ended(failure), cluster.loop());
        }

        private void ended(Throwable failure) {
            if (run != this) {
                return;
            }
            String error = failure == null ? "" : BrokerException.of(failure).getMessage();
            if (failure != null && !error.equals(lastError)) {
                LOG.warn(
                        "Mirror {}: {}",
                        mirror.name(),
                        error,
                        BrokerException.of(failure).code() == ErrorCode.INTERNAL_ERROR ? failure : null);
            }
            lastError = error;
            if (failure != null) {
                waitingFor = isPromoting ? error + " (if the source is gone for good, promote with --force)" : error;
            }
            long delayMs = isPromoting ? PromoteRules.QUIET_MS : mirror.state().copies() ? ROUND_MS : SEALING_ROUND_MS;
            PeriodicTasks.once(
                    "steering of a mirror", this::round, cluster.loop(), TimeUnit.MILLISECONDS.toNanos(delayMs));
        }

        private CompletableFuture<Void> sync() {
            if (source == null) {
                source = SourceCheck.open(mirror.source(), mirror.sourceConfig(), cluster.loop());
            }
            Round round = new Round(parts, mirror, source, groups);
            return round.run(reports, () -> lastContactMs = parts.clock().millis())
                    .thenCompose(done -> round.problems.attempt("ACLs are not copied", copyAcls(round.problems)))
                    .thenCompose(done -> checkPromotion(round))
                    .whenComplete((done, failure) -> {
                        // A failed sync must not replace a complete one.
                        if (run == this && (failure == null || !hasSynced)) {
                            last = round.problems;
                            hasSynced = failure == null;
                        }
                    })
                    .thenCompose(done -> run == this && isPromoting ? promote(round) : copyNewSchemas(round));
        }

        private CompletableFuture<?> copyAcls(SyncProblems problems) {
            return mirror.acls()
                    ? source.acls().thenCompose(theirs -> parts.acls().copy(mirror, theirs, problems))
                    : CompletableFuture.completedFuture(null);
        }

        /** Starts to copy new schemas, and does not wait for the result: a large registry takes minutes. */
        private CompletableFuture<Void> copyNewSchemas(Round round) {
            if (run == this && !mirror.schemasFrom().isEmpty() && !copiesSchemas) {
                copiesSchemas = true;
                cluster.onLoop(parts.schemas().copy(mirror, round.sourceTopics, false))
                        .whenComplete((messages, failure) -> {
                            copiesSchemas = false;
                            ofSchemas = schemaProblems(messages, failure);
                        });
            }
            return CompletableFuture.completedFuture(null);
        }

        /** Finds what a promotion waits for. A running mirror needs that only to decide whether repeated jobs are an obstacle. */
        private CompletableFuture<Void> checkPromotion(Round round) {
            SyncProblems problems = round.problems;
            if (run != this || (!isPromoting && problems.repeats.isEmpty())) {
                return CompletableFuture.completedFuture(null);
            }

            long askedMs = nowMs();
            long epochMs = System.currentTimeMillis();
            return round.ends().thenAccept(ends -> {
                promotion = promotion.next(new PromoteRules.SyncResult(
                        round.logs, problems.holdUps(), problems.groupWaits, ends, askedMs, nowMs(), epochMs));
                if (promotion.waitingFor().isEmpty() && hasAllSchemas()) {
                    problems.obstacles.addAll(problems.repeats);
                }
            });
        }

        private CompletableFuture<Void> promote(Round round) {
            if (!promotion.waitingFor().isEmpty()) {
                waitingFor = promotion.waitingFor();
            } else if (!hasAllSchemas()) {
                return compareSchemas(round);
            } else if (!round.problems.repeats.isEmpty()) {
                waitingFor = round.problems.repeats.get(0).text();
            } else {
                return seal();
            }
            return copyNewSchemas(round);
        }

        /** A promotion needs a full comparison after the source's last record. Later copies can still find a problem. */
        private boolean hasAllSchemas() {
            boolean isCurrent = isPromoting ? schemasComparedMs >= promotion.sinceMs() : !copiesSchemas;
            return mirror.schemasFrom().isEmpty()
                    || (isCurrent && ofSchemas.holdUps().isEmpty());
        }

        /** Compares all schemas after the source got its last record. This can take minutes, so another sync precedes the seal. */
        private CompletableFuture<Void> compareSchemas(Round round) {
            long beginMs = nowMs();
            waitingFor = "the last comparison of the schemas";
            return cluster.onLoop(parts.schemas().copy(mirror, round.sourceTopics, true))
                    .handle((messages, failure) -> {
                        ofSchemas = schemaProblems(messages, failure);
                        if (ofSchemas.holdUps().isEmpty()) {
                            schemasComparedMs = beginMs;
                        } else if (run == this) {
                            waitingFor = ofSchemas.holdUps().get(0);
                        }
                        return null;
                    });
        }

        private CompletableFuture<Void> seal() {
            long nowMs = parts.clock().millis();
            return cluster.submit(new MirrorCommand.ChangeState(mirror, MirrorState.SEALING, false, false, nowMs))
                    .thenAccept(image -> {});
        }

        private CompletableFuture<Void> finish() {
            List<TopicImage> topics = cluster.image().topicsOf(mirror.name()).stream()
                    .filter(topic -> topic.mirror().orElseThrow().confirmed())
                    .toList();
            List<TopicPartition> partitions = topics.stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
            return reports.get().thenCompose(all -> {
                List<String> unsealed = PromoteRules.unsealed(partitions, all.logs());
                if (!unsealed.isEmpty()) {
                    waitingFor = SEALING + ", for " + ShortLists.some(unsealed);
                    return CompletableFuture.completedFuture(null);
                }
                CompletableFuture<?> listed = mirror.deleteWhenDone()
                        ? CompletableFuture.completedFuture(null)
                        : cluster.metadata()
                                .submit(new MirrorCommand.ListTopics(
                                        mirror.name(),
                                        mirror.createdMs(),
                                        all.offsets(topics).toStore()));
                return listed.thenCompose(stored -> cluster.submit(new MirrorCommand.Finish(
                                mirror.name(), mirror.createdMs(), parts.clock().millis())))
                        .thenRun(() -> LOG.info("Mirror {} has ended; its topics can be written", mirror.name()));
            });
        }
    }
}
