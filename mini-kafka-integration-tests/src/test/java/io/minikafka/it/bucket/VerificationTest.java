package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.bucket.BackedUpBroker.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code bucket verify}, and the verification that a broker runs by itself. */
@Timeout(120)
final class VerificationTest {
    private static final String[] QUICK = {"bucket.verify.interval.ms=1000", "bucket.verify.bytes.per.second=100000000"
    };

    @TempDir
    private Path folder;

    @Test
    void theCommandNamesEachKindOfDamageWithoutABroker() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder)) {
            assertThat(broker.verify())
                    .matches(ran -> ran.status() == 1 && ran.err().contains("has no restore point"));
            assertThat(broker.verify("--take-over").status()).isEqualTo(2);
            fill(broker.start("data"));
            broker.stop();

            for (String directory : List.of("segments", "tails", "restore-points")) {
                Path object = broker.objects(directory).get(0);
                byte[] intact = Files.readAllBytes(object);
                changeByte(object);
                assertNamed(broker.verify(), object);
                Files.write(object, new byte[0]);
                assertNamed(broker.verify(), object);
                Files.delete(object);
                assertNamed(broker.verify(), object);
                Files.write(object, intact);
            }
            assertThat(broker.verify())
                    .matches(ran -> ran.status() == 0 && ran.out().contains("can be restored"));
        }
    }

    @Test
    void aSaveReplacesTruncatedObjects() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("data")) {
            fill(broker);
            for (String directory : List.of("tails", "segments")) {
                Files.write(broker.objects(directory).get(0), new byte[0]);
                assertThat(broker.verify().out()).contains("orders-0 has lost offsets");

                broker.save();

                assertThat(broker.verify().status()).isZero();
            }
            assertThat(broker.describe().get("warnings").toString()).contains("it has 0 bytes instead of");
        }
    }

    @Test
    void theBrokerFindsAChangedByteAndUploadsItsRecordsAgain() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder, QUICK).start("data")) {
            fill(broker);

            changeByte(broker.objects("segments").get(0));

            eventually(() ->
                    assertThat(broker.describe().get("warnings").toString()).contains("its checksum is wrong"));
            eventually(() -> assertThat(broker.verify().status()).isZero());
            assertThat(broker.describe().get("faults")).isEmpty();
        }
    }

    @Test
    void damageThatNoLogCanRepairIsAFaultAlsoAfterARestart() throws IOException {
        try (TieredTopic topic = TieredTopic.start(folder, QUICK)) {
            topic.writeOld("a");
            changeByte(topic.object(0));
            eventually(() -> assertThat(
                            topic.broker().describe().get("damagedObjects").asInt())
                    .isOne());
        }

        try (BackedUpBroker broker = new BackedUpBroker(folder).start("data")) {
            eventually(() -> assertThat(broker.describe().get("faults").toString())
                    .contains("offsets 0 to 0 of clicks-0", "checksum"));
            assertThat(broker.describe().get("verifiedMs").asLong()).isPositive();
            assertThat(broker.broker().metrics().scrape().join())
                    .containsPattern("minikafka_bucket_faults\\S* 1.0")
                    .containsPattern("minikafka_bucket_damaged_objects\\S* 1.0")
                    .containsPattern("minikafka_bucket_verified_timestamp_seconds\\S* [1-9]");
        }
    }

    @Test
    void theVerificationOfOneBucketDoesNotCountForAnother() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder, QUICK).start("data")) {
            fill(broker);
            eventually(() ->
                    assertThat(broker.describe().get("verifiedMs").asLong()).isPositive());
        }

        try (BackedUpBroker broker = new BackedUpBroker(
                folder, "bucket.url=" + folder.resolve("other").toUri())) {
            broker.start("data").save();

            assertThat(broker.describe().path("verifiedMs").asLong(-1)).isEqualTo(-1);
        }
    }

    private static void fill(BackedUpBroker broker) throws IOException {
        broker.save();
        broker.createTopic("orders", "'segment.bytes':'1024'");
        broker.produce("orders", Collections.nCopies(30, "value").toArray(new String[0]));
        broker.save();
    }

    private static void changeByte(Path object) throws IOException {
        byte[] content = Files.readAllBytes(object);
        content[content.length - 6] ^= 1;
        Files.write(object, content, StandardOpenOption.WRITE);
    }

    private static void assertNamed(Ran ran, Path object) {
        assertThat(ran.out() + ran.err()).contains(object.getFileName().toString());
        assertThat(ran.status()).isOne();
    }
}
