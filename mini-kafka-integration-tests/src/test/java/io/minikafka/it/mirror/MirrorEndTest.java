package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerInternals;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.TestMirrors;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that a broker has told of the end of a mirror can write to the partitions of that broker at once. */
@Timeout(60)
final class MirrorEndTest {
    private static final String PRODUCE = "{partitions:[{topic:'orders',partition:0,records:[{value:'a'}]}]}";

    private final FaultyDisk disk = new FaultyDisk();
    private final CompletableFuture<Void> isApplying = new CompletableFuture<>();
    private final CompletableFuture<Void> mayContinue = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEndIsDescribedOnlyWhenTheTopicsAreWritable(boolean deletes, @TempDir Path folder) throws Exception {
        try (Broker broker = TestBroker.start(disk, BrokerClock.system(), folder);
                RawClient client = new RawClient(broker.address())) {
            MetadataStore metadata = BrokerInternals.metadata(broker);
            metadata.submit(TestMirrors.createMirror("move")).get();
            TopicMirror copy = new TopicMirror("move", "theirs", true, Map.of());
            metadata.submit(new MetadataCommand.CreateTopic(topic("orders", 1).withMirror(Optional.of(copy))))
                    .get();

            try {
                endButHoldTheTopics(metadata, deletes);
                assertThat(client.call("produce", PRODUCE).result().findValues("error"))
                        .isNotEmpty();
                assertThat(state(client)).isEqualTo("SEALING");
                assertThat(stateMetric(broker)).isEqualTo("sealing");
            } finally {
                mayContinue.complete(null);
            }

            await().pollInSameThread().until(() -> state(client).equals(deletes ? "" : "PROMOTED"));
            assertThat(client.call("produce", PRODUCE).result().findValues("error"))
                    .isEmpty();
            assertThat(stateMetric(broker)).isEqualTo(deletes ? "" : "promoted");
        }
    }

    /** Stores the end together with a new topic. The metadata thread waits for that topic's log before it reaches {@code orders}. */
    private void endButHoldTheTopics(MetadataStore metadata, boolean deletes) throws Exception {
        disk.failOpen(path -> {
            if (path.toString().contains("blocker-0")) {
                isApplying.complete(null);
                mayContinue.join();
            }
            return false;
        });
        metadata.decide(image -> {
                    metadata.submit(new MetadataCommand.CreateTopic(topic("blocker", 2)));
                    metadata.submit(new MirrorCommand.Finish("move", 1, 3));
                    return new MirrorCommand.ChangeState(
                            image.existingMirror("move"), MirrorState.SEALING, true, deletes, 2);
                })
                .get();
        isApplying.get();
        assertThat(metadata.image().existing("orders").mirror()).isEmpty();
    }

    private static TopicImage topic(String name, long id) {
        return new TopicImage(name, TopicIds.text(new UUID(1, id)), 1, 1, Map.of(), 0);
    }

    private static String stateMetric(Broker broker) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            return Pattern.compile("mirror_state\\{.*state=\"(\\w+)\".*} 1")
                    .matcher(http.get("/metrics").body())
                    .results()
                    .map(found -> found.group(1))
                    .collect(Collectors.joining(","));
        }
    }

    private static String state(RawClient client) throws IOException {
        return client.call("describeMirrors", "{}")
                .result()
                .at("/mirrors/0/state")
                .asText();
    }
}
