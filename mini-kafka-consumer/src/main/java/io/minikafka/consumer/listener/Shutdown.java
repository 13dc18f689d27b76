package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a listener is stopping, and the first failure that has made it stop.
 *
 * <p>Threads: any.
 */
final class Shutdown {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final ListenerBuilder.Kind kind;
    private final String groupId;
    private final Buffer<?, ?> buffer;
    private final Duration timeout;
    private final AtomicReference<@Nullable Drain> drain = new AtomicReference<>();
    private final AtomicReference<@Nullable ListenerException> failure = new AtomicReference<>();

    Shutdown(ListenerBuilder.Kind kind, String groupId, Buffer<?, ?> buffer, Duration timeout) {
        this.kind = kind;
        this.groupId = groupId;
        this.buffer = buffer;
        this.timeout = timeout;
    }

    void begin() {
        if (kind == ListenerBuilder.Kind.QUEUE) {
            buffer.endDemand();
            drain.compareAndSet(null, Drain.ofJobs(buffer, timeout));
        } else {
            buffer.seal();
            drain.compareAndSet(null, Drain.begin(buffer, task -> true, timeout));
        }
    }

    /** No handler begins after this. The failure is logged too, because an application need not wait for its listener. */
    void fail(String what, Throwable cause) {
        buffer.seal();
        buffer.cancel(task -> true);
        try {
            String message = "the listener of group " + groupId + " stops because " + what + " failed: " + cause;
            if (failure.compareAndSet(null, new ListenerException(message, cause))) {
                LOG.error(message, cause);
            } else {
                LOG.debug(message, cause);
            }
        } finally {
            begin();
        }
    }

    boolean hasBegun() {
        return drain.get() != null;
    }

    /** Whether the listener may close its consumer now. */
    boolean isOver() {
        Drain begun = drain.get();
        if (begun == null) {
            return false;
        }
        boolean over = begun.isOver();
        if (begun.isCatchUpOver()) {
            buffer.seal(); // a late job must not overtake a cancelled one
        }
        return over;
    }

    boolean hasFailed() {
        return failure.get() != null;
    }

    Duration timeout() {
        return timeout;
    }

    void throwFailure() {
        ListenerException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
