package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.HeldBroker.joint;
import static io.minikafka.it.cluster.HeldBroker.last;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills all brokers at each step of a change of the voters. Some of them then run for a while and are killed again. Only a
 * controller can bring the cluster to the next step. {@code InterruptedChangeTest} has all subsets, without processes.
 */
@Tag("process")
@Timeout(900)
final class KilledVoterChangeTest {
    private static final int[] ALL = {1, 2, 3};

    /** Longer than a voter needs to give up an election, or to win it alone. */
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final Random random = new Random(Seeds.one());
    private List<String> release = BrokerProcess.classPathAndMain();
    private HeldBroker held;
    private ProcessCluster cluster;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        held = new HeldBroker(folder);
        cluster = Operator.newCluster(folder);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aClusterIsFoundedAndLosesABrokerThoughItIsKilledAtEachStep() throws Exception {
        for (String step : List.of(HeldBroker.FOUNDING, HeldBroker.SNAPSHOT)) {
            launch(step, ALL);
            eventually(step, () -> !heldEntries().isEmpty());
            killAll();
            runForAWhile(someOf(ALL));
        }
        launch(joint(1, 2), ALL);
        killWhenWritten(1, 2);
        runFounderAlone();
        awaitLog(1, "broker 1 lacks the vote of broker 2, which is down");
        launch(HeldBroker.NO_STEP, 3);
        awaitLog(3, "broker 1 lacks the vote of broker 2, which is down");
        killAll();
        launch(last(2), ALL);
        killWhenWritten(1, 2);
        runForAWhile(someOf(ALL));
        for (String step : List.of(joint(2, 3), last(3))) {
            launch(step, ALL);
            killWhenWritten(ALL);
            runForAWhile(someOf(ALL));
        }

        launch(joint(3, 2), ALL);
        cluster.awaitReady(ALL);
        int[] two; // without broker 3, unless the controller has not heard from another voter lately
        try (RawClient client = cluster.process(1).connect()) {
            client.call("createTopics", "{topics:[{name:'orders',replicas:[{brokers:[1,2]}]}]}")
                    .result();
            assertThat(Operator.run(cluster, 1, "produce orders", "kept\n").status())
                    .isZero();
            client.send("removeBroker", "{brokerId:3}"); // the response may wait for the change
            two = votersOfHeldEntry();
            killWhenWritten(ALL);
        }
        runForAWhile(someOf(ALL));
        launch(last(2), ALL);
        killWhenWritten(two);
        runForAWhile(someOf(two)); // broker 3 would join again once it is removed
        launch(joint(2, 1), two);
        killWhenWritten(two);
        runForAWhile(someOf(two));

        launch(
                HeldBroker.NO_STEP,
                IntStream.concat(IntStream.of(1, 2), IntStream.of(two))
                        .distinct()
                        .toArray());
        cluster.awaitReady(1, 2);
        awaitVoters(1);
        eventually(
                "one log is deleted",
                () -> IntStream.of(1, 2)
                                .filter(id -> Files.exists(cluster.data(id).resolve("quorum")))
                                .count()
                        == 1);
        assertThat(Operator.ok(cluster, 1, "consume orders --from 0 -n 1")).contains("kept");
    }

    @Test
    @EnabledIfSystemProperty(named = RollingUpgradeTest.RELEASE, matches = ".+")
    void aClusterThatTheLastReleaseLeftWithoutAControllerRecoversWithTheUpgrade() throws Exception {
        List<String> current = release;
        Path jars = Path.of(System.getProperty(RollingUpgradeTest.RELEASE));
        release = List.of("-cp", jars.resolve("*").toString(), current.getLast());
        launch(joint(1, 2), ALL);
        killWhenWritten(1, 2);
        runFounderAlone();
        killAll();
        launch(HeldBroker.NO_STEP, 2);

        release = current;
        launch(HeldBroker.NO_STEP, 1, 3);
        awaitLog(1, "lacks the vote of broker 2, which is being added or removed and does not vote yet (upgrade it");
        launch(HeldBroker.NO_STEP, 2);

        cluster.awaitReady(ALL);
        awaitVoters(3);
    }

