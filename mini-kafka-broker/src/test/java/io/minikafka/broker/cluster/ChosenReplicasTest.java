package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ChosenReplicasTest {
    @TempDir
    Path data;

    /** The controller would add replicas to reach any higher factor. */
    @Test
    void anAssignmentSetsTheReplicationFactor() {
        try (TestCluster cluster = new TestCluster(data, 2, Map.of("offsets.topic.num.partitions", "1")).foundedBy(1)) {
            cluster.start(1);
            cluster.start(2);
            Topics topics = cluster.broker(1).state().topics();
            for (int factor : new int[] {-1, 2}) {
                Topics.Spec spec =
                        new Topics.Spec("orders" + factor, -1, factor, Map.of(), List.of(List.of(1)), Optional.empty());

                TopicImage topic = topics.create(Access.BROKER, spec).join();

                assertThat(topic.replicationFactor()).isOne();
                assertThat(topic.replicas().get(0).replicas()).containsExactly(1);
            }
        }
    }
}
