package io.minikafka.broker.cluster;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.api.DescribeCluster;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster that was just founded. It begins with one voter and one copy of everything. If that broker ended, the others would wait
 * for it. So they take no records before there are more voters, and are ready when there are copies, too.
 *
 * <p>Threads: the one that starts the broker.
 */
final class NewCluster {
    private static final Logger LOG = LoggerFactory.getLogger(NewCluster.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PAUSE_MS = 50;
    private static final int COPIES = 3; // of topics that follow the number of brokers

    private final TimerClock clock;
    private final int brokers; // that the cluster will have
    private final ControllerLink link;
    private final Supplier<MetadataImage> image;

    NewCluster(ClusterContext context, ControllerLink link, Supplier<MetadataImage> image) {
        this.clock = context.clock();
        this.brokers = context.config().brokers().size();
        this.link = link;
        this.image = image;
    }

    /** Returns when a new controller can be elected without any one of the brokers, or when that takes too long. */
    void awaitVoters() {
        await(this::hasVoters);
    }

    /** Returns when the others can do without any one of the brokers, or when that takes too long. */
    void awaitRedundancy() {
        await(() -> hasVoters() && hasCopies());
    }

    private void await(BooleanSupplier condition) {
        long startNanos = clock.nanos();
        try {
            while (!condition.getAsBoolean()) {
                if (clock.nanos() - startNanos >= LIMIT.toNanos()) {
                    LOG.warn("The cluster cannot lose any broker yet; \"cluster describe\" says what is missing");
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasVoters() {
        try {
            DescribeCluster.Result cluster =
                    link.ask(new DescribeCluster.Request(), TIMEOUT).join();
            return cluster.voters.size() >= Voters.count(brokers);
        } catch (CompletionException e) {
            return false;
        }
    }

    private boolean hasCopies() {
        return image.get().topics().values().stream()
                .filter(TopicImage::isInternal)
                .allMatch(this::hasCopies);
    }

    private boolean hasCopies(TopicImage topic) {
        int controllers =
                image.get().brokerIds(node -> !node.role().hasPartitions()).size();
        int wanted =
                Math.min(brokers - controllers, topic.replicationFactor() < 0 ? COPIES : topic.replicationFactor());
        return topic.replicas().stream().allMatch(partition -> partition.isr().size() >= wanted);
    }
}
