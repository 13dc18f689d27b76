package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.api.DescribeRetention;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and answers {@code describeRetention}. It is a gossip protocol: an answer has all reports that the node knows, so a broker that
 * starts also learns the values of one that is down.
 *
 * <p>Threads: the event loop of {@code peers}.
 */
public final class ReportExchange {
    private static final Logger LOG = LoggerFactory.getLogger(ReportExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A later answer, as after a pause of this process, could make a correct clock look wrong. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(4);

    /**
     * This node.
     *
     * @param settings those that delete data, as it was started
     */
    public record Self(int id, Supplier<String> clusterId, Map<String, String> settings) {}

    private final Self self;
    private final ClusterClock clock;
    private final Supplier<MetadataImage> metadata;
    private final Peers peers;
    private final RetentionAgreement agreement;
    private final Map<Integer, NodeReport> reports = new TreeMap<>();
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);

    public ReportExchange(
            Self self,
            ClusterClock clock,
            Supplier<MetadataImage> metadata,
            Peers peers,
            RetentionAgreement agreement) {
        this.self = self;
        this.clock = clock;
        this.metadata = metadata;
        this.peers = peers;
        this.agreement = agreement;
    }

    /** Waits for the first comparison. On any thread but the event loop. */
    public void awaitFirst() {
        first.join();
    }

    /** Asks all other nodes and compares their reports, unless that is still under way. */
    public void beginRound() {
        if (!round.isDone()) {
            return;
        }
        MetadataImage image = metadata.get();
        CompletableFuture<?>[] answers = image.brokerIds(node -> node.id() != self.id).stream()
                .map(id -> ask(id).thenRun(() -> endFirstEarly(image)))
                .toArray(CompletableFuture<?>[]::new);
        round = CompletableFuture.allOf(answers).thenRun(() -> endRound(image)).whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.error("The settings and clocks of the brokers could not be compared", failure);
            }
            first.complete(null);
        });
    }

    public DescribeRetention.Result answer() {
        long nowNanos = reportSelf();
        List<DescribeRetention.Node> nodes = reports.values().stream()
                .map(report -> report.toMessage(nowNanos))
                .toList();
        return new DescribeRetention.Result(self.clusterId.get(), nodes, agreement.differences());
    }

    private CompletableFuture<Void> ask(int id) {
        long askedNanos = clock.nanos();
        return peers.ask(id, new DescribeRetention.Request(), TIMEOUT)
                .thenAccept(answer -> {
                    if (answer.clusterId.equals(self.clusterId.get())
                            && clock.nanos() - askedNanos <= MAX_DELAY.toNanos()) {
                        answer.nodes.forEach(node -> take(NodeReport.of(node, askedNanos)));
                    }
                })
                .exceptionally(failure -> {
                    LOG.debug("Broker {} does not report its retention: {}", id, failure.getMessage());
                    return null;
                });
    }

    private void take(NodeReport report) {
        NodeReport known = reports.get(report.id());
        if (known == null || report.madeNanos() - known.madeNanos() > 0) {
            reports.put(report.id(), report);
        }
    }

    /** The start does not wait for a silent node if the others suffice. */
    private void endFirstEarly(MetadataImage image) {
        if (first.isDone()) {
            return;
        }
        long nowNanos = reportSelf();
        Comparison comparison = compare(image, nowNanos);
        if (!comparison.isAlone() && comparison.clocks().isConfirmed()) {
            agreement.apply(comparison, nowNanos);
            first.complete(null);
        }
    }

    private void endRound(MetadataImage image) {
        reports.keySet().retainAll(image.brokers().keySet());
        long nowNanos = reportSelf();
        agreement.apply(compare(image, nowNanos), nowNanos);
    }

    private Comparison compare(MetadataImage image, long nowNanos) {
        BrokerConfigs dynamic = metadata.get().brokerConfigs();
        return new Comparison(self.id, image.brokers().values(), dynamic, reports.values(), nowNanos);
    }

    /** Returns the time of the report. */
    private long reportSelf() {
        long nowNanos = clock.nanos();
        reports.put(self.id, new NodeReport(self.id, nowNanos, clock.machineMs(), self.settings));
        return nowNanos;
    }
}
