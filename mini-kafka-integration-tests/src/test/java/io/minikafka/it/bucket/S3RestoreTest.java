package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.SeaweedFs;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.bucket.FaultyStoreProxy.Fault;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged {@code restore} with a real S3 store, behind a proxy that injects errors. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("foreign")
@Tag("black-box")
final class S3RestoreTest {
    private static final Path JAR = Path.of("../mini-kafka-broker/target/mini-kafka-broker.jar");
    private static final int SEGMENTS = 20;
    private static final int FAILING = 16;

    @TempDir
    private Path folder;

    @Test
    void aRestoreWaitsOutErrorsAndContinuesAfterAKill(@TempDir Path storeFolder) throws IOException {
        Prerequisite.require(Files.exists(JAR), "mini-kafka-broker.jar is not built yet");
        try (SeaweedFs store = SeaweedFs.start(storeFolder);
                FaultyStoreProxy proxy = FaultyStoreProxy.start(store.endpoint())) {
            try (BrokerProcess old = launch(store.endpoint(), "old")) {
                fill(old);
                old.kill();
            }

            proxy.inject(request -> isForSegment(request, FAILING) ? Fault.SLOW_DOWN : Fault.NONE);
            try (BrokerProcess restore = takeOver(proxy)) {
                awaitFailingSegment(proxy, restore);
                restore.kill();
            }
            try (BrokerProcess restore = launch(proxy.endpoint(), "new", "restore", "--take-over", "--max-wait", "0")) {
                assertThat(restore.awaitEnd()).isOne();
                assertThat(restore.err()).contains("503 SlowDown");
            }
            assertThat(proxy.requests())
                    .as("nobody is fenced")
                    .noneMatch(request -> request.matches("PUT .*/restore-points/.*"));

            List<Fault> turns = List.of(Fault.NONE, Fault.SLOW_DOWN, Fault.CUT, Fault.INTERNAL_ERROR);
            Map<String, Integer> attempts = new ConcurrentHashMap<>();
            proxy.inject(request -> turns.get(attempts.merge(request, 1, Integer::sum) % turns.size()));
            try (BrokerProcess restore = takeOver(proxy)) {
                assertThat(restore.awaitEnd()).as(restore::err).isZero();
                assertThat(restore.err()).contains("Continuing after");
            }
            assertThat(proxy.requests())
                    .noneMatch(
                            request -> IntStream.range(0, FAILING).anyMatch(offset -> isForSegment(request, offset)));
            assertRestored(SEGMENTS);

            attempts.clear();
            proxy.inject(request -> attempts.merge(request, 1, Integer::sum) == 1 ? Fault.SLOW_DOWN : Fault.NONE);
            try (BrokerProcess verify = launch(proxy.endpoint(), "unused", "verify-bucket")) {
                assertThat(verify.awaitEnd()).as(verify::err).isZero();
                assertThat(verify.err()).contains("Verifying", "Waiting up to");
            }
        }
    }

    @Test
    void whatAnEarlierBrokerSavesDuringTheDownloadIsRestoredToo(@TempDir Path storeFolder) throws IOException {
        Prerequisite.require(Files.exists(JAR), "mini-kafka-broker.jar is not built yet");
        try (SeaweedFs store = SeaweedFs.start(storeFolder);
                FaultyStoreProxy proxy = FaultyStoreProxy.start(store.endpoint());
                BrokerProcess old = launch(store.endpoint(), "old")) {
            fill(old);
            proxy.inject(request -> isForSegment(request, FAILING) ? Fault.SLOW_DOWN : Fault.NONE);

            try (BrokerProcess restore = takeOver(proxy);
                    RawClient client = old.connect()) {
                awaitFailingSegment(proxy, restore);
                write(client, SEGMENTS, SEGMENTS + 1);
                proxy.inject(request -> Fault.NONE);

                assertThat(restore.awaitEnd()).as(restore::err).isZero();
                assertThat(restore.err()).contains("It is fenced now");
            }
            assertThat(folder.resolve("new/bucket.json")).exists();
            assertRestored(SEGMENTS + 1);
        }
    }

    private static void fill(BrokerProcess broker) throws IOException {
        broker.awaitReady();
        try (RawClient client = broker.connect()) {
            client.call("createTopics", "{topics:[{name:'orders',partitions:1,configs:{'segment.bytes':'1024'}}]}");
            write(client, 0, SEGMENTS);
        }
    }

    private static void write(RawClient client, int from, int upTo) throws IOException {
        for (int offset = from; offset < upTo; offset++) {
            BrokerTestBase.produceJson(client, "orders", 0, value(offset));
        }
        assertThat(client.call("saveBucket", "{}").result().has("savedUpToMs")).isTrue();
    }

    /** Each fills a segment. */
    private static String value(int offset) {
        return offset + "x".repeat(600);
    }

    private static void awaitFailingSegment(FaultyStoreProxy proxy, BrokerProcess restore) {
        eventually(() -> {
            assertThat(restore.err()).contains("Waiting up to", "503 SlowDown");
            assertThat(proxy.requests())
                    .filteredOn(request -> isForSegment(request, FAILING))
                    .hasSizeGreaterThan(3);
        });
    }

    private static boolean isForSegment(String request, int offset) {
        return request.contains("/0/%020d-".formatted(offset));
    }

    private void assertRestored(int records) throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).startWithoutBucket("new")) {
            assertThat(broker.read("orders"))
                    .isEqualTo(IntStream.range(0, records)
                            .mapToObj(offset -> offset + ":" + value(offset))
                            .toList());
        }
    }

    private BrokerProcess takeOver(FaultyStoreProxy proxy) throws IOException {
        return launch(proxy.endpoint(), "new", "restore", "--take-over");
    }

    private BrokerProcess launch(URI endpoint, String directory, String... command) throws IOException {
        List<String> environment = List.of(
                "env",
                "-i",
                "HOME=" + folder,
                "AWS_EC2_METADATA_DISABLED=true",
                "AWS_REGION=" + SeaweedFs.REGION,
                "AWS_ACCESS_KEY_ID=" + SeaweedFs.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY=" + SeaweedFs.SECRET_KEY);
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of(
                "--broker-id",
                "1",
                "--port",
                "0",
                "--data-dir",
                folder.resolve(directory).toString()));
        words.addAll(List.of("--set", "bucket.url=s3://" + SeaweedFs.BUCKET, "--set", "bucket.endpoint=" + endpoint));
        return BrokerProcess.launch(
                environment, List.of("-XX:TieredStopAtLevel=1", "-jar", JAR.toString()), folder, words);
    }
}
