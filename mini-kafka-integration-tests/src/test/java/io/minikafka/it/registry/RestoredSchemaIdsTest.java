package io.minikafka.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker whose log has lost schemas does not give their ids to others. */
final class RestoredSchemaIdsTest extends BrokerTestBase {
    private final List<Integer> given = new ArrayList<>();

    /** Starts the broker, registers new schemas, and stops it. */
    private void live(int schemas) throws IOException {
        start();
        for (int i = 0; i < schemas; i++) {
            String params = "{subject:'s%d',schemaType:'JSON',schema:'{\"const\":%1$d}'}".formatted(given.size());
            given.add(
                    connect().call("registerSchema", params).result().get("id").asInt());
        }
        stop();
    }

    /** The base class checks a running broker after each test. */
    private void assertNoIdRepeats() throws IOException {
        assertThat(given).doesNotHaveDuplicates();
        start();
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        folder.resolve(to).resolve(folder.resolve(from).relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private void restore() throws IOException {
        Files.move(folder.resolve("data"), folder.resolve("lost-" + given.size()));
        copy("backup", "data");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aBackupIsRestoredTwice(int schemasInBackup) throws IOException {
        live(schemasInBackup);
        copy("data", "backup");
        live(2);
        assertThat(given).as("a restart is no reason to jump").endsWith(schemasInBackup + 2);

        restore();
        live(3);
        restore();
        live(0);
        live(1);

        assertNoIdRepeats();
    }

    @Test
    void theDirectoryOfAnEarlierReleaseIsToldFromItsBackup() throws IOException {
        live(1);
        Files.delete(folder.resolve("data/origin"));
        Files.delete(folder.resolve("data/origin.mark"));
        Files.setLastModifiedTime(
                folder.resolve("data/meta.json"), FileTime.from(Instant.now())); // however slow its fsync was
        copy("data", "backup");
        Files.setLastModifiedTime(
                folder.resolve("backup/meta.json"), FileTime.from(Instant.now().minus(Duration.ofMinutes(1))));
        live(1);

        restore();
        live(1);

        assertThat(given).startsWith(1, 2);
        assertNoIdRepeats();
    }

    @Test
    void aPowerCutBeforeTheFirstSchemaKeepsTheIdsSmall() throws IOException {
        live(0);
        Files.delete(folder.resolve("data/clean-shutdown"));
        Files.writeString(folder.resolve("data/.lock"), "process 1, broker 1\nan earlier boot\n");
        live(2);

        assertThat(given).containsExactly(1, 2);
        assertNoIdRepeats();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCrashIsToldFromAnOldSnapshotOfARunningBroker() throws IOException {
        live(1);
        Files.delete(folder.resolve("data/clean-shutdown"));
        live(1);
        Files.delete(folder.resolve("data/clean-shutdown"));
        Files.setLastModifiedTime(
                folder.resolve("data"), FileTime.from(Instant.now().minus(Duration.ofHours(1))));
        live(1);

        assertThat(given).startsWith(1, 2).doesNotContain(3);
        assertNoIdRepeats();
    }

    /** A damaged length makes the batch look as if its append had been interrupted. */
    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void recoveryCutsTheLastBatch(int damagedByte) throws IOException {
        Path log = folder.resolve("data/__schemas-0/00000000000000000000.log");
        Path checkpoint = folder.resolve("data/recovery-point-offset-checkpoint");
        live(1);
        int lastBatch = (int) Files.size(log);
        byte[] earlierCheckpoint = Files.readAllBytes(checkpoint);
        live(1);
        Files.delete(folder.resolve("data/clean-shutdown"));
        Files.write(checkpoint, earlierCheckpoint);
        byte[] bytes = Files.readAllBytes(log);
        bytes[lastBatch + damagedByte] ^= 0x40;
        bytes[bytes.length - 3] ^= 1;
        Files.write(log, bytes);

        live(0);
        live(1);

        assertThat(folder.resolve("data/__schemas-0/lost-records")).doesNotExist();
        assertNoIdRepeats();
    }
}
