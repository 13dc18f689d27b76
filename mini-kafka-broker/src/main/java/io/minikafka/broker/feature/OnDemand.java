package io.minikafka.broker.feature;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Builds a value once, when it is first requested.
 *
 * <p>Threads: any. The monitor of {@code lock} guards building and closing, so a value is never built after {@link #close}.
 */
public final class OnDemand<T> implements Supplier<T> {

    private final Supplier<T> factory;
    private final Object lock = new Object();
    private volatile T value; // null until it is built; written under the lock
    private volatile boolean closed; // written under the lock

    /** If {@code factory} throws, the next {@link #get} calls it again. */
    public OnDemand(Supplier<T> factory) {
        this.factory = factory;
    }

    /** After {@link #close}, it throws a {@link BrokerException} with NETWORK_EXCEPTION, which clients retry. */
    @Override
    public T get() {
        if (value != null && !closed) {
            return value;
        }
        synchronized (lock) {
            if (closed) {
                throw new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops");
            }
            if (value == null) {
                value = factory.get();
            }
            return value;
        }
    }

    /** Returns the value without building it. */
    public Optional<T> ifBuilt() {
        return Optional.ofNullable(value);
    }

    /** Passes the value to {@code action} unless this is closed. {@link #close} waits for the action, so it must not block. */
    public void ifOpen(Consumer<T> action) {
        synchronized (lock) {
            if (!closed) {
                action.accept(get());
            }
        }
    }

    /** Returns the value if it was built. The caller has to stop it. */
    public Optional<T> close() {
        synchronized (lock) {
            closed = true;
            return ifBuilt();
        }
    }
}
