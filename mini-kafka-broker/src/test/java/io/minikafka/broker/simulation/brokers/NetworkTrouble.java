package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.cluster.MemoryQuorum.Link;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.simulation.runtime.LinkFault;
import io.minikafka.broker.simulation.runtime.LinkFault.Kind;
import io.minikafka.broker.simulation.workload.Probe;
import io.minikafka.broker.simulation.workload.RpcClient;
import io.minikafka.common.TopicPartition;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Faults of the links between brokers. Clients still reach all of them. */
final class NetworkTrouble {
    /** After this time, the cluster must work again although the fault goes on. */
    private static final long TAKEOVER_MS = 20_000;

    /** Long enough for a broker to return, and to become the preferred leader again. */
    private static final long CALM_MS = 25_000;

    private static final long AFTER_PAUSE_MS = 10_000;
    private static final int SLOW_BYTES_PER_SECOND = 40_000;
    private static final int BACKLOG_BYTES = 8 * SLOW_BYTES_PER_SECOND;
    private static final List<Kind> KINDS = List.copyOf(EnumSet.complementOf(EnumSet.of(Kind.LOSS)));

    private NetworkTrouble() {}

    /** One link fails while other faults go on, so no time is promised. */
    static void cutLink(Incident incident) {
        LinkFault fault = fault(
                incident,
                incident.oneOf(KINDS),
                incident.victim().id(),
                incident.anotherBroker().id());
        disturb(incident, List.of(fault), incident::pause);
    }

    /** Any links of one broker fail. The others must go on in time, and leadership must then stay where it is. */
    static void disturbLinks(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        try (Probe probe = newProbe(incident)) {
            Operations.perhapsPreferAsLeader(incident);
            cluster.scheduler().sleep(incident.random().nextInt(15_000));
            Probe.PARTITIONS.forEach(
                    id -> probe.startReader(id, cluster.partition(id).leader()));
            disturb(incident, drawFaults(incident), () -> {
                probe.keepTrying(() -> leader(cluster), TAKEOVER_MS);
                cluster.observe(NetworkTrouble::checkNoFailover, () -> {
                    probe.requireService(leader(cluster));
                    cluster.scheduler().sleep(CALM_MS);
                });
            });
        }
    }

    /** A broker has to copy so much through slow links that one response takes several times the timeout of a fetch. */
    static void catchUpSlowly(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        Machine victim = incident.victim();
        try (Probe probe = newProbe(incident)) {
            TopicPartition id = incident.oneOf(Probe.PARTITIONS);
            victim.stop();
            cluster.eventually(() -> probe.requireWrite(incident.anotherBroker().id(), id, BACKLOG_BYTES));
            List<LinkFault> faults = links(cluster)
                    .filter(link -> link.to() == victim.id())
                    .map(link -> new LinkFault(Kind.LOW_RATE, link.from(), link.to(), SLOW_BYTES_PER_SECOND))
                    .toList();
            disturb(incident, faults, () -> {
                victim.start();
                cluster.eventually(cluster::checkHealthy);
            });
        }
    }

    /** A pause gets a broker fenced. It must not also make the broker step aside, which would keep it out for longer. */
    static void pauseLong(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        cluster.scheduler().sleep(TAKEOVER_MS); // for what earlier faults have set off
        incident.victim().freeze(() -> cluster.scheduler().sleep(TAKEOVER_MS));
        long endMs = cluster.scheduler().nowMs() + AFTER_PAUSE_MS;
        while (cluster.scheduler().nowMs() < endMs) {
            RpcClient.Response links = incident.operator().ask("describeLinks", "{}");
            check(
                    !links.result()
                            .listOrEmpty("reports", report -> report.bool("steppedAside", false))
                            .contains(true),
                    "a broker steps aside after the pause of",
                    incident.victim());
        }
    }

    /** All links lose packets. No broker is worse than another, so nobody may step aside. */
    static void losePackets(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        List<LinkFault> faults = links(cluster)
                .map(link -> new LinkFault(Kind.LOSS, link.from(), link.to()))
                .toList();
        cluster.scheduler().sleep(TAKEOVER_MS); // for what earlier faults have set off
        cluster.observe(
                NetworkTrouble::checkNoFailover,
                () -> disturb(incident, faults, () -> cluster.scheduler().sleep(CALM_MS)));
    }

    private static int leader(SimulatedCluster cluster) {
        return cluster.partition(Probe.PARTITIONS.get(0)).leader();
    }

    private static Probe newProbe(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        Probe probe = new Probe(cluster.clients());
        if (!cluster.partitions().containsAll(Probe.PARTITIONS)) {
            probe.createTopic();
        }
        return probe;
    }

    /** Mostly faults of one kind, as one mistake would cause them. */
    private static List<LinkFault> drawFaults(Incident incident) {
        int victim = incident.victim().id();
        List<Link> own = links(incident.cluster())
                .filter(link -> link.from() == victim || link.to() == victim)
                .toList();
        Link first = incident.oneOf(own);
        List<Predicate<Link>> choices = List.of(
                link -> true,
                link -> link.to() == victim,
                link -> link.from() == victim,
                first::equals,
                link -> link.equals(first) || incident.random().nextBoolean());
        List<Kind> kinds = incident.random().nextInt(4) == 0 ? KINDS : List.of(incident.oneOf(KINDS));
        return own.stream()
                .filter(incident.oneOf(choices))
                .map(link -> fault(incident, incident.oneOf(kinds), link.from(), link.to()))
                .toList();
    }

    private static LinkFault fault(Incident incident, Kind kind, int from, int to) {
        return new LinkFault(kind, from, to, incident.oneOf(List.of(300, 2_000, SLOW_BYTES_PER_SECOND)));
    }

    private static Stream<Link> links(SimulatedCluster cluster) {
        List<Integer> ids = cluster.ids();
        return ids.stream()
                .flatMap(from -> ids.stream().filter(to -> !to.equals(from)).map(to -> new Link(from, to)));
    }

    private static void disturb(Incident incident, List<LinkFault> faults, Runnable meanwhile) {
        SimulatedCluster cluster = incident.cluster();
        cluster.note(
                "the controller is " + cluster.quorum().controller().orElse(-1) + ", and the faults are " + faults);
        List<Link> ofRaft =
                faults.stream().flatMap(fault -> breaksOfRaft(incident, fault)).toList();
        cluster.network().links().disturb(faults, () -> cluster.quorum().breakLinks(ofRaft, meanwhile));
    }

    /** The metadata log has long-lived connections that it keeps alive, and its entries are often small. */
    private static Stream<Link> breaksOfRaft(Incident incident, LinkFault fault) {
        Link forth = new Link(fault.from(), fault.to());
        return switch (fault.kind()) {
            case DROP, ONE_WAY -> Stream.of(forth, new Link(fault.to(), fault.from()));
            case CLOSED_PORT -> Stream.of(forth);
            case LARGE_MESSAGES ->
                Stream.of(forth).filter(link -> incident.random().nextBoolean());
            case NEW_CONNECTIONS, IDLE_CONNECTIONS, LOW_RATE, LOSS -> Stream.empty();
        };
    }

    /** Leadership may only return to the preferred replica. */
    private static void checkNoFailover(TopicPartition id, PartitionImage before, PartitionImage after) {
        check(
                after.leader() == before.leader()
                        || after.leader() == after.replicas().get(0),
                "the leadership of",
                id,
                "moves from",
                before.leader(),
                "to",
                after.leader(),
                "without a new fault");
    }
}
