package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.DamagedBackupTest.flipBit;
import static io.minikafka.it.bucket.DamagedBackupTest.writeSegments;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repeated {@code restore} keeps what it has downloaded, as far as that is intact. */
@Timeout(120)
final class ResumedRestoreTest {
    @TempDir
    private Path folder;

    @Test
    void anInterruptedCopyContinuesWithItsRestorePointAndItsRecords() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("production")) {
            writeSegments(broker, "a", "b", "c", "d");
            broker.save();
            List<Path> segments = broker.objects("segments");
            flipBit(segments.get(2));
            assertThat(broker.restore("copy", "--copy").status()).isOne();
            flipBit(segments.get(2));
            broker.produce("logs", "later");
            broker.stop();
            flipBit(segments.get(0)); // a second download would fail
            Path torn = folder.resolve("copy/logs-0/00000000000000000001.log");
            Files.write(torn, Arrays.copyOf(Files.readAllBytes(torn), 100), StandardOpenOption.APPEND);

            broker.restored("copy", "--copy");

            assertThat(broker.startWithoutBucket("copy").read("logs")).containsExactly("0:a", "1:b", "2:c", "3:d");
        }
    }

    @Test
    void anInterruptedPartitionContinuesAndLeavesTheOthersAlone() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("data")) {
            writeSegments(broker, "a", "b", "c", "d");
            broker.produce("orders", "intact");
            broker.stop();
            ClusterNodes.delete(folder.resolve("data/logs-0"));
            interruptAt(broker, 2, "data", "--partition", "logs-0");
            Path first = broker.objects("segments").get(0);

            flipBit(first); // a second download would fail
            broker.restored("data", "--partition", "logs-0");
            flipBit(first);

            assertThat(broker.start("data").read("logs")).containsExactly("0:a", "1:b", "2:c", "3:d");
            assertThat(broker.read("orders")).containsExactly("0:intact");
        }
    }

    @ParameterizedTest
    @CsvSource({"deleted,0", "deleted,1", "changed,1"})
    void aSegmentThatIsDamagedBetweenTheAttemptsIsDownloadedAgain(String damage, int offset) throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            writeSegments(broker, "a", "b", "c", "d", "e");
            broker.stop();
            interruptAt(broker, 3, "copy", "--copy");
            Path segment = folder.resolve("copy/logs-0/%020d.log".formatted(offset));
            if (damage.equals("deleted")) {
                Files.delete(segment);
            } else {
                flipBit(segment);
            }

            broker.restored("copy", "--copy");

            assertThat(broker.startWithoutBucket("copy").read("logs"))
                    .containsExactly("0:a", "1:b", "2:c", "3:d", "4:e");
        }
    }

    private static void interruptAt(BackedUpBroker broker, int offset, String directory, String... options)
            throws IOException {
        Path object = broker.objects("segments").get(offset);
        flipBit(object);
        assertThat(broker.restore(directory, options).err()).contains("logs-0 has lost offsets " + offset);
        flipBit(object);
    }
}
