package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.Membership.Standing;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckLink;
import io.minikafka.common.api.DescribeLinks;
import io.minikafka.common.api.LinkReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the network between the nodes: who cannot reach whom, whether this node should {@linkplain StepAside step aside} because of that,
 * and whether others may have replaced it without its knowledge.
 *
 * <p>Threads: the cluster's event loop calls {@link #round}, and writes the volatile fields. The other methods are for any thread.
 */
public final class ClusterLinks {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLinks.class);
    private static final long MIN_TIMEOUT_MS = 2_000;

    /** After a pause or the election of a controller, a lease is renewed within fewer rounds. */
    private static final int ROUNDS_WITHOUT_LEASE = 3;

    private final ClusterContext context;
    private final Membership membership;
    private final QuorumMetadata metadata;
    private final Supplier<Set<Integer>> voters;
    private final long timeoutMs;
    private final LinkReports reports;
    private final LinkChecks checks;
    private final LinkDamping damping;

    private volatile Set<Integer> misfits = Set.of();
    private volatile boolean isMisfit;
    private volatile Set<Integer> cutOffFrom = Set.of();
    private volatile long notControllerMs; // when this node was last not the controller
    private int roundsWithoutLease;
    private Standing standing = Standing.NORMAL;
    private boolean hasJustHandedOver;
    private List<String> knownFaults = List.of();
    private long scannedVersion = -1;
    private Set<Integer> waitingLeaders = Set.of(); // in that version of the metadata

    ClusterLinks(
            ClusterContext context,
            Membership membership,
            QuorumMetadata metadata,
            Supplier<Set<Integer>> voters,
            Peers peers,
            Supplier<String> clusterId) {
        this.context = context;
        this.membership = membership;
        this.metadata = metadata;
        this.voters = voters;
        timeoutMs = Math.max(MIN_TIMEOUT_MS, context.config().sessionTimeout().toMillis() * 2 / 3);
        reports = new LinkReports(
                context.brokerId(),
                context::nowMs,
                LinkChecks.INTERVAL_MS + timeoutMs * 3 / 2,
                id -> metadata.newest().brokers().containsKey(id));
        checks = new LinkChecks(context, peers, reports, clusterId, Duration.ofMillis(timeoutMs));
        damping = new LinkDamping(timeoutMs * 5 / 2);
        notControllerMs = context.nowMs();
    }

    /** Checks the links, and returns the standing that they call for. To be called twice a second. */
    Standing round() {
        int self = context.brokerId();
        boolean wasAside = reports.own().steppedAside;
        int controller = membership.isAnswered()
                ? metadata.controller().orElse(LinkReports.NO_CONTROLLER)
                : LinkReports.NO_CONTROLLER;
        report(controller, wasAside);
        MetadataImage image = metadata.newest();
        List<LinkReport> known = reports.all();
        LinkComparison comparison = new LinkComparison(image, known);
        misfits = comparison.misfits(controller);
        notControllerMs = metadata.controller().equals(OptionalInt.of(self)) ? notControllerMs : context.nowMs();
        // Without a controller that answers, the others may be down. If they are not, they fence this node.
        isMisfit = (wasAside || image.brokers().containsKey(controller)) && misfits.contains(self);
        boolean isAside = damping.update(isMisfit, () -> comparison.waitsFor(self), context.nowMs());
        report(controller, isAside);
        if (image.version() != scannedVersion) {
            scannedVersion = image.version();
            waitingLeaders = comparison.leadersWaitingFor(self);
        }
        List<String> faults = known.stream()
                .flatMap(report -> report.unreachable.stream().map(link -> report.brokerId + ">" + link.brokerId))
                .toList();
        if (!knownFaults.containsAll(
                faults)) { // a firewall may spare old connections, and so make the wrong node look faulty
            checks.renewConnections();
        }
        knownFaults = faults;
        checks.round(
                image.brokers().values(), known.stream().anyMatch(report -> isUrgent(report, image)), waitingLeaders);
        watchLease(comparison);
        if (isAside && !wasAside) {
            LOG.error("This broker leaves its partitions to the others, because {}", linkProblem());
        } else if (wasAside && !isAside) {
            LOG.info("This broker takes part in the cluster again");
        }
        Standing before = standing;
        standing = isAside ? asideStanding(image, comparison) : Standing.NORMAL;
        hasJustHandedOver = standing == Standing.HANDED_OVER && before != standing;
        return standing;
    }

    private Standing asideStanding(MetadataImage image, LinkComparison comparison) {
        boolean isCurrent = metadata.applied() == image.version() || standing == Standing.HANDED_OVER;
        return isCurrent && comparison.successorsOf(context.brokerId()).isEmpty()
                ? Standing.HANDED_OVER
                : Standing.UNFIT;
    }

    /**
     * Whether clients should be sent away after this round. That also happens once after a handover, because the fault may keep their requests
     * from arriving. On the event loop.
     */
    public boolean releasesClients() {
        return hasJustHandedOver || !cutOffFrom.isEmpty();
    }

    private void report(int controller, boolean isAside) {
        boolean isBusy = context.disk().hasBlockedLoops(Duration.ofMillis(timeoutMs / 2), Duration.ofMillis(timeoutMs));
        reports.setOwn(new LinkReport(context.brokerId(), 0, controller, isAside, isBusy, checks.broken()));
    }

    /** Nothing has to be decided about a node that is fenced already. */
    private static boolean isUrgent(LinkReport report, MetadataImage image) {
        return report.unreachable.stream().anyMatch(link -> image.isActive(link.brokerId));
    }

    private void watchLease(LinkComparison comparison) {
        boolean mayBeReplaced = !membership.hasLease() && !comparison.isWithoutController(voters.get());
        roundsWithoutLease = !mayBeReplaced ? 0 : Math.min(roundsWithoutLease + 1, ROUNDS_WITHOUT_LEASE);
        boolean wasCutOff = !cutOffFrom.isEmpty();
        cutOffFrom = roundsWithoutLease < ROUNDS_WITHOUT_LEASE
                ? Set.of()
                : comparison.successorsOf(context.brokerId()).stream()
                        .filter(comparison::mayHaveController)
                        .collect(Collectors.toUnmodifiableSet());
        if (!wasCutOff && !cutOffFrom.isEmpty()) {
            LOG.warn(
                    "The brokers {} may lead the partitions of this broker now, so it disconnects its clients every few seconds until it knows",
                    cutOffFrom.stream().sorted().toList());
        }
    }

    /** The brokers that may have taken over from this one, which would not know. Empty while it has a lease. */
    public Set<Integer> cutOffFrom() {
        return cutOffFrom;
    }

    /** Whether this node is about to step aside, or has done so, because it does not fit to the others. */
    boolean isMisfit() {
        return isMisfit;
    }

    /**
     * Whether the links of that node are the reason why not all nodes reach each other. A new controller spares active nodes for a session:
     * all have had no answer, and the first to report the loss of its predecessor may look like the faulty one.
     */
    boolean blames(int node) {
        boolean isNew = context.nowMs() - notControllerMs <= timeoutMs * 3 / 2;
        return misfits.contains(node) && !(isNew && metadata.newest().isActive(node));
    }

    /** Why this node has stepped aside, if its links are the reason. */
    Optional<String> reasonToStandAside() {
        return reports.own().steppedAside ? Optional.of(linkProblem()) : Optional.empty();
    }

    private String linkProblem() {
        List<Integer> separated = comparison().separatedFrom(context.brokerId());
        return separated.isEmpty()
                ? "its links to them have not yet worked for long enough"
                : "the network fails between it and the brokers " + separated;
    }

    /** The nodes that this one cannot reach. */
    public List<Integer> unreachable() {
        return reports.own().unreachable.stream().map(link -> link.brokerId).toList();
    }

    /** See {@link LinkComparison#blocked}. */
    public List<TopicPartition> blocked() {
        return comparison().blocked();
    }

    /** Names only the partitions of topics that the client may describe. */
    public DescribeLinks.Result describe(Predicate<String> mayDescribe) {
        return new DescribeLinks.Result(
                metadata.newest().version(),
                reports.all(),
                blocked().stream().filter(id -> mayDescribe.test(id.topic())).toList());
    }

    CheckLink.Result answer(CheckLink.Request request) {
        reports.received(request.reports);
        return new CheckLink.Result(reports.toSend(request.answerBytes == 0), LinkChecks.padding(request.answerBytes));
    }

    private LinkComparison comparison() {
        return new LinkComparison(metadata.newest(), reports.all());
    }
}
