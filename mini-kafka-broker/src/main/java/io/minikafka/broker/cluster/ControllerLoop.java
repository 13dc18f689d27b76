package io.minikafka.broker.cluster;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.Decision;
import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Controller} while this broker is the controller of the cluster. It has one entry in the metadata log at a
 * time. Requests that arrive meanwhile are decided together.
 *
 * <p>Threads: {@code thread} owns everything; {@link #ask}, {@link #askAll} and {@link #end} may be called from any thread.
 */
final class ControllerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);
    private static final long RETRY_MS = 100;

    /**
     * What has become of a request.
     *
     * @param version of the metadata that has the decision
     * @param nextProducerId the end of the block of producer ids, if one was reserved
     */
    record Decided(long version, long nextProducerId) {}

    private record Waiting(ControllerRequest request, CompletableFuture<Decided> answer) {}

    private final Controller controller;
    private final QuorumLog log;
    private final Supplier<MetadataImage> applied;
    private final TimerClock clock;
    private final EventExecutor thread;
    private final FailureLog unheard = new FailureLog();
    private List<Waiting> waiting = new ArrayList<>();
    private boolean inFlight;
    private boolean ended;
    private CompletableFuture<Void> resignation = CompletableFuture.completedFuture(null);
    private Future<?> timer; // null before the first decision

    /** @param applied what the log has applied on this broker */
    ControllerLoop(
            Controller controller,
            QuorumLog log,
            Supplier<MetadataImage> applied,
            TimerClock clock,
            EventExecutor thread) {
        this.controller = controller;
        this.log = log;
        this.applied = applied;
        this.clock = clock;
        this.thread = thread;
    }

    void start() {
        thread.execute(this::decide);
    }

    /** Completes when the decision is applied here. Fails with a {@link BrokerException} that says why not. */
    CompletableFuture<Decided> ask(ControllerRequest request) {
        return askAll(List.of(request)).get(0);
    }

    /** The same for requests that are decided together. Each has its own answer. */
    List<CompletableFuture<Decided>> askAll(List<? extends ControllerRequest> requests) {
        List<Waiting> asked = requests.stream()
                .map(request -> new Waiting(request, new CompletableFuture<>()))
                .toList();
        try {
            thread.execute(() -> {
                waiting.addAll(asked);
                decide();
            });
        } catch (RejectedExecutionException e) {
            fail(asked, noController());
        }
        return asked.stream().map(Waiting::answer).toList();
    }

    /** Another broker is the controller now. */
    void end() {
        thread.execute(() -> {
            ended = true;
            decide();
        });
    }

    /** Only on {@code thread}. */
    ReportedDamage damage() {
        return controller.damage();
    }

    /** Only on {@code thread}. */
    ReportedDamage offline(MetadataImage image) {
        return controller.offline(image);
    }

    /** The time since 1970. */
    long nowMs() {
        return clock.millis();
    }

    private static BrokerException noController() {
        return new BrokerException(ErrorCode.NOT_CONTROLLER, "this broker is not the controller any more");
    }

    /** Whoever hears this must take the request for decided, or not. To decide it again would refuse what is done already. */
    private static BrokerException halfDecided() {
        return new BrokerException(
                ErrorCode.COORDINATOR_NOT_AVAILABLE, "another broker has become the controller during this decision");
    }

    private void decide() {
        if (inFlight) {
            return;
        }
        List<Waiting> requests = waiting;
        waiting = new ArrayList<>();
        if (ended) {
            fail(requests, noController());
            return;
        }
        long nowMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos());
        try {
            MetadataImage image = applied.get();
            controller.setVoters(log.voters().keySet());
            Decision decision = controller.decide(
                    image, requests.stream().map(Waiting::request).toList(), nowMs);
            if (decision.changes().isEmpty()) {
                answer(requests, decision, image.version());
            } else {
                append(image, decision.entries(image.version()), 0, requests, decision);
            }
            wakeUpAfter(decision.wakeUpMs() - nowMs);
            resignIfUnheard(nowMs);
        } catch (RuntimeException e) {
            LOG.error("The controller cannot decide about {} requests", requests.size(), e);
            fail(requests, BrokerException.of(e));
            wakeUpAfter(RETRY_MS);
        }
    }

    /**
     * Appends one entry after the other, from {@code next} on.
     *
     * @param before the image on which the controller has decided
     */
    private void append(
            MetadataImage before, List<MetadataEntry> entries, int next, List<Waiting> requests, Decision decision) {
        inFlight = true;
        begin(entries.get(next))
                .whenCompleteAsync(
                        (isApplied, failure) -> {
                            inFlight = false;
                            if (failure != null) {
                                fail(requests, BrokerException.of(failure));
                                wakeUpAfter(RETRY_MS);
                                return;
                            }
                            if (isApplied && next + 1 < entries.size()) {
                                append(before, entries, next + 1, requests, decision);
                                return;
                            }
                            BrokerEvents.between(before, applied.get(), controller::asideReason)
                                    .forEach(LOG::info);
                            if (isApplied) {
                                answer(requests, decision, entries.get(next).base() + 1);
                            } else if (next == 0) {
                                waiting.addAll(0, requests); // another entry came first, so nothing was decided
                            } else {
                                fail(requests, halfDecided());
                            }
                            decide();
                        },
                        thread);
    }

    /** After a failure, the next decision tries it again. */
    private void resignIfUnheard(long nowMs) {
        if (!controller.shouldResign(nowMs)) {
            unheard.succeeded(() -> {});
        } else if (resignation.isDone()) {
            unheard.failed(() ->
                    LOG.warn("The controller resigns, because it gets no heartbeats from a majority of the voters"));
            resignation = log.resign();
        }
    }

    /** An entry that cannot even be written as JSON fails as any other: no later decision may wait for it. */
    private CompletableFuture<Boolean> begin(MetadataEntry entry) {
        try {
            return log.append(entry);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void wakeUpAfter(long delayMs) {
        if (timer != null) {
            timer.cancel(false);
        }
        if (!ended) {
            timer = thread.schedule(this::decide, Math.max(1, delayMs), TimeUnit.MILLISECONDS);
        }
    }

    private static void answer(List<Waiting> requests, Decision decision, long version) {
        for (int i = 0; i < requests.size(); i++) {
            Decision.Answer answer = decision.answers().get(i);
            CompletableFuture<Decided> future = requests.get(i).answer();
            answer.refusal()
                    .ifPresentOrElse(
                            future::completeExceptionally,
                            () -> future.complete(new Decided(version, answer.nextProducerId())));
        }
    }

    private static void fail(List<Waiting> requests, BrokerException failure) {
        requests.forEach(request -> request.answer().completeExceptionally(failure));
    }
}
