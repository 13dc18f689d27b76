package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a power cut, a single broker gives the offsets of lost records to new ones. Their leader epoch tells them apart. */
@Tag("slow")
final class QueuePowerCutTest extends BrokerTestBase {
    private static final long SEED = 34;

    private PowerLossDisk disk;
    private RawClient client;
    private int lives;

    @BeforeEach
    void startOnANewDisk() throws IOException {
        System.out.println("seed " + SEED);
        disk = new PowerLossDisk(SEED, folder.resolve("life"));
        startAgain();
        createTopic(client, "jobs", 1, "{'flush.policy':'os'}");
    }

    @Test
    void noEpochIsUsedTwiceEvenWithoutRecords() throws IOException {
        useQueues();

        cutPower();
        assertThat(epoch()).isEqualTo(1);
        cutPower();
        assertThat(epoch()).isEqualTo(2);
        stop();
        startAgain();
        assertThat(epoch()).isEqualTo(2);
    }

    @Test
    void aFolderThatOlderVersionsReadStaysAsItIs() throws IOException {
        cutPower();

        assertThat(epoch()).isZero();
        assertThat(data().resolve("meta.json")).content().contains("\"formatVersion\" : 1,");
    }

    private void useQueues() throws IOException {
        client.call("alterConfigs", "{groups:[{name:'mailers',set:{'share.auto.offset.reset':'earliest'}}]}")
                .result();
    }

    private int epoch() throws IOException {
        JsonNode metadata = client.call("metadata", "{topics:['jobs']}").result();
        return metadata.at("/topics/0/partitions/0/leaderEpoch").asInt();
    }

    private Path data() {
        return disk.root().resolve("data");
    }

    private void cutPower() throws IOException {
        disk = disk.cut(folder.resolve("life" + ++lives));
        stop();
        Files.writeString(data().resolve(".lock"), "process 1, broker 1\nan earlier boot\n");
        startAgain();
    }

    /** The state of groups is synced at once, and records are not. */
    private void startAgain() throws IOException {
        start(disk, "data.dir=" + data(), "log.flush.policy=commit", "log.flush.offset.checkpoint.interval.ms=3600000");
        client = connect();
    }
}
