package io.minikafka.broker;

import io.minikafka.broker.cluster.ClusterAppender;
import io.minikafka.broker.cluster.ClusterLeaders;
import io.minikafka.broker.cluster.ClusterQueueStore;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.QueueStore;
import io.minikafka.broker.group.ShareGroups;
import io.minikafka.broker.handler.QueuePeerHandlers;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metrics.QueueMemoryMetrics;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.queue.Appender;
import io.minikafka.broker.queue.LocalAppender;
import io.minikafka.broker.queue.OtherLeaders;
import io.minikafka.broker.queue.QueueContext;
import io.minikafka.broker.queue.Queues;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.topic.GroupSettings;
import io.minikafka.broker.topic.TopicRegistry;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Builds the queues when the first worker asks. Until then a broker loads no class for them, and their thread does not run.
 *
 * <p>Threads: any; the monitor of {@code building} lets one thread build them.
 */
public final class QueueStart implements Supplier<Queues> {
    private final StartContext context;
    private final MetadataStore metadata;
    private final TopicRegistry registry;
    private final GroupCoordinator groups;
    private final BatchWriter writer;
    private final Authorizer authorizer;
    private final ClusterStart cluster; // null for a single broker
    private final PartitionLeaders leaders;
    private final EventExecutor owner;
    private final Object building = new Object();
    private volatile Queues queues; // null until the first use

    QueueStart(
            StartContext context,
            MetadataStore metadata,
            TopicRegistry registry,
            GroupCoordinator groups,
            BatchWriter writer,
            Authorizer authorizer,
            ClusterStart cluster) {
        this.context = context;
        this.metadata = metadata;
        this.registry = registry;
        this.groups = groups;
        this.writer = writer;
        this.authorizer = authorizer;
        this.cluster = cluster;
        this.leaders = new PartitionLeaders(context.config.brokerId(), metadata);
        this.owner = context.threads.start("mini-kafka-queues");
    }

    @Override
    public Queues get() {
        if (queues == null) {
            synchronized (building) {
                if (queues == null) {
                    queues = new Parts().queues();
                }
            }
        }
        return queues;
    }

    /** Empty if no worker has asked since the broker started. */
    public Optional<Queues> ifUsed() {
        return Optional.ofNullable(queues);
    }

    /** The way to the coordinators of share groups. */
    Supplier<QueueStore> stores() {
        return new Supplier<>() { // a lambda would load the class of its result
            @Override
            public QueueStore get() {
                return new Parts().store();
            }
        };
    }

    /** See {@link QueueStore#topics}. */
    public CompletableFuture<Set<String>> topicsOf(String group) {
        return new Parts().store().topics(group);
    }

    /** The methods that the other brokers of a cluster call for their queues. */
    HandlerSet peerHandlers() {
        return new Parts().peerHandlers();
    }

    void stop() {
        if (queues != null) {
            queues.stop();
        }
    }

    /** A class of its own, because the virtual machine loads the interfaces that a class converts to when it verifies it. */
    private final class Parts {
        Queues queues() {
            Appender own = ownAppender();
            long configured = context.config.queues().memoryBytes();
            Queues built = new Queues(new QueueContext(
                    registry,
                    metadata,
                    leaders,
                    new GroupSettings(metadata, context.config.settings()),
                    authorizer,
                    store(),
                    cluster == null
                            ? own
                            : new ClusterAppender(leaders, metadata, cluster.newPeers(), own, writer.maxRequestBytes()),
                    cluster == null
                            ? OtherLeaders.NONE
                            : new ClusterLeaders(leaders.brokerId(), metadata, cluster.newPeers()),
                    context.clock,
                    context.threads.watch("thread of the queues", owner),
                    context.worker,
                    configured > 0 ? configured : HeapBudgets.QUEUES.bytes()));
            context.metrics.with(new QueueMemoryMetrics(built::usedBytes, built.maxBytes()));
            return built;
        }

        Appender ownAppender() {
            return new LocalAppender(registry, writer, owner);
        }

        HandlerSet peerHandlers() {
            return new QueuePeerHandlers(QueueStart.this, ownAppender(), writer.order());
        }

        QueueStore store() {
            QueueStore own = new ShareGroups(groups);
            return cluster == null ? own : new ClusterQueueStore(leaders, cluster.newPeers(), own);
        }
    }
}
