package io.minikafka.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start deletes only the directories of a deletion that is unfinished. It keeps all others, and {@code doctor} names them. */
final class UnknownDirectoriesTest {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final String DELETION = "{topics:['orders']}";

    @TempDir
    private Path data;

    @TempDir
    private Path saved;

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void anOlderListOfTopicsDeletesNothing() throws IOException {
        try (Broker broker = start()) {
            create(broker, "earlier");
            Files.copy(data.resolve("topics.json"), saved.resolve("topics.json"));
            create(broker, "orders");
        }
        Files.copy(saved.resolve("topics.json"), data.resolve("topics.json"), StandardCopyOption.REPLACE_EXISTING);

        start().close();

        try (Broker broker = start()) {
            assertThat(data.resolve("orders-0/" + SEGMENT)).isNotEmptyFile();
            assertThat(doctor(broker)).contains("belong to no partition of this broker: orders-0.");
            create(broker, "orders");
            assertThat(doctor(broker)).contains("orders-0.0-stray").doesNotContain("of this broker: orders-0");
        }
    }

    @Test
    void aDirectoryThatIsBroughtBackAfterItsDeletionStays() throws IOException {
        try (Broker broker = start()) {
            create(broker, "orders");
            copy(data.resolve("orders-0"), saved.resolve("orders-0"));
            call(broker, "deleteTopics", DELETION);
        }
        copy(saved.resolve("orders-0"), data.resolve("orders-0"));

        try (Broker broker = start()) {
            assertThat(data.resolve("orders-0/" + SEGMENT)).isNotEmptyFile();
            assertThat(doctor(broker)).contains("of this broker: orders-0.");
        }
    }

    @Test
    void theStartFinishesADeletionAndKeepsTheCopiesOfItsDirectory() throws IOException {
        leaveUnfinishedDeletion();
        copy(data.resolve("orders-0"), data.resolve("orders-1"));
        copy(data.resolve("orders-0"), data.resolve("orders-saved-0"));

        start().close();

        assertThat(data.resolve("orders-0")).doesNotExist();
        assertThat(data.resolve("orders-0.0-delete")).doesNotExist();
        assertThat(data.resolve("orders-1/" + SEGMENT)).isNotEmptyFile();
        assertThat(data.resolve("orders-saved-0/" + SEGMENT)).isNotEmptyFile();
        assertThat(data.resolve("topics.json")).content().doesNotContain("orders");
    }

    @Test
    void anUnfinishedDeletionKeepsTheDirectoryOfAnotherTopicWithItsName() throws IOException {
        try (Broker broker = start()) {
            create(broker, "orders");
            copy(data.resolve("orders-0"), saved.resolve("orders-0"));
            call(broker, "deleteTopics", DELETION);
        }
        leaveUnfinishedDeletion();
        Files.move(data.resolve("orders-0"), saved.resolve("second"));
        copy(saved.resolve("orders-0"), data.resolve("orders-0"));

        start().close();

        assertThat(data.resolve("orders-0/" + SEGMENT)).isNotEmptyFile();
    }

    /** The rename fails, and another change writes {@code topics.json} again. */
    private void leaveUnfinishedDeletion() throws IOException {
        try (Broker broker = start()) {
            create(broker, "orders");
            disk.failRename(path -> path.getFileName().toString().startsWith("orders-0"));
            call(broker, "deleteTopics", DELETION);
            create(broker, "later");
        }
        disk.failRename(false);
        assertThat(data.resolve("orders-0/" + SEGMENT)).isNotEmptyFile();
    }

    private Broker start() throws IOException {
        return TestBroker.start(disk, BrokerClock.system(), data);
    }

    private static void create(Broker broker, String topic) throws IOException {
        call(broker, "createTopics", "{topics:[{name:'" + topic + "',partitions:1}]}");
        call(broker, "produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[{value:'1'}]}]}");
    }

    private static void call(Broker broker, String method, String params) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            assertThat(client.call(method, params).result().findValues("error")).isEmpty();
        }
    }

    private static String doctor(Broker broker) {
        return CliTestBase.run("doctor", "--bootstrap-server", TestBroker.addressOf(broker))
                .out()
                .replaceAll("\\s+", " ");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
