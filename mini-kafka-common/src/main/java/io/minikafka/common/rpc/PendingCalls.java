package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls of a connection that have no answer yet, and their timers. On the event loop. */
final class PendingCalls {
    private static final Logger LOG = LoggerFactory.getLogger(PendingCalls.class);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Channel channel;
    private final Transfer transfer;
    private final Map<Long, PendingCall<?>> byId = new HashMap<>();
    private LongConsumer onSilence = waitedNanos -> {};
    private long lastId;
    private long highestAnsweredId;
    private long answeredNanos = System.nanoTime();
    private boolean timedOut;
    private boolean throttled; // whether it ever was
    private long throttledUntilNanos;

    PendingCalls(Channel channel, Transfer transfer) {
        this.channel = channel;
        this.transfer = transfer;
    }

    void onSilence(LongConsumer listener) {
        onSilence = listener;
    }

    boolean hasCalls() {
        return !byId.isEmpty();
    }

    boolean hasAnswered() {
        return highestAnsweredId > 0;
    }

    long nextId() {
        return ++lastId;
    }

    /** The call is sent now. */
    void add(long id, PendingCall<?> call) {
        byId.put(id, call);
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(call.request.maxWaitMs());
        startTimer(call, id, waitNanos + SILENCE_NANOS, waitNanos + call.timeoutNanos());
    }

    /** Ignores the answer if its call has failed. */
    void answer(long id, RpcReply reply, Frame frame) {
        PendingCall<?> call = byId.remove(id);
        if (call != null) {
            highestAnsweredId = Math.max(highestAnsweredId, id);
            answeredNanos = System.nanoTime();
            call.answer(reply, frame);
        }
        long throttleMs = reply.throttleTimeMs();
        if (throttleMs > 0) {
            throttle(throttleMs);
        }
    }

    /** A quota is used up, so the broker lets requests wait for so long. They are not late until then. */
    private void throttle(long throttleMs) {
        if (!throttled) {
            throttled = true;
            LOG.info("{} slows this client down, because a quota is used up", channel.remoteAddress());
        }
        throttledUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(throttleMs);
    }

    /** Whether a call without an answer has closed the channel. */
    boolean hasTimedOut() {
        return timedOut;
    }

    void failAll(BrokerException cause) {
        List<PendingCall<?>> failed = new ArrayList<>(byId.values());
        byId.clear();
        failed.forEach(call -> call.fail(cause));
    }

    /** Waits for the call's answer: first until it is late, and then until the timeout. */
    private void startTimer(PendingCall<?> call, long id, long untilSilenceNanos, long untilTimeoutNanos) {
        long delayNanos = Math.min(untilSilenceNanos, untilTimeoutNanos);
        call.waitedNanos += delayNanos;
        call.timer = channel.eventLoop()
                .schedule(() -> late(call, id, untilTimeoutNanos - delayNanos), delayNanos, TimeUnit.NANOSECONDS);
    }

    private void late(PendingCall<?> call, long id, long untilTimeoutNanos) {
        long throttledNanos = throttled ? throttledUntilNanos - System.nanoTime() : 0;
        if (throttledNanos > 0) {
            long moreNanos = Math.max(SILENCE_NANOS, untilTimeoutNanos);
            startTimer(call, id, throttledNanos + SILENCE_NANOS, throttledNanos + moreNanos);
            return;
        }
        long waitedNanos = call.waitedNanos;
        if (waitedNanos >= TimeUnit.MILLISECONDS.toNanos(call.request.maxWaitMs()) + call.timeoutNanos()) {
            call.lastIdInTime = Math.min(call.lastIdInTime, lastId);
        }
        long stalledNanos = stalledNanos(call, id);
        long leftNanos = Math.max(untilTimeoutNanos, call.timeoutNanos() - stalledNanos);
        if (leftNanos > 0) {
            startTimer(call, id, SILENCE_NANOS, leftNanos);
            if (stalledNanos >= SILENCE_NANOS) {
                onSilence.accept(waitedNanos);
            }
        } else if (byId.remove(id) != null) {
            timedOut = true;
            call.fail(new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    call.request.methodName() + " was not answered by " + channel.remoteAddress() + " within "
                            + TimeUnit.NANOSECONDS.toMillis(waitedNanos) + " ms"));
            closeNow(channel);
        }
    }

    /** Bypasses TLS, which would keep a dead connection open while it waits for its last message to leave. */
    static void closeNow(Channel channel) {
        channel.unsafe().close(channel.voidPromise());
    }

    /**
     * For how long nothing has moved that the call may be waiting for: the bytes of a long message, or the answers to earlier calls.
     * Once a call is answered that was sent when this one was overdue, it is not the network that holds this one up.
     */
    private long stalledNanos(PendingCall<?> call, long id) {
        if (highestAnsweredId > call.lastIdInTime) {
            return Long.MAX_VALUE;
        }
        long progressNanos = transfer.progressNanos();
        long nowNanos = System.nanoTime();
        long sinceAnswerNanos = highestAnsweredId < id ? nowNanos - answeredNanos : Long.MAX_VALUE;
        return Math.min(nowNanos - progressNanos, sinceAnswerNanos);
    }
}
