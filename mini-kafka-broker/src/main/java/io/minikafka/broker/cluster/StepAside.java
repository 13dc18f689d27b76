package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.DiskComparison.Answer;
import io.minikafka.broker.cluster.Membership.Standing;
import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.health.HangingDisks;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.common.api.DescribeDisks;
import io.minikafka.common.api.DescribeDisks.Hang;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the work of a node to the other nodes, if its disk hangs and theirs are healthy, or if {@linkplain ClusterLinks its links} fail and
 * theirs work. After a hang, the node takes part again when its disk is no longer {@linkplain DiskWatch slow}, or when it responds and those
 * of the others are slow too. A node with {@link SlowSyncs} only says so, and the leaders decide for each partition.
 *
 * <p>Threads: the cluster's event loop, which never touches the disk. It logs after it has acted, because the log may be on that disk.
 */
final class StepAside {
    private static final Logger LOG = LoggerFactory.getLogger(StepAside.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ClusterContext context;
    private final HangingDisks disks;
    private final ClusterLinks links;
    private final Membership membership;
    private final MetadataVoter voter;
    private final QuorumMetadata metadata;
    private final Peers peers;
    private final SlowSyncs slowSyncs;
    private final FailureLog staying = new FailureLog();
    private CompletableFuture<Void> comparison = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> resignation = CompletableFuture.completedFuture(null);
    private MetadataImage earlier = MetadataImage.EMPTY; // of the last round
    private Standing forDisk = Standing.NORMAL;
    private Standing forLinks = Standing.NORMAL;
    private boolean refusesClients;

    StepAside(
            ClusterContext context,
            HangingDisks disks,
            ClusterLinks links,
            Membership membership,
            MetadataVoter voter,
            QuorumMetadata metadata,
            Peers peers) {
        this.context = context;
        this.disks = disks;
        this.links = links;
        this.membership = membership;
        this.voter = voter;
        this.metadata = metadata;
        this.peers = peers;
        this.slowSyncs = new SlowSyncs(context.brokerId(), context.disk().timeoutMs());
    }

    /**
     * Compares the links, and the disks if that of this node needs it. To be called twice a second.
     *
     * @return whether the broker has to disconnect its clients, because it cannot tell them that others lead now
     */
    boolean round() {
        context.disk().tick();
        forLinks = links.round();
        if (forLinks != Standing.NORMAL
                && voter.isController()
                && voter.voters().size() > 1) {
            resign();
        }
        stand();
        if (comparison.isDone()) {
            Optional<Hang> hang = disks.own();
            if (hang.isEmpty()) {
                staying.succeeded(() -> {});
            }
            if (hang.isPresent() || slowSyncs.needsComparison(context.disk().syncMs())) {
                comparison = compare(hang);
            }
        }
        // By the metadata of the last round, so that the other brokers name the new leaders when the clients ask them.
        refusesClients = forDisk != Standing.NORMAL
                && !voter.isController()
                && (context.disk().mayBlockLoops() || metadata.applied() < earlier.version())
                && (refusesClients || hasHandedOver(earlier));
        earlier = metadata.newest();
        return refusesClients;
    }

    private CompletableFuture<Void> compare(Optional<Hang> hang) {
        DescribeDisks.Request request = new DescribeDisks.Request(hang, slowSyncs.own());
        Map<Integer, Answer> answers = new TreeMap<>();
        Map<Integer, Long> syncMs = new TreeMap<>();
        CompletableFuture<?>[] asked = metadata.newest().brokers().keySet().stream()
                .filter(id -> id != context.brokerId())
                .map(id -> peers.ask(id, request, TIMEOUT)
                        .thenAcceptAsync(
                                answer -> {
                                    answers.put(id, answer.slow ? Answer.SLOW : Answer.HEALTHY);
                                    if (answer.syncMs >= 0) {
                                        syncMs.put(id, answer.syncMs);
                                    }
                                },
                                context.loop()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked)
                .exceptionally(noAnswer -> null)
                .thenRunAsync(
                        () -> {
                            if (hang.isPresent()) {
                                act(new DiskComparison(context.brokerId(), answers));
                            }
                            compareSyncs(syncMs);
                        },
                        context.loop());
    }

    private void compareSyncs(Map<Integer, Long> othersMs) {
        boolean wasSlow = slowSyncs.own().isPresent();
        slowSyncs.compare(
                context.disk().syncMs(), othersMs, metadata.newest().brokers().values(), context.nowMs());
        slowSyncs.own().ifPresent(disks::reported);
        if (wasSlow && slowSyncs.own().isEmpty()) {
            LOG.info("The disk is no longer far slower than those of the other brokers");
        }
    }

    private void act(DiskComparison others) {
        Optional<String> hang = context.disk().hang();
        boolean wasAside = forDisk != Standing.NORMAL;
        boolean canOthersLead = others.canOthersLead(metadata.newest().brokers().values());
        boolean aside = hang.isPresent()
                ? wasAside || canOthersLead
                : wasAside && canOthersLead && context.disk().isSlow();
        if (hang.isPresent() && voter.isController() && others.canOthersControl(voter.voters())) {
            resign();
        }
        disks.setAside(aside);
        forDisk = aside ? Standing.ASIDE : Standing.NORMAL;
        stand();
        if (aside && !wasAside) {
            LOG.error("This broker leaves its partitions to the others, because its disk hangs: {}", hang.get());
        } else if (wasAside && !aside) {
            LOG.info("The disk has recovered, and this broker takes part in the cluster again");
        } else if (!aside && hang.isPresent()) {
            staying.failed(() -> LOG.warn(
                    "This broker keeps its partitions, because too few other brokers have a healthy disk: {}",
                    hang.get()));
        }
    }

    private void stand() {
        membership.stand(forDisk != Standing.NORMAL ? forDisk : forLinks);
    }

    /** Not on the event loop, because the metadata log may wait for the disk. After a failure, the next round tries it again. */
    private void resign() {
        if (resignation.isDone()) {
            resignation = CompletableFuture.completedFuture(voter)
                    .thenComposeAsync(MetadataVoter::resign, context.controllerThread());
        }
    }

    private boolean hasHandedOver(MetadataImage image) {
        return image.partitions()
                .noneMatch(partition -> partition.leader() == context.brokerId()
                        && partition.isr().size() > 1);
    }
}
