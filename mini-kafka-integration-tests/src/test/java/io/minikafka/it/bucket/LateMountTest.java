package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bucket whose volume is not mounted for a time. Its mount point is an empty directory meanwhile. */
@Timeout(120)
final class LateMountTest {
    @TempDir
    private Path folder;

    @Test
    void theBrokerWaitsForItsBucketAndKeepsTheUnsavedTimeAcrossARestart() throws IOException {
        try (BackedUpBroker broker = saved()) {
            broker.stop();
            unmount(broker);

            broker.start("data").produce("orders", "b");
            assertRefused(broker);
            long lateMs = System.currentTimeMillis();
            assertRefused(broker.start("data"));
            long outageMs = System.currentTimeMillis() - lateMs;

            assertThat(broker.describe().get("unsavedMs").asLong()).isGreaterThanOrEqualTo(outageMs);
            assertThat(broker.bucket).isEmptyDirectory();
            assertContinuesAfterMount(broker, 2);
        }
    }

    @Test
    void aRunningBrokerBeginsNoNewBackupInTheMountPoint() throws IOException {
        try (BackedUpBroker broker = saved("bucket.interval.ms=100")) {
            unmount(broker);

            broker.produce("orders", "b");

            eventually(
                    () -> assertThat(broker.describe().get("faults").toString()).contains("volume is mounted"));
            assertContinuesAfterMount(broker, 2);
        }
    }

    @Test
    void theEarlierBackupIsRecognizedAfterANewOneWasBegunByMistake() throws IOException {
        try (BackedUpBroker broker = saved()) {
            unmount(broker);
            broker.call("saveBucket", "{beginAnew:true}");
            for (int i = 0; i < 18; i++) {
                broker.produce("orders", "b");
                broker.save();
            }

            assertContinuesAfterMount(broker, 19);
        }
    }

    @Test
    void anotherUrlBeginsANewBackupUnasked() throws IOException {
        saved().close();

        try (BackedUpBroker broker = new BackedUpBroker(
                folder, "bucket.url=" + folder.resolve("other").toUri())) {
            broker.start("data").save();
        }

        assertThat(folder.resolve("other/restore-points")).isNotEmptyDirectory();
    }

    private BackedUpBroker saved(String... settings) throws IOException {
        BackedUpBroker broker = new BackedUpBroker(folder, settings).start("data");
        broker.save();
        broker.produce("orders", "a");
        broker.save();
        return broker;
    }

    private void unmount(BackedUpBroker broker) throws IOException {
        Files.move(broker.bucket, folder.resolve("share"));
        Files.createDirectories(broker.bucket);
    }

    private static void assertRefused(BackedUpBroker broker) throws IOException {
        assertThat(broker.ask("saveBucket", "{}").toString())
                .contains("the bucket is empty", "bucket save --begin-anew");
    }

    private void assertContinuesAfterMount(BackedUpBroker broker, int records) throws IOException {
        Files.move(broker.bucket, folder.resolve("hidden"));
        Files.move(folder.resolve("share"), broker.bucket);

        broker.save();

        assertThat(broker.describe().get("faults")).isEmpty();
        broker.restored("copy", "--copy");
        assertThat(broker.startWithoutBucket("copy").read("orders")).hasSize(records);
    }
}
