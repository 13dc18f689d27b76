package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.CheckLink;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Checks the links from this node to each of the others. A link works if a message that fills a packet gets through in each direction.
 * Unlike a fetch, a check has a limit for its whole transfer, and it goes on when the other node leads nothing.
 *
 * <p>Threads: the cluster's event loop.
 */
final class LinkChecks {
    /** Between two checks while no link is broken. Otherwise there is one in each round. */
    static final long INTERVAL_MS = 2_000;

    /** Fills a jumbo frame, so that a wrong MTU shows. */
    private static final int PACKET_BYTES = 9_000;

    /** A leader that cannot commit has to send this much in time, so that a link which is far too slow counts as broken. */
    private static final int BULK_BYTES = 512 << 10;

    /** A link gets large checks until it passes one. They must leave room for copying. */
    private static final long BULK_INTERVAL_MS = 6_000;

    private static final String PADDING = padding(PACKET_BYTES);

    private final ClusterContext context;
    private final Peers peers;
    private final LinkReports reports;
    private final Supplier<String> clusterId;
    private final Duration timeout;
    private final Map<Integer, Link> links = new TreeMap<>();

    private static final class Link {
        boolean isChecking;
        boolean needsNewConnection;
        long checkedMs = Long.MIN_VALUE / 2;
        boolean needsBulk;
        long bulkMs = Long.MIN_VALUE / 2; // when the last large check began
        Optional<String> problem = Optional.empty();
    }

    LinkChecks(ClusterContext context, Peers peers, LinkReports reports, Supplier<String> clusterId, Duration timeout) {
        this.context = context;
        this.peers = peers;
        this.reports = reports;
        this.clusterId = clusterId;
        this.timeout = timeout;
    }

    static String padding(int bytes) {
        return ".".repeat(bytes);
    }

    /** Lets the next check of each link open a new connection. */
    void renewConnections() {
        links.values().forEach(link -> link.needsNewConnection = true);
    }

    /** The links whose last check has failed. */
    List<BrokenLink> broken() {
        List<BrokenLink> broken = new ArrayList<>();
        links.forEach((id, link) -> link.problem.ifPresent(problem -> broken.add(new BrokenLink(id, problem))));
        return broken;
    }

    /**
     * Begins the checks that are due.
     *
     * @param isUrgent whether any node has a broken link
     * @param waitingLeaders the leaders that cannot commit because this broker has fallen behind
     */
    void round(Collection<BrokerImage> nodes, boolean isUrgent, Set<Integer> waitingLeaders) {
        long nowMs = context.nowMs();
        Set<InetSocketAddress> failed = context.connections().takeFailedAddresses();
        links.keySet().retainAll(nodes.stream().map(BrokerImage::id).toList());
        for (BrokerImage node : nodes) {
            if (node.id() != context.brokerId()) {
                Link link = links.computeIfAbsent(node.id(), id -> new Link());
                link.needsNewConnection |= failed.contains(node.address()); // an old connection may still work
                link.needsBulk |= waitingLeaders.contains(node.id());
                boolean isDue = link.needsNewConnection || nowMs - link.checkedMs >= (isUrgent ? 0 : INTERVAL_MS);
                if (isDue && !link.isChecking) {
                    check(node.id(), link, nowMs);
                }
            }
        }
    }

    private void check(int id, Link link, long nowMs) {
        if (link.needsNewConnection) {
            peers.disconnect(id);
        }
        link.isChecking = true;
        link.needsNewConnection = false;
        link.checkedMs = nowMs;
        Future<?> limit =
                context.loop().schedule(() -> peers.disconnect(id), timeout.toMillis(), TimeUnit.MILLISECONDS);
        // The reports go ahead in a small message if large ones may not get through.
        CompletableFuture<Void> done =
                link.problem.isPresent() ? exchange(id, "", 0) : CompletableFuture.completedFuture(null);
        if (link.needsBulk && nowMs - link.bulkMs < BULK_INTERVAL_MS && link.problem.isPresent()) {
            done.whenComplete((result, failure) -> {
                limit.cancel(false);
                link.isChecking = false;
            });
            return;
        }
        boolean isBulk = link.needsBulk && nowMs - link.bulkMs >= BULK_INTERVAL_MS;
        int answerBytes = isBulk ? BULK_BYTES : PACKET_BYTES;
        link.bulkMs = isBulk ? nowMs : link.bulkMs;
        done.thenCompose(result -> exchange(id, PADDING, answerBytes)).whenComplete((result, failure) -> {
            boolean isLate = !limit.cancel(false);
            link.isChecking = false;
            link.problem = Optional.ofNullable(failure)
                    .map(BrokerException::of)
                    .filter(LinkChecks::isOfNetwork)
                    .map(cause -> isLate ? late(answerBytes) : cause.getMessage());
            link.needsBulk &= !isBulk || link.problem.isPresent();
        });
    }

    private CompletableFuture<Void> exchange(int id, String padding, int answerBytes) {
        CheckLink.Request request =
                new CheckLink.Request(clusterId.get(), reports.toSend(answerBytes == 0), padding, answerBytes);
        return peers.ask(id, request, timeout.multipliedBy(2)).thenAccept(answer -> reports.received(answer.reports));
    }

    private String late(int answerBytes) {
        return "an answer of " + answerBytes / 1000 + " kB has not arrived within " + timeout.toMillis() + " ms";
    }

    /** Any other error has come through the link. */
    private static boolean isOfNetwork(BrokerException failure) {
        return failure.code() == ErrorCode.NETWORK_EXCEPTION || failure.code() == ErrorCode.REQUEST_TIMED_OUT;
    }
}
