package io.minikafka.broker;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.QuorumJar;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metrics.BrokerMetrics;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.start.BrokerStart;
import io.minikafka.broker.start.BrokerState;
import io.minikafka.broker.start.BudgetStart;
import io.minikafka.broker.start.DirectoryRestoredException;
import io.minikafka.broker.start.Teardown;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A running broker. {@link BrokerStart} builds its parts; {@link #close} stops them in the opposite order.
 *
 * <p>Threads: one thread starts it. {@link #close} may be called from any thread, also repeatedly.
 */
public final class Broker implements AutoCloseable {
    private final BrokerStart.Started started;

    private Broker(BrokerStart.Started started) {
        this.started = started;
    }

    /** Starts with the local file system and clock. Returns when the port is bound. */
    public static Broker start(BrokerConfig config) throws IOException {
        return start(config, FileSystem.local(), BrokerClock.system());
    }

    /**
     * Starts a broker.
     *
     * @throws BrokerException if the data folder is in use or cannot be read, with the reason
     * @throws IOException if the port cannot be bound
     */
    public static Broker start(BrokerConfig config, FileSystem files, BrokerClock clock) throws IOException {
        return start(config, files, clock, Optional.empty());
    }

    /** The same, with a hook through which a test sees and changes how requests are served. */
    public static Broker start(BrokerConfig config, FileSystem files, BrokerClock clock, Optional<RequestHook> hook)
            throws IOException {
        return start(config, files, clock, hook, LoginPolicy.OPEN);
    }

    /** The same, with permissions that the caller decides about. */
    public static Broker start(
            BrokerConfig config, FileSystem files, BrokerClock clock, Optional<RequestHook> hook, LoginPolicy logins)
            throws IOException {
        return start(
                config,
                files,
                clock,
                hook,
                logins,
                () -> QuorumJar.opener()); // a method reference would load the class at each start
    }

    /** The same, with a metadata log for tests. */
    static Broker start(
            BrokerConfig config,
            FileSystem files,
            BrokerClock clock,
            Optional<RequestHook> hook,
            LoginPolicy logins,
            Supplier<QuorumLog.Opener> opener)
            throws IOException {
        Teardown teardown = new Teardown();
        try {
            return new Broker(new BrokerStart(config, files, clock, hook, logins, teardown).run(opener));
        } catch (DirectoryRestoredException e) {
            teardown.close();
            return start(config, files, clock, hook, logins, opener);
        } catch (Throwable t) {
            teardown.close();
            throw t;
        }
    }

    /** See {@link BrokerStart#check}. */
    static void check(BrokerConfig config) throws IOException {
        try (Teardown teardown = new Teardown()) {
            new BrokerStart(
                            config,
                            FileSystem.local(),
                            BrokerClock.system(),
                            Optional.empty(),
                            LoginPolicy.OPEN,
                            teardown)
                    .check(QuorumJar::opener);
        }
    }

    /** The address of the listening socket. */
    public InetSocketAddress address() {
        return started.address();
    }

    public String clusterId() {
        return started.clusterId();
    }

    /** What the broker holds, for a test in the same process. */
    public BrokerState state() {
        return started.state();
    }

    void watchHeap() {
        started.context().features.budgets.add(BudgetStart.heap());
    }

    /** The metadata as this broker knows it, for a test in the same process. */
    MetadataStore metadata() {
        return started.metadata();
    }

    /** The metrics, for a broker that runs inside another program. */
    public BrokerMetrics metrics() {
        return started.context().metrics;
    }

    /**
     * Starts a thread that watches the others, and the port, until the broker is closed, and keeps the history for the
     * console's charts. To be called once, for a broker that has to run for long. The future completes with the reason when
     * the broker cannot go on, for example because one of its threads has ended. The broker does not close itself; whoever
     * started it should close it and start another.
     */
    public CompletableFuture<String> watch() {
        return started.context().watch();
    }

    /** Completes when somebody has removed the broker from its cluster. Whoever started it should close it, and start no other. */
    public CompletableFuture<Void> removal() {
        return started.context().removal;
    }

    /**
     * Returns when whoever started the broker may say that it is ready. Clients are served already, but a new cluster takes some
     * seconds until it can lose any of its brokers.
     */
    public void awaitReady() {
        started.context().awaitReady.run();
    }

    /**
     * Accepts no more requests, answers those that wait, flushes the logs and marks the data folder as cleanly closed.
     */
    @Override
    public synchronized void close() {
        started.context().teardown.close();
    }
}
