package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BrokerAsHostTest {
    private record Cluster(MetadataImage image) implements MetadataStore {
        @Override
        public boolean isCluster() {
            return true;
        }

        @Override
        public void onChange(BiConsumer<MetadataImage, MetadataImage> listener) {}

        @Override
        public void requireRoom() {}

        @Override
        public CompletableFuture<MetadataImage> decide(Function<MetadataImage, MetadataCommand> decision) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<MetadataImage> check(Function<MetadataImage, MetadataCommand> decision) {
            throw new UnsupportedOperationException();
        }
    }

    @ParameterizedTest
    @CsvSource({"__schemas, 1, true", "__schemas, -1, false", "orders, 60, false", "orders, 3600, true"})
    void aBrokerThatJoinsAnOlderClusterDoesNotKnowItsEarlierIds(
            String name, int secondsOlder, boolean isUnknown, @TempDir Path path) {
        try (DataFolder folder = DataFolder.open(path, 1, FileSystem.local())) {
            long createdMs = folder.origin().sinceMs() - 1000L * secondsOlder;
            TopicImage topic = new TopicImage(name, "G5stHsiGQCmr2bpEl5ezWw", List.of(), 1, Map.of(), createdMs);
            SchemaHost host = new BrokerAsHost(
                    folder, new Cluster(new MetadataImage(Map.of(name, topic), 0)), ImmediateEventExecutor.INSTANCE);

            assertThat(host.unknownUntilMs().isPresent()).isEqualTo(isUnknown);
        }
    }
}
