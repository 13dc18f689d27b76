package io.minikafka.broker.feature;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metrics.BrokerMetrics;
import io.minikafka.broker.metrics.Sampler;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;

/**
 * The components of the core that features may use. Add one when a feature needs it. Threads: any.
 *
 * @param metadataThread applies changes of the metadata and calls its listeners
 * @param cleanerThread the only thread that may delete segments
 * @param workerThread for work that takes too long for an event loop
 */
public record FeatureContext(
        BrokerConfig config,
        BrokerClock clock,
        DataFolder folder,
        MetadataStore metadata,
        Authorizer authorizer,
        Topics topics,
        TopicDefaults topicDefaults,
        TopicChanges topicChanges,
        TopicRegistry registry,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        GroupChanges groupChanges,
        GroupLag groupLag,
        BatchWriter writer,
        RecordHandlers.RecordLimits recordLimits,
        Dispatcher dispatcher,
        BrokerMetrics metrics,
        BudgetWatch budgets,
        Sampler sampler,
        PeriodicTasks periodic,
        EventExecutor metadataThread,
        EventExecutor cleanerThread,
        EventExecutor workerThread,
        Lifecycle lifecycle) {

    /**
     * What starts and stops with the broker.
     *
     * <p>Threads: any, except that {@link #thread} and the methods that register a step may be called only during {@link Feature#start}.
     */
    public interface Lifecycle {
        /** Creates a thread that starts with its first task and ends when the broker stops. */
        EventExecutor thread(String name);

        /** Lets the watchdog check that {@code thread} runs its tasks, which starts the thread. Returns {@code thread}. */
        EventExecutor watch(String description, EventExecutor thread);

        /** New connections to the other brokers, for small messages. Empty on a single broker. */
        Optional<Peers> newPeers();

        /** As {@link #newPeers}, but on a thread where large messages do not delay the broker's heartbeats. */
        Optional<Peers> newBulkPeers();

        /**
         * Runs {@code step} on the starting thread just before clients are admitted, when the start can no longer wait or fail. Whatever
         * writes or delivers records has to begin there.
         */
        void beforeServing(Runnable step);

        /** Runs {@code step} when a broker of a cluster stops, while it still leads its partitions. A single broker never runs it. */
        void beforeHandOver(String name, AutoCloseable step);

        /** Runs {@code step} when the broker stops, before it waits for the requests in flight. */
        void beforeDrain(String name, AutoCloseable step);

        /** Runs {@code step} after the requests have drained, and before the threads that were created earlier end. */
        void onStop(String name, AutoCloseable step);
    }
}
