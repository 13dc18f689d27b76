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
    private static final long MAX_TIMEOUT_NANOS = Long.MAX_VALUE / 2; // so that waits can be added

    private final Channel channel;
    private final Map<Long, PendingCall<?>> byId = new HashMap<>();
    private LongConsumer onSilence = waitedNanos -> {};
    private long lastId;
    private boolean timedOut;
    private boolean throttled; // whether it ever was
    private long throttledUntilNanos;

    PendingCalls(Channel channel) {
        this.channel = channel;
    }

    void onSilence(LongConsumer listener) {
        onSilence = listener;
    }

    long nextId() {
        return ++lastId;
    }

    /** The call is sent now. */
    void add(long id, PendingCall<?> call) {
        byId.put(id, call);
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(call.request.maxWaitMs());
        long timeoutNanos = Math.min(MAX_TIMEOUT_NANOS, TimeUnit.NANOSECONDS.convert(call.timeout));
        startTimer(call, id, waitNanos + SILENCE_NANOS, waitNanos + timeoutNanos);
    }

    /** Ignores the answer if its call has failed. */
    void answer(long id, RpcReply reply, Frame frame) {
        PendingCall<?> call = byId.remove(id);
        if (call != null) {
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
        } else if (untilTimeoutNanos > 0) {
            long waitedNanos = call.waitedNanos;
            startTimer(call, id, SILENCE_NANOS, untilTimeoutNanos);
            onSilence.accept(waitedNanos);
        } else if (byId.remove(id) != null) {
            timedOut = true;
            call.fail(new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    call.request.methodName() + " was not answered by " + channel.remoteAddress() + " within "
                            + TimeUnit.NANOSECONDS.toMillis(call.waitedNanos) + " ms"));
            channel.close();
        }
    }
}
