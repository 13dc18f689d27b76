package io.minikafka.broker.feature.bucket;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.feature.bucket.core.Step;
import io.minikafka.broker.feature.bucket.store.FolderStore;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two directories stand in for two S3 endpoints that have a bucket of the same name. */
final class SharedDirectoryTest {
    private static final BucketConfig CONFIG = new BucketConfig(
            "s3://acme",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            Duration.ZERO,
            0,
            Duration.ofDays(7),
            1 << 20,
            Optional.empty());

    @TempDir
    private Path folder;

    @Test
    void aBrokerWithAnotherStoreRefusesTheFirstRound() throws IOException {
        try (FolderStore first = new FolderStore(folder.resolve("first"));
                FolderStore second = new FolderStore(folder.resolve("second"))) {
            new Bucket(CONFIG.url(), first).prepareForWrites();
            Step follow = new Step(Step.Kind.FOLLOW, PointId.NONE, false, Set.of(), Set.of());
            JsonObject request = checkOf(1, first)
                    .withProof(follow, ClusterBrokers.asObject(follow))
                    .with("from", 1L);

            assertThatCode(() -> checkOf(2, first).requireProof(request)).doesNotThrowAnyException();
            assertThatThrownBy(() -> checkOf(2, second).requireProof(request))
                    .hasMessageContaining("broker 2 does not see s3://acme/mini-kafka.json")
                    .hasMessageEndingWith("use the same store");
        }
    }

    private static SharedDirectory checkOf(int broker, FolderStore store) {
        return new SharedDirectory(CONFIG, new Bucket(CONFIG.url(), store), broker, Runnable::run);
    }
}
