package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.LiveRun.State;
import io.minikafka.broker.feature.queue.core.QueueCounts.Totals;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** Applies the outcome of a delivery to its records, and counts the records that are finished. */
final class Outcomes {
    private final Unfinished runs;
    private final Settlement settlement;

    long expired;
    private long accepted;
    private long died;
    private long dropped;

    Outcomes(Unfinished runs, Settlement settlement) {
        this.runs = runs;
        this.settlement = settlement;
    }

    void check(List<Acknowledgement> acknowledgements, long next, QueueSettings settings) {
        if (acknowledgements.size() > Acknowledgement.MAX_IN_CALL) {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    acknowledgements.size() + " ranges are acknowledged at once; allowed: "
                            + Acknowledgement.MAX_IN_CALL);
        }
        long before = -1;
        for (Acknowledgement said : acknowledgements) {
            if (said.first() <= before || said.last() < said.first()) {
                throw BrokerException.ofElement(
                        ErrorCode.KAFKA_INVALID_REQUEST,
                        "the acknowledged offsets " + said.first() + " to " + said.last()
                                + " must ascend, and be above " + before);
            }
            before = said.last();
        }
        acknowledgements.forEach(said -> check(said, next, settings));
    }

    void acknowledge(LiveRun run, Acknowledgement said, QueueSettings settings, QueueTime now) {
        switch (said.type()) {
            case GAP -> finish(run);
            case ACCEPT -> {
                accepted += run.records;
                finish(run);
            }
            case RELEASE -> release(run, said, settings, now);
            case REJECT -> {
                run.failures++;
                die(run, said.reason().isEmpty() ? "a worker rejected it" : said.reason(), settings);
            }
            case RENEW -> runs.move(run, State.HELD, now.steadyMs() + settings.lockMs());
        }
    }

    void timeOut(LiveRun run, QueueSettings settings, QueueTime now) {
        failWithoutVerdict(run, "the lock of the last allowed delivery expired", settings, now);
    }

    void abandon(LiveRun run, QueueSettings settings, QueueTime now) {
        failWithoutVerdict(run, "the worker of the last allowed delivery left", settings, now);
    }

    /** For a new record, before it is admitted. Its copy needs no settlement, because each leader finds the same reason. */
    void dieUndelivered(LiveRun run, String reason) {
        died++;
        runs.markDead(run, reason);
        runs.pages.change(run.first, Page.RUN_BYTES + Page.bytesOf(reason));
        settlement.change();
    }

    void drop(LiveRun run) {
        dropped += run.records;
        finish(run);
    }

    void finish(LiveRun run) {
        settlement.change(run, State.FINISHING, 0);
    }

    Totals totals() {
        return new Totals(accepted, died, dropped, expired);
    }

    private void check(Acknowledgement said, long next, QueueSettings settings) {
        if (said.type() == AcknowledgeType.RENEW && !settings.renewals()) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_RECORD_STATE,
                    "the group renews no lock: share.renew.acknowledge.enable is false");
        }
        if (said.last() >= next) {
            throw notHeld(Math.max(said.first(), next));
        }
        LiveRun run = runs.pages.from(said.first());
        for (; run != null && run.first <= said.last(); run = runs.pages.from(run.last() + 1)) {
            if (run.state != State.FINISHING && !run.isHeldBy(said.holder())) {
                throw notHeld(Math.max(said.first(), run.first));
            }
        }
    }

    private static BrokerException notHeld(long offset) {
        return BrokerException.ofElement(
                ErrorCode.INVALID_RECORD_STATE,
                "the sender does not hold the record at offset " + offset
                        + ": its lock has ended, or it never had one");
    }

    private void release(LiveRun run, Acknowledgement said, QueueSettings settings, QueueTime now) {
        if (said.delayMs() == Acknowledgement.UNTRIED) {
            runs.offer(run);
        } else {
            String reason = said.reason().isEmpty() ? "the last allowed delivery was released" : said.reason();
            fail(run, said.delayMs(), reason, settings, now);
        }
    }

    /** The worker has said nothing about the record, so another one that it held may be the cause. */
    private void failWithoutVerdict(LiveRun run, String reason, QueueSettings settings, QueueTime now) {
        if (run.claim.isAlone() || run.failures + 1 < settings.deliveryLimit()) {
            fail(run, Acknowledgement.BACKOFF, reason, settings, now);
        } else {
            run.failures = (short) Math.max(run.failures, settings.deliveryLimit());
            retry(run, Acknowledgement.BACKOFF, settings, now);
        }
    }

    private void fail(LiveRun run, long delayMs, String reason, QueueSettings settings, QueueTime now) {
        run.failures++;
        if (run.failures >= settings.deliveryLimit()) {
            die(run, reason, settings);
        } else {
            retry(run, delayMs, settings, now);
        }
    }

    private void retry(LiveRun run, long delayMs, QueueSettings settings, QueueTime now) {
        long waitMs =
                Math.min(delayMs < 0 ? settings.backoffMsAfter(run.failures) : delayMs, QueueSettings.MAX_WAIT_MS);
        settlement.change(run, State.FAILING, waitMs == 0 ? 0 : now.wallMs() + waitMs);
    }

    private void die(LiveRun run, String reason, QueueSettings settings) {
        died += run.records;
        if (settings.deadLetters()) {
            runs.markDead(run, reason);
            settlement.change(run, State.FAILING, 0);
        } else {
            drop(run);
        }
    }
}
