package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bucket is on a real volume, which is filled to its last byte. */
@EnabledOnOs(OS.LINUX)
final class FullBucketTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "deleteTopics | {topics:['large']}",
                "deleteRecords | {partitions:[{topic:'large',partition:0,offset:12}]}"
            })
    void theBackupContinuesAfterADeletionWithAShortHistory(String method, String params) throws Exception {
        Path volume = Files.createDirectory(folder.resolve("mount"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=3m", "mini-kafka-test", volume.toString()) == 0,
                "cannot mount");
        try (BackedUpBroker first = new BackedUpBroker(folder);
                BackedUpBroker second = new BackedUpBroker(folder, "bucket.history.ms=1000")) {
            fill(first.start("data"), volume);
            first.produce("orders", "b");
            first.call(method, params);
            assertThat(first.ask("saveBucket", "{}").toString()).contains("has no room left", "bucket.history.ms");
            first.stop();

            eventually(second.start("data")::save);

            second.stop();
            second.restored("copy", "--copy");
            assertThat(second.startWithoutBucket("copy").read("orders")).containsExactly("0:a", "1:b");
        } finally {
            assertThat(run("umount", "-l", volume.toString())).isZero();
        }
    }

    /** After the deletion of 12 records, the volume has no room for a second copy of the others. */
    private static void fill(BackedUpBroker broker, Path volume) throws IOException {
        broker.createTopic("orders", "");
        broker.createTopic("large", "'segment.bytes':'200000'");
        broker.produce("orders", "a");
        for (int i = 0; i < 40; i++) {
            broker.produce("large", "x".repeat(60_000));
        }
        broker.save();
        assertThatThrownBy(() -> Files.write(volume.resolve("rest"), new byte[3 << 20]))
                .isInstanceOf(IOException.class);
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
