package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.soak.Findings;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A cluster on hosts of its own, and an {@link Application} of Kafka's clients and one of ours, which work through all tests of a class.
 * A test begins with a healthy cluster, and need not repair it. It runs in another process: see {@link InNamespaces}.
 */
@Tag("network")
@Timeout(300)
@ExtendWith(InNamespaces.class)
abstract class NetworkTestBase {
    /** The longest time for which a fault may stop a client. */
    static final Duration LIMIT = Duration.ofSeconds(20);

    /** A client that is less behind is working. */
    private static final Duration WORKING = Duration.ofSeconds(3);

    Hosts hosts;
    Roles roles;
    List<Application> applications;

    private final Progress progress = new Progress();
    private final Findings findings = new Findings();
    private PrintStream output;

    /** Returns the brokers, which are not started yet. */
    abstract Hosts newHosts(Path logs) throws Exception;

    final void start(Path logs, PrintStream testOutput) throws Exception {
        output = testOutput;
        hosts = newHosts(logs);
        roles = new Roles(hosts);
        hosts.startAll();
        applications = Stream.of(new KafkaLibrary(), new OwnLibrary())
                .map(library -> new Application(library, hosts.clientSettings(), progress, findings))
                .toList();
        for (Application application : applications) {
            hosts.ok("topics create " + application.topic() + " -r 3 -p " + Application.PARTITIONS, hosts.ids);
            hosts.ok("configs set --group " + application.queue() + " share.auto.offset.reset=earliest", hosts.ids);
            application.start();
        }
        repair();
    }

    final void run(Method test) throws Exception {
        say(test.getName());
        test.invoke(this);
        hosts.network.heal();
        if (hosts.processes.started().containsAll(hosts.ids)) {
            stopBrokersThatLeadNothing();
        }
        repair();
    }

    /** A broker that has stepped aside waits twice as long after each fault before it returns, unless it is restarted. */
    private void stopBrokersThatLeadNothing() throws IOException, InterruptedException {
        List<Roles.Partition> partitions = roles.partitions(roles.controller());
        List<Integer> leaders = partitions.stream().map(Roles.Partition::leader).toList();
        partitions.stream()
                .map(partition -> partition.replicas().get(0))
                .distinct()
                .filter(id -> !leaders.contains(id))
                .forEach(hosts.processes::kill);
    }

    final void say(String news) {
        output.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + news);
    }

    /** Ends all faults. Returns when the clients have read, and so checked, all that was written until then. */
    final void repair() {
        hosts.network.heal();
        hosts.startAll();
        roles.awaitHealthy();
        awaitClients();
    }

    private void awaitClients() {
        long sinceNanos = System.nanoTime();
        Roles.eventually()
                .failFast(this::assertHistory)
                .untilAsserted(() -> assertThat(progress.behind(Duration.ofNanos(System.nanoTime() - sinceNanos)))
                        .as("clients that are behind without a fault")
                        .isEmpty());
        assertHistory();
    }

    private void assertHistory() {
        assertThat(findings.firstErrors()).isEmpty();
    }

    /** Returns the controller, which is now also the coordinator of all clients, and leads a partition of each topic. */
    final int busyController() throws Exception {
        return busy(roles.controller());
    }

    /** The same for a broker that is not the controller. */
    final int busyFollower() throws Exception {
        return busy(hosts.allBut(roles.controller()).get(0));
    }

    final int busy(int id) throws Exception {
        roles.makeCoordinator(id);
        awaitClients();
        say("the controller is " + roles.controller() + ", and the coordinator is " + id);
        return id;
    }

    /** Fails if anything that a client does stops for longer than the limit. Returns when all have been working for a while. */
    final void assertClientsResume() {
        Pauses pauses = new Pauses();
        await().atMost(LIMIT.multipliedBy(2))
                .during(WORKING.plusSeconds(2))
                .failFast(pauses::check)
                .untilAsserted(() -> assertThat(progress.behind(WORKING)).isEmpty());
        say("the clients work; longest pause: " + pauses.longest);
    }

    /** The same for a fault that comes and goes, or that slows the clients down. */
    final void assertNoLongPauseFor(Duration time) {
        Pauses pauses = new Pauses();
        await().atMost(time.plus(LIMIT)).during(time).failFast(pauses::check).until(() -> true);
        say("longest pause in " + time + ": " + pauses.longest);
    }

    private final class Pauses {
        Map.Entry<String, Duration> longest = Map.entry("none", Duration.ZERO);

        void check() {
            assertHistory();
            assertThat(progress.behind(LIMIT))
                    .as("clients that have not resumed")
                    .isEmpty();
            longest = Stream.concat(Stream.of(longest), progress.behind(Duration.ZERO).entrySet().stream())
                    .max(Comparator.comparing(Map.Entry::getValue))
                    .orElseThrow();
        }
    }

    /** For this time, the clients work, nobody is elected controller, and the faulty broker leads nothing. */
    final void assertNoFlapping(int faulty, Duration time) throws IOException, InterruptedException {
        int healthy = hosts.allBut(faulty).get(0);
        long term = roles.term(healthy);
        for (long second = 0; second < time.toSeconds(); second++) {
            assertThat(roles.partitions(healthy)).noneMatch(partition -> partition.leader() == faulty);
            assertThat(progress.behind(WORKING.multipliedBy(2)))
                    .as("clients that have stopped again")
                    .isEmpty();
            Thread.sleep(1000);
        }
        assertThat(roles.term(healthy)).as("Raft's term").isEqualTo(term);
    }
}
