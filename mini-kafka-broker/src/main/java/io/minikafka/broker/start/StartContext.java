package io.minikafka.broker.start;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.retention.ClusterClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.feature.bucket.restore.StartRestore;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.SteadyClock;
import io.minikafka.broker.log.sync.WriteLoops;
import io.minikafka.broker.metrics.BrokerMetrics;
import io.minikafka.broker.metrics.RequestMetrics;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.security.OutsideNames;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.common.api.DescribeBroker;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * What the steps of a start share. Each step brings its request handlers and its metrics, and says how to undo it.
 *
 * <p>Threads: the one that starts the broker.
 */
public final class StartContext {
    final BrokerConfig config;
    final BrokerClock clock;
    /** The time by which the age of records counts. */
    final SteadyClock ageClock;

    /** {@link LoginPolicy#OPEN}, unless a test decides what clients may do, in place of the settings. */
    final LoginPolicy logins;

    public final Teardown teardown;

    /** The steps of features that come just before clients are admitted. */
    final List<Runnable> beforeServing = new ArrayList<>();

    /** The steps of the stop that come before other brokers take over the partitions. */
    final Teardown beforeHandOver = new Teardown();

    /** The steps of the stop that come before the requests in flight are drained. */
    final Teardown beforeDrain = new Teardown();

    /** The sources of the problems that {@code doctor} shows. Any thread may ask them, and they must not block. */
    final List<Supplier<List<DescribeBroker.SecurityProblem>>> securityProblems = new CopyOnWriteArrayList<>();

    final BrokerThreads threads;
    final WriteLoops writeLoops = new WriteLoops();
    final EventExecutor view;
    final EventExecutor worker;
    final Dispatcher dispatcher;
    public final BrokerMetrics metrics;
    final StartGate gate;
    public final Features features = new Features();
    /** Why the broker cannot go on. */
    final CompletableFuture<String> failure = new CompletableFuture<>();

    public final CompletableFuture<Void> removal = new CompletableFuture<>(); // from the cluster

    /** See {@code Broker.awaitReady}. */
    public Runnable awaitReady = () -> {};

    /** Set with the port, before any handler is added. */
    OpenConnections connections;

    private EventExecutor auth; // null unless there are TLS or logins
    private ClusterKey clusterKey; // null until it is needed, or if there is none
    private Audit audit; // null unless there are TLS, logins or ACLs
    private OutsideNames outsideNames; // the same
    private final List<Runnable> onWatch = new ArrayList<>();

    StartContext(
            BrokerConfig config,
            BrokerClock machine,
            Optional<RequestHook> hook,
            LoginPolicy logins,
            Teardown teardown) {
        this.config = config;
        this.clock = config.cluster().isPresent() ? new ClusterClock(machine) : machine;
        this.ageClock = new SteadyClock(clock);
        this.logins = logins;
        this.teardown = teardown;
        this.gate = new StartGate(config, features, clock);
        this.threads =
                new BrokerThreads(clock, new PeriodicTasks(config.watchdogTimeout(), BrokerClock.system()), teardown);
        this.view = threads.start("mini-kafka-view");
        List<EventExecutor> workers =
                threads.startForLoops("mini-kafka-worker", config.network().threads());
        this.worker = workers.get(0);
        this.dispatcher = new Dispatcher(
                new RequestStats(System::nanoTime),
                new Offload(workers, threads.start("mini-kafka-long")),
                new WaitingRequests(HeapBudgets.WAITING_REQUESTS.bytes()));
        hook.ifPresent(dispatcher::with);
        this.metrics = new BrokerMetrics(view).with(new RequestMetrics(dispatcher.requests()));
    }

    /** See {@link StartRestore#isDue}. */
    boolean isRestoreDue() {
        return config.bucket().isPresent() && config.bucket().get().restore().isPresent() && StartRestore.isDue(config);
    }

    /** Checks logins, which takes milliseconds each. */
    EventExecutor auth() {
        if (auth == null) {
            auth = threads.start("mini-kafka-auth");
        }
        return auth;
    }

    /** By which the brokers of the cluster know each other. */
    Optional<ClusterKey> clusterKey() {
        if (clusterKey == null
                && config.cluster().isPresent()
                && config.tls().clusterKey().isPresent()) {
            clusterKey =
                    new ClusterKey(config.tls().clusterKey().get(), config.tls().provider());
        }
        return Optional.ofNullable(clusterKey);
    }

    OutsideNames outsideNames() {
        if (outsideNames == null) {
            List<SaslConfig> withLogins = config.listeners().all().stream()
                    .filter(listener -> listener.protocol().hasLogins())
                    .map(listener -> listener.sasl())
                    .toList();
            outsideNames = new OutsideNames(
                    config.security().superUsers(), config.security().authorization(), withLogins);
        }
        return outsideNames;
    }

    /** Where what matters for security is written. */
    Audit audit() {
        if (audit == null) {
            audit = new Audit(clock, System::nanoTime);
        }
        return audit;
    }

    /** {@code task} begins what only a broker needs that runs for long. See {@code Broker.watch}. */
    void onWatch(Runnable task) {
        onWatch.add(task);
    }

    public CompletableFuture<String> watch() {
        onWatch.forEach(Runnable::run);
        return failure;
    }
}
