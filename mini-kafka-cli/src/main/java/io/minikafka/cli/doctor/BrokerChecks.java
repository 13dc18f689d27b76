package io.minikafka.cli.doctor;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.LogDirDescription;
import io.minikafka.admin.TopicDescription;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.ReadinessPage;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.schemas.ParsedSchemas;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.DescribeBroker;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.error.ErrorDetail;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Checks the broker over its protocol, so it may run on any machine. */
final class BrokerChecks {
    private static final int PROTOCOL = 1;
    private static final int ROUND_TRIPS = 5;
    private static final long SLOW_NANOS = 500_000_000;

    private final Session session;
    private final CommonOptions common;
    private boolean isCutOff;
    private int brokerId; // known after the first answer

    BrokerChecks(Session session, CommonOptions common) {
        this.session = session;
        this.common = common;
    }

    /** Adds each finding at once, so that the first ones stay if the broker cannot answer all questions. */
    void addTo(List<Finding> findings) {
        ApiVersions.Result broker = versions();
        brokerId = broker.brokerId;
        findings.add(reached(broker));
        findings.add(version(broker));
        findings.addAll(new AddressCheck(session, common).findings(broker.clusterId));
        findings.addAll(new HttpChecks(common).findings());
        NetworkCheck network = NetworkCheck.of(session, common);
        findings.addAll(network.findings());
        isCutOff = network.outdatedSource().isPresent();
        network.outdatedSource().ifPresentOrElse(findings::add, () -> addContents(findings, broker, network));
    }

    private void addContents(List<Finding> findings, ApiVersions.Result broker, NetworkCheck network) {
        List<TopicListing> topics = session.topics();
        Collection<TopicDescription> described = describe(topics);
        findings.addAll(new ClusterChecks(session).findings(described, network));
        RetentionCheck.addTo(findings, session);
        // Before the checks that fail as a whole if a partition is out of service, because this one names the remedy.
        findings.addAll(BucketChecks.findings(session));
        findings.addAll(DamageChecks.findings(session, brokerId));
        LogDirDescription logs = session.get(session.admin().describeLogDirs());
        List<DescribeQueues.Group> queues = List.of();
        try {
            queues = QueueChecks.queues(session);
        } finally { // a full disk may be the reason why the groups do not answer
            findings.add(DiskCheck.of(logs.path(), logs.usableBytes(), logs.totalBytes(), queues));
        }
        findings.add(partitions(described, logs));
        findings.addAll(LossChecks.findings(session));
        findings.addAll(replicas(topics, broker));
        // Before the lists of transactions and groups, for which a full heap may have no room.
        findings.addAll(BudgetCheck.findings(session));
        findings.addAll(new TransactionChecks(session).findings(logs));
        findings.addAll(QueueChecks.findings(session, queues));
        findings.addAll(GroupChecks.findings(session, common));
        findings.addAll(StreamsChecks.findings(session));
        if (topics.stream().anyMatch(topic -> topic.name().equals(ParsedSchemas.TOPIC))) {
            findings.addAll(SchemaChecks.findings(session));
        }
        session.get(session.admin().describeMirrors()).forEach(mirror -> findings.addAll(MirrorChecks.of(mirror)));
        findings.addAll(AclChecks.findings(session));
        List<ConfigEntry> configs = session.get(session.admin().describeBrokerConfigs());
        findings.addAll(pausedDeletion(configs));
        DescribeBroker.Result state = session.call(new DescribeBroker.Request());
        BatchingCheck.of(state.batchingPauses).ifPresent(findings::add);
        findings.addAll(SecurityChecks.findings(session, state));
        findings.add(exposure(
                Descriptions.config(configs, "host"),
                Descriptions.config(configs, "authentication").equals("required")));
    }

    /** Whether the broker is out of its cluster, so that it cannot compare itself with the others. Valid after {@link #addTo}. */
    boolean isCutOff() {
        return isCutOff;
    }

    /** The broker that was asked, one of a cluster perhaps. Valid after {@link #addTo}. */
    int brokerId() {
        return brokerId;
    }

    private ApiVersions.Result versions() {
        try {
            return session.call(new ApiVersions.Request(Optional.of("mini-kafka doctor"), ownVersion()));
        } catch (CliException e) {
            if (Failures.isAboutLogin(e)
                    || Failures.isAboutTls(e)
                    || ErrorDetail.LOGIN.of(e).isPresent()) {
                throw e;
            }
            ReadinessPage page = new ReadinessPage(common);
            if (page.isReady()) {
                throw e.reworded(
                        "the broker is ready, but: " + e.getMessage(),
                        "raise --timeout; a login waits while other clients at this address send wrong passwords for that user");
            }
            throw page.unavailable()
                    .orElseGet(() -> e.reworded(
                            "something listens at " + common.bootstrap() + ", but it does not answer like Mini Kafka: "
                                    + e.getMessage(),
                            "find out which program uses the port, for example with: ss -ltnp"));
        }
    }

