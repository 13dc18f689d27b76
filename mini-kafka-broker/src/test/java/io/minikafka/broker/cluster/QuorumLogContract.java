package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What every {@link QuorumLog} does. */
@Timeout(120)
public abstract class QuorumLogContract {
    private static final MetadataImage FIRST =
            new MetadataImage(Map.of("orders", new TopicImage("orders", "id", 1, 1, Map.of(), 0)), 1000);

    /** The machines on which the voters run. */
    public interface Machines extends AutoCloseable {
        InetSocketAddress address(int id);

        QuorumLog found(int id, MetadataImage first, QuorumLog.Listener listener) throws IOException;

        QuorumLog open(int id, QuorumLog.Listener listener) throws IOException;

        /** From one moment to the next nobody hears of the voter, and its port refuses connections. */
        void kill(int id);

        /** A voter that was killed gets another address. */
        void move(int id);

        @Override
        void close();
    }

    private final Map<Integer, Voter> voters = new TreeMap<>(); // those that run
    private Machines machines;

    /** What the logs run on. Each test has a folder of its own. */
    protected abstract Machines machines(Path folder);

    @BeforeEach
    void start(@TempDir Path folder) {
        machines = machines(folder);
    }

    @AfterEach
    void stop() {
        voters.keySet().forEach(machines::kill); // all together: a log may take seconds to close
        machines.close();
        voters.values().forEach(Voter::madeNoMistake);
    }

    private Voter found(int id) throws IOException {
        Voter voter = new Voter(id);
        voter.log = machines.found(id, FIRST, voter);
        voters.put(id, voter);
        return voter;
    }

    private Voter open(int id) throws IOException {
        Voter voter = new Voter(id);
        voter.log = machines.open(id, voter);
        voters.put(id, voter);
        return voter;
    }

    private void kill(Voter voter) {
        voters.remove(voter.id);
        machines.kill(voter.id);
    }

    private Map<Integer, InetSocketAddress> addresses(Integer... ids) {
        Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
        for (int id : ids) {
            addresses.put(id, machines.address(id));
        }
        return addresses;
    }

    private Voter controller() {
        return await().atMost(Voter.LIMIT)
                .pollInterval(Duration.ofMillis(1))
                .until(
                        () -> voters.values().stream()
                                .filter(Voter::isController)
                                .findFirst()
                                .orElse(null),
                        found -> found != null);
    }

    /** Tries again if another controller is elected meanwhile, which a busy machine may cause at any time. */
    private void decide(String host) {
        await().atMost(Voter.LIMIT)
                .ignoreException(ExecutionException.class)
                .until(() -> controller().append(host).get());
    }

    private void decideMany(int count) throws InterruptedException {
        Voter controller = controller();
        for (int i = 0; i < count; i++) {
            try {
                controller.append("a-host-with-a-long-name-" + i).get();
            } catch (ExecutionException e) {
                controller = controller();
            }
        }
    }

    private Voter other() {
        return voters.values().stream()
                .filter(voter -> !voter.isController())
                .findFirst()
                .orElseThrow();
    }

    /** Starts three voters, as a new cluster does. */
    private Voter three() throws Exception {
        Voter founder = found(1);
        open(2);
        founder.lead(addresses(1, 2), voters.values());
        open(3);
        founder.lead(addresses(1, 2, 3), voters.values());
        return founder;
    }

    private void allHave(MetadataImage image) {
        voters.values().forEach(voter -> voter.waitForImage(image));
    }

    @Test
    void aNewClusterBeginsWithTheImageOfItsFounder() throws Exception {
        Voter founder = found(1);

        assertThat(founder.image()).isEqualTo(FIRST);
        assertThat(founder.log.controller()).isEqualTo(OptionalInt.of(1));
        assertThat(founder.log.voters()).containsOnlyKeys(1);
        founder.decide("a");
        assertThat(founder.image().version()).isEqualTo(1);
    }

    @Test
    void allVotersApplyAllEntriesInTheSameOrder() throws Exception {
        Voter controller = three();

        for (int i = 0; i < 200; i++) {
            controller.decide("host-" + i);
        }

        assertThat(controller.image().version()).isEqualTo(200);
        assertThat(controller.image().existing("orders")).isEqualTo(FIRST.existing("orders"));
        allHave(controller.image());
        for (Voter voter : voters.values()) {
            assertThat(voter.log.controller()).isEqualTo(OptionalInt.of(controller.id));
            assertThat(voter.log.voters()).containsOnlyKeys(1, 2, 3);
        }
    }

