package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records fill the disk to its last byte. Whatever frees room has to work then, although it writes something first. */
final class FreeRoomTest extends BrokerTestBase {
    private RawClient client;
    private int kept;

    @Test
    void everyCommandThatFreesRoomWorksOnAFullDisk() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        disk.shrinkTo(4 << 20);

        fillAndFreeRoom(disk);
    }

    @Test
    @Tag("long")
    void everyCommandThatFreesRoomWorksOnARealFullDisk() throws IOException, InterruptedException {
        Path data = Files.createDirectory(folder.resolve("data"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=4m", "mini-kafka-test", data.toString()) == 0, "cannot mount");
        try {
            fillAndFreeRoom(FileSystem.local());
            stop();
        } finally {
            assertThat(run("umount", "-l", data.toString())).isZero();
        }
        start(); // on the empty folder: what every test ends with
    }

    private static int run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor(60, TimeUnit.SECONDS) ? process.exitValue() : -1;
    }

    private void fillAndFreeRoom(FileSystem disk) throws IOException {
        restart(disk);
        createTopic(client, "kept", 1);
        for (int round = 0; round < 2; round++) {
            fillDisk("a");
            call("deleteTopics", "{topics:['a']}");
            awaitRoom();

            fillDisk("b");
            call("deleteRecords", "{partitions:[{topic:'b',partition:0,offset:-1}]}");
            awaitRoom();

            fillDisk("c");
            stop();
            restart(disk);
            while (keeps()) {} // the stop, or the start, may have made some room
            call("alterConfigs", "{topics:[{name:'c',set:{'retention.ms':'1'}}]}");
            awaitRoom();
            call("deleteTopics", "{topics:['b','c']}");
        }
        assertThat(values(fetchJson(client, "kept", 0, 0))).hasSize(kept).containsOnly("kept");
    }

    private void restart(FileSystem disk) throws IOException {
        // A disk this small gets no journal. The faulty one does not tell its size, so a journal would fill it.
        start(disk, "log.retention.check.interval.ms=100", "log.segment.bytes=500000", "log.journal.file.bytes=0");
        client = connect();
    }

    private void fillDisk(String topic) throws IOException {
        await().ignoreExceptionsInstanceOf(UncheckedIOException.class).until(this::isAllDeleted);
        createTopic(client, topic, 1);
        for (int bytes = 50_000; bytes > 0; bytes /= 2) {
            while (isTaken(topic, "x".repeat(bytes))) {}
        }
        while (keeps()) {} // there may be some room left in a page
    }

    /** Otherwise, room would still come back when the disk is full. */
    private boolean isAllDeleted() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            return files.map(Path::toString).noneMatch(name -> name.endsWith("-delete") || name.endsWith(".deleted"));
        }
    }

    private boolean keeps() throws IOException {
        boolean taken = isTaken("kept", "kept");
        kept += taken ? 1 : 0;
        return taken;
    }

    private boolean isTaken(String topic, String value) throws IOException {
        String params = "{partitions:[{topic:'" + topic + "',partition:0,records:[{value:'" + value + "'}]}]}";
        JsonNode written = client.call("produce", params).result().at("/partitions/0");
        assertThat(written.at("/error/data/error").asText("KAFKA_STORAGE_ERROR"))
                .isEqualTo("KAFKA_STORAGE_ERROR");
        return !written.has("error");
    }

    private void call(String method, String params) throws IOException {
        JsonNode result = client.call(method, params).result();
        assertThat(result.findValues("error")).as(result.toString()).isEmpty();
    }

    private void awaitRoom() {
        await().until(this::keeps);
    }
}