    private void launch(String step, int... ids) {
        IntStream.of(ids).forEach(id -> cluster.node(id).program(held.program(release, step)));
        cluster.launch(ids);
    }

    private void killAll() {
        cluster.killAll();
        List.copyOf(cluster.started()).forEach(cluster::kill);
    }

    private void killWhenWritten(int... ids) {
        for (int id : ids) {
            eventually("broker " + id + " writes the entry", () -> {
                String log = metadataLog(id);
                return heldEntries().stream().anyMatch(log::contains);
            });
        }
        killAll();
    }

    private int[] votersOfHeldEntry() {
        eventually("a voter is held", () -> !heldEntries().isEmpty());
        return Stream.of(linesAfter(HeldBroker.VOTERS).getFirst().split(" "))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private List<String> heldEntries() {
        return linesAfter(HeldBroker.HELD);
    }

    private List<String> linesAfter(String start) {
        return cluster.started().stream()
                .flatMap(id -> cluster.process(id).err().lines())
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    private String metadataLog(int id) throws IOException {
        StringBuilder hex = new StringBuilder();
        try (Stream<Path> files = Files.walk(cluster.data(id).resolve("quorum"))) {
            for (Path file : files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .toList()) {
                HexFormat.of().formatHex(hex, Files.readAllBytes(file));
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            return ""; // there is no log yet, or Ratis renames a file
        }
        return hex.toString();
    }

    /** Neither none nor all. */
    private int[] someOf(int... ids) {
        int bits = random.nextInt(1, (1 << ids.length) - 1);
        return IntStream.range(0, ids.length)
                .filter(i -> (bits >> i & 1) == 1)
                .map(i -> ids[i])
                .toArray();
    }

    private void runForAWhile(int... ids) throws InterruptedException {
        launch(HeldBroker.EVERY_STEP, ids);
        for (int id : ids) {
            awaitLog(id, "Waiting for the cluster", " is registered in cluster ");
        }
        cluster.process(ids[0]).letRun(A_WHILE);
        killAll();
    }

    /** It elects itself, and from then on needs the vote of the second voter. */
    private void runFounderAlone() throws InterruptedException {
        launch(HeldBroker.NO_STEP, 1);
        awaitLog(1, HeldBroker.ELECTED);
        cluster.process(1).letRun(A_WHILE);
    }

    /** Asks two brokers, because only voters know. Broker 3 may have been removed. */
    private void awaitVoters(int count) {
        eventually(count + " voters", () -> {
            for (int id : List.of(1, 2)) {
                try (RawClient client = cluster.process(id).connect()) {
                    if (client.call("describeCluster", "{}")
                                    .result()
                                    .at("/voters")
                                    .size()
                            == count) {
                        return true;
                    }
                }
            }
            return false;
        });
    }

    private void awaitLog(int id, String... alternatives) {
        eventually(
                "broker " + id + " logs " + List.of(alternatives),
                () -> Stream.of(alternatives).anyMatch(cluster.process(id).err()::contains));
    }

    private void eventually(String what, Callable<Boolean> condition) {
        try {
            await().atMost(Duration.ofMinutes(2)).until(condition);
        } catch (ConditionTimeoutException e) {
            List<String> logs = new ArrayList<>(List.of("in vain: " + what));
            cluster.started()
                    .forEach(id -> cluster.process(id)
                            .err()
                            .lines()
                            .filter(line -> !line.startsWith("\t") && !line.contains("Failed appendEntries"))
                            .distinct()
                            .forEach(line -> logs.add(id + ": " + line)));
            throw new AssertionError(String.join("\n", logs), e);
        }
    }
}