    private Finding reached(ApiVersions.Result broker) {
        long fastest = Long.MAX_VALUE;
        for (int i = 0; i < ROUND_TRIPS; i++) {
            long start = System.nanoTime();
            session.versions();
            fastest = Math.min(fastest, System.nanoTime() - start);
        }
        String found = "broker " + broker.brokerId + " of cluster " + broker.clusterId + " at " + common.bootstrap()
                + " answers in " + String.format("%.1f ms", fastest / 1e6);
        return fastest < SLOW_NANOS
                ? Finding.ok("broker", found)
                : Finding.warn("broker", found, "that is slow: check the network and the load of its machine");
    }

    private static Finding version(ApiVersions.Result broker) {
        String own = ownVersion().orElse("");
        String found = broker.softwareName + " " + broker.softwareVersion + ", protocol " + broker.protocol;
        if (broker.protocol != PROTOCOL) {
            return Finding.fail(
                    "version",
                    found + ", but this command uses protocol " + PROTOCOL,
                    "use the mini-kafka command of the broker's version");
        }
        return own.isEmpty() || own.equals(broker.softwareVersion)
                ? Finding.ok("version", found)
                : Finding.warn(
                        "version",
                        found + ", but this command has version " + own,
                        "newer features may not work: use the same version");
    }

    /** From the manifest of the runnable jar; empty without it. */
    private static Optional<String> ownVersion() {
        return Optional.ofNullable(BrokerChecks.class.getPackage().getImplementationVersion());
    }

    /** Only a warning: applications that are made for clusters ask for several replicas. */
    private List<Finding> replicas(List<TopicListing> topics, ApiVersions.Result broker) {
        List<String> fewer = topics.stream()
                .filter(topic -> topic.replicaCount() < topic.replicationFactor())
                .map(topic -> topic.name() + " (" + topic.replicaCount() + " of " + topic.replicationFactor() + ")")
                .toList();
        return fewer.isEmpty()
                ? List.of()
                : List.of(Finding.warn(
                        "replicas",
                        "fewer replicas than asked for: " + String.join(", ", fewer),
                        broker.methods.contains(ApiMethod.DESCRIBE_CLUSTER.wireName())
                                        && ClusterView.find(session).isPresent()
                                ? "add brokers until there are that many; the topics then regain their replicas,"
                                        + " except for partitions that were moved to fewer brokers on request"
                                : "a single broker has one copy, so a lost disk loses the records: back up its data directory, or make a cluster of"
                                        + " three brokers (docs/operate/cluster.md)"));
    }

    private Collection<TopicDescription> describe(List<TopicListing> topics) {
        List<String> names = topics.stream().map(TopicListing::name).toList();
        return session.get(session.admin().describeTopics(names).all()).values();
    }

    private static Finding partitions(Collection<TopicDescription> topics, LogDirDescription logs) {
        String out = ClusterChecks.names(
                topics, partition -> partition.leader().isEmpty() || Descriptions.hasOfflineLeader(partition));
        if (out.isEmpty()) {
            return Finding.ok(
                    "partitions",
                    Amount.count(logs.logs().size(), "partition") + " of " + Amount.count(topics.size(), "topic")
                            + ", all available");
        }
        return Finding.fail(
                "partitions",
                "not available: " + out,
                "the broker's log says why. Repair that and restart the broker;"
                        + " mini-kafka dump-log --check DIR finds damaged files");
    }

    private static List<Finding> pausedDeletion(List<ConfigEntry> configs) {
        return Boolean.parseBoolean(
                        Descriptions.config(configs, "deletion.paused").strip())
                ? List.of(
                        Finding.warn(
                                "deletion",
                                "nothing expires, so the disk and the bucket grow",
                                "check the retention settings, and then run: mini-kafka configs unset --broker deletion.paused"))
                : List.of();
    }

    /** The ids of the running brokers that have partitions. Empty if there is no cluster. */
    static Optional<List<Integer>> running(Session session) {
        return ClusterView.find(session)
                .map(cluster -> cluster.brokers.stream()
                        .filter(broker -> broker.role.hasPartitions() && broker.state.equals("active"))
                        .map(broker -> broker.id)
                        .toList());
    }

    static Finding exposure(String host, boolean hasLogins) {
        if (host.startsWith("127.") || host.equals("localhost") || host.equals("::1")) {
            return Finding.ok("exposure", "listens at " + host + ": only programs on this machine can connect");
        }
        return hasLogins
                ? Finding.ok("exposure", "listens at " + host + ": clients have to log in")
                : Finding.warn(
                        "exposure",
                        "listens at " + host + ": everybody who can connect may read and delete everything",
                        "start the broker with --secure, or restrict the access with a firewall or host=127.0.0.1");
    }
}
