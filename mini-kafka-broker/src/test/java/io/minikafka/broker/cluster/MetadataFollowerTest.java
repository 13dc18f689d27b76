package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.client.ClientThread;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class MetadataFollowerTest {
    @Test
    void itSaysOnceWhyItGetsNoMetadataAndTriesAgain() {
        AtomicInteger attempts = new AtomicInteger();
        try (CapturedLog said = new CapturedLog();
                ClientThread thread = new ClientThread("cluster")) {
            Peers peers = TestPeers.on(thread, Optional.empty());
            ControllerLink nobody = new ControllerLink(peers, List.of(), () -> MetadataImage.EMPTY, OptionalInt::empty);
            QuorumMetadata metadata =
                    new QuorumMetadata(thread.loop(), null); // has no listeners, so it needs no cluster
            MetadataFollower follower = new MetadataFollower(thread.loop(), nobody, () -> "id", metadata, () -> {
                attempts.incrementAndGet();
                return false;
            });

            thread.loop().execute(follower::follow);

            await().until(() -> attempts.get() > 3);
            assertThat(said.warnings())
                    .singleElement()
                    .asString()
                    .contains("does not send the metadata")
                    .contains("no controller");
        }
    }
}
