package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.Clients;
import io.minikafka.it.network.Roles.Partition;
import io.minikafka.it.soak.CutNetwork;
import io.minikafka.it.soak.CutNetwork.Verdict;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three brokers without TLS. */
final class PlainNetworkTest extends ThreeBrokersTestBase {
    @Override
    Hosts newHosts(Path logs) throws Exception {
        return new Hosts(logs, 3);
    }

    @Test
    void largePacketsOfALeaderAreDropped() throws Exception {
        int faulty = busyFollower();

        hosts.network.separate(List.of(faulty), hosts.allBut(faulty), Verdict.LARGE_DROPPED);

        assertClientsResume();
        assertDoctorBlames(faulty);
        assertNoFlapping(faulty, Duration.ofSeconds(12));
    }

    /** It hears no controller, and asks the others for their votes again and again. */
    @Test
    void thePortOfALeaderIsClosedToItsPeers() throws Exception {
        int faulty = busyFollower();
        long term = roles.term(1);

        hosts.allBut(faulty).forEach(peer -> hosts.network.closePort(peer, faulty, Hosts.PORT));

        assertClientsResume();
        assertDoctorBlames(faulty);
        assertThat(roles.term(hosts.allBut(faulty).get(0))).isEqualTo(term);
    }

    @Test
    void aLeaderIsCutFromTheControllerAlone() throws Exception {
        cutALeaderFromTheController(Verdict.DROPPED);
    }

    /** To each of the two, the other seems to have ended. */
    @Test
    void aFirewallRejectsTheConnectionsBetweenALeaderAndTheController() throws Exception {
        cutALeaderFromTheController(Verdict.REJECTED);
    }

    private void cutALeaderFromTheController(Verdict verdict) throws Exception {
        int cut = busyFollower();
        int controller = roles.controller();
        long term = roles.term(controller);

        hosts.network.separate(List.of(cut), List.of(controller), verdict);

        assertClientsResume();
        assertNoFlapping(cut, Duration.ofSeconds(3));
        assertThat(roles.term(controller)).isEqualTo(term);
    }

    @Test
    void theTwoBrokersBesideTheControllerAreCutFromEachOther() throws Exception {
        int one = busyFollower();
        int other = hosts.allBut(one, roles.controller()).get(0);

        hosts.network.separate(List.of(one), List.of(other), Verdict.DROPPED);

        assertClientsResume();
        assertDoctorBlames(one);
    }

    /** Each cut is long enough for an election, and each repair for the broker to return. */
    @Test
    void theLinksOfTheControllerComeAndGo() throws Exception {
        int flapping = busyController();

        for (int seconds : new int[] {1, 3, 5, 2}) {
            hosts.network.separate(List.of(flapping), hosts.allBut(flapping), Verdict.DROPPED);
            assertNoLongPauseFor(Duration.ofSeconds(seconds));
            hosts.network.heal();
            assertNoLongPauseFor(Duration.ofSeconds(2));
        }

        assertClientsResume();
    }

    @Test
    void fivePercentLossChangesNoLeader() throws Exception {
        int coordinator = busyFollower();
        List<Integer> epochs = leaderEpochs(coordinator, hosts.ids);

        hosts.network.separate(List.of(1), List.of(2, 3), Verdict.FIVE_PERCENT_DROPPED);
        hosts.network.separate(List.of(2), List.of(3), Verdict.FIVE_PERCENT_DROPPED);
        assertNoLongPauseFor(LIMIT);
        repair();

        assertThat(leaderEpochs(coordinator, hosts.ids)).isEqualTo(epochs);
    }

    /** The paused broker is fenced, as any that misses its session timeout. */
    @Test
    void aLongPauseOfTheControllerTakesNoPartitionOrClientFromTheOthers() throws Exception {
        int paused = busyController();
        List<Integer> others = hosts.allBut(paused);
        List<Integer> epochs = leaderEpochs(others.get(0), others);

        try (RawClient one = connect(others.get(0));
                RawClient other = connect(others.get(1))) {
            hosts.processes.process(paused).pause();
            assertNoLongPauseFor(Duration.ofSeconds(8));
            hosts.processes.process(paused).resume();
            assertClientsResume();

            assertServed(one);
            assertServed(other);
        }
        assertThat(leaderEpochs(others.get(0), others)).isEqualTo(epochs);
    }

    private RawClient connect(int id) throws IOException {
        RawClient client = hosts.processes.process(id).connect();
        assertServed(client);
        return client;
    }

    private static void assertServed(RawClient client) throws IOException {
        assertThat(client.call("metadata", "{}").envelope().has("result")).isTrue();
    }

    /** Of the partitions that prefer these leaders. */
    private List<Integer> leaderEpochs(int asked, List<Integer> leaders) throws Exception {
        return roles.partitions(asked).stream()
                .filter(partition -> leaders.contains(partition.replicas().get(0)))
                .map(Partition::leaderEpoch)
                .toList();
    }

    @Test
    void newConsumersReadWhileAMajorityIsDown() throws Exception {
        int survivor = busyFollower();

        hosts.network.separate(List.of(survivor), hosts.allBut(survivor), Verdict.DROPPED); // so it hands nothing over
        hosts.allBut(survivor).forEach(hosts.processes::kill);
        assertNoLongPauseFor(Duration.ofSeconds(6)); // its lease has ended

        for (Application application : applications) {
            try (Library.Reader reader = application.reader(0)) {
                await().atMost(LIMIT)
                        .pollInSameThread()
                        .until(() -> !reader.poll().isEmpty());
            }
        }
    }

    /** The transfer takes 12 s. */
    @Test
    void aReplicaBehindTwentyMegabitsCatchesUp() throws Exception {
        int slow = hosts.allBut(roles.controller()).get(0);
        hosts.ok("topics create backlog -r 3 -p 12", hosts.ids);
        hosts.processes.stop(slow);
        write("backlog", 12, 30_000_000);

        hosts.network.limit(slow, 20);
        hosts.startAll();

        roles.awaitHealthy();
        assertClientsResume();
        hosts.ok("topics delete backlog -y", hosts.ids);
    }

    private void write(String topic, int partitions, int bytes) {
        String value = "x".repeat(100_000);
        try (var producer = new Clients(hosts.processes.addresses()).producer()) {
            IntStream.range(0, bytes / value.length())
                    .mapToObj(i -> producer.send(new ProducerRecord<>(topic, i % partitions, null, value)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** A connection is given 10 s. The benchmarks measure speed, so the limit leaves room for a busy machine. */
    @Test
    void aSilentFirstBootstrapAddressDoesNotHoldUpACommand() {
        int silent = hosts.allBut(roles.controller()).get(0);
        List<Integer> bootstrap = List.of(silent, roles.controller());

        hosts.network.closePort(CutNetwork.CLIENTS, silent, Hosts.PORT);

        for (String command : List.of("cluster describe", "topics list")) {
            long startNanos = System.nanoTime();
            hosts.ok(command, bootstrap);
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                    .as(command)
                    .isLessThan(Duration.ofSeconds(4));
        }
    }
}