    @Test
    void aVoterThatHasMissedMoreEntriesThanTheOthersKeepCatchesUpAndStartsAgain() throws Exception {
        three();
        decideMany(100);
        allHave(controller().image());
        Voter absent = other();
        kill(absent);

        BrokerImage large = new BrokerImage(8, "folder", 1, "h".repeat(400_000), 9092, BrokerImage.State.ACTIVE, false);
        await("an image that is sent in several parts")
                .atMost(Voter.LIMIT)
                .ignoreException(ExecutionException.class)
                .until(() -> controller()
                        .log
                        .append(new MetadataEntry(
                                controller().image().version(), List.of(new MetadataChange.PutBroker(large))))
                        .get());
        decideMany(1_300);
        Voter returned = open(absent.id);
        decideMany(10);
        allHave(controller().image());
        kill(returned);
        open(absent.id);

        decideMany(300);
        allHave(controller().image());
    }

    @Test
    void anEntryForAnotherVersionIsSkipped() throws Exception {
        Voter controller = found(1);
        controller.decide("a");
        MetadataImage before = controller.image();

        assertThat(controller.log.append(Voter.entry(0, "b")).get()).isFalse();

        assertThat(controller.image()).isEqualTo(before);
    }

    @Test
    void onlyTheControllerCanAppend() throws Exception {
        three();

        assertUnavailable(other().append("a"));
    }

    private static void assertUnavailable(CompletableFuture<?> result) {
        assertThatThrownBy(() -> result.get(Voter.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .cause()
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    @Test
    void withoutARequestTheVotersElectAControllerThemselves() throws Exception {
        kill(three());

        decide("a");
    }

    @Test
    void aVoterThatWasDeadGetsWhatItMissed() throws Exception {
        Voter controller = three();
        Voter dead = other();
        kill(dead);
        for (int i = 0; i < 10; i++) {
            controller.decide("host-" + i);
        }

        open(dead.id);

        allHave(controller.image());
    }

    @Test
    void aVoterThatMovesIsFoundWhereTheMetadataSays() throws Exception {
        Voter controller = three();
        int moving = other().id;
        kill(voters.get(moving));
        machines.move(moving);
        open(moving);

        InetSocketAddress address = machines.address(moving);
        BrokerImage moved = new BrokerImage(
                moving, "folder", 1, address.getHostString(), address.getPort(), BrokerImage.State.ACTIVE, false);
        controller
                .log
                .append(new MetadataEntry(0, List.of(new PutBroker(moved))))
                .get();

        allHave(controller.image());
        InetSocketAddress known = controller.log.voters().get(moving);
        assertThat(known.getPort()).isEqualTo(address.getPort());
    }

    @Test
    void allVotersContinueAfterAllWereDead() throws Exception {
        Voter controller = three();
        controller.decide("a");
        MetadataImage before = controller.image();
        List.copyOf(voters.values()).forEach(this::kill);

        for (int id = 1; id <= 3; id++) {
            open(id);
        }

        allHave(before);
        controller().decide("b");
        allHave(controller().image());
    }

    @Test
    void withoutAMajorityNothingIsDecidedAndTheSenderHearsOfIt() throws Exception {
        Voter controller = three();
        controller.decide("a");
        MetadataImage before = controller.image();
        Voter first = other();
        kill(first);
        kill(other());

        assertUnavailable(controller.append("b"));
        await().atMost(Voter.LIMIT).until(() -> !controller.isController());
        assertThat(controller.image()).isEqualTo(before);

        open(first.id);
        Voter next = controller();
        next.decide("c"); // fails if the lost entry came later
        assertThat(next.image().version()).isBetween(2L, 3L); // the entry without an answer may be there
        allHave(next.image());
    }

    @Test
    void aVoterThatResignsIsReplacedByAnother() throws Exception {
        Voter first = three();

        // A hand-over that takes too long fails, and the voter may then be elected again. Brokers repeat it too.
        Voter second = await().atMost(Voter.LIMIT)
                .ignoreException(ExecutionException.class)
                .until(
                        () -> {
                            if (first.isController()) {
                                first.log.resign().get();
                            }
                            return controller();
                        },
                        next -> !next.equals(first));

        second.decide("a");
        allHave(second.image());
    }

    @Test
    void votersComeAndGo() throws Exception {
        Voter controller = three();
        open(4);
        controller.lead(addresses(1, 2, 3, 4), voters.values());
        open(5);
        controller.lead(addresses(1, 2, 3, 4, 5), voters.values());
        controller.decide("a");
        allHave(controller.image());

        for (int gone = 5; gone > 3; gone--) {
            controller.lead(addresses(IntStream.range(1, gone).boxed().toArray(Integer[]::new)), voters.values());
            awaitRemoval(gone);
            kill(voters.get(gone));
        }

        controller.decide("b");
        allHave(controller.image());
        assertThat(controller.log.voters()).containsOnlyKeys(1, 2, 3);
    }

    private void awaitRemoval(int id) {
        await().atMost(Voter.LIMIT).until(() -> {
            if (voters.get(id).isInterrupted()) {
                kill(voters.get(id));
                open(id);
            }
            return voters.get(id).isRemoved();
        });
    }
}
