package io.minikafka.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.common.http.HttpsProxy;
import io.minikafka.doubles.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;

@Tag("foreign")
final class S3StoreContractTest extends ObjectStoreContract {
    private static SeaweedFs server;

    private final String test = UUID.randomUUID().toString();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = SeaweedFs.start(folder);
        // The first upload can take SeaweedFS 4.18 about 15 s, and concurrent uploads fail meanwhile.
        try (ObjectStore store = open(SeaweedFs.BUCKET, "")) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> store.putIfAbsent("first", new byte[1]));
        }
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    ObjectStore open(String prefix) {
        return open(SeaweedFs.BUCKET, test + "/" + prefix + "/");
    }

    private static ObjectStore open(String bucket, String prefix) {
        return S3Store.open(
                new Location(
                        bucket, prefix, Optional.of(server.endpoint()), Region.of(SeaweedFs.REGION), Optional.empty()),
                () -> AwsBasicCredentials.create(SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY),
                new HttpsProxy(Map.of()),
                Duration.ofSeconds(30));
    }

    /**
     * In SeaweedFS 4.18, the writers of one key retry its lock together, after growing pauses, and often only one gets
     * it. The eighth then waits about 35 s, and times out. It repeats its request, as a broker does, and must learn that it has lost.
     */
    @Override
    boolean putInRace(ObjectStore target, String key, byte[] content) throws IOException {
        try {
            return target.putIfAbsent(key, content);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("has made no progress");
            assertThat(target.putIfAbsent(key, content)).isFalse();
            return false;
        }
    }

    @Override
    ObjectStore openMissingBucket() {
        return open("missing", "");
    }
}
