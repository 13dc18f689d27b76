package io.minikafka.it.streams;

import io.minikafka.it.compatibility.Brokers;
import java.nio.file.Path;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster of three processes, the group coordinator is killed while an application with {@code exactly_once_v2} works. */
@Timeout(300)
@Tag("process")
final class KilledCoordinatorTest {
    private static final String EXACTLY_ONCE = "processing.guarantee=exactly_once_v2";

    @Test
    void eachRecordCountsOnceAndTheNextCoordinatorMovesTasks(@TempDir Path folder) throws Exception {
        try (Brokers cluster = Brokers.mini(folder, 3, "offsets.topic.num.partitions=1")) {
            cluster.start();
            try (SummingApplication application = new SummingApplication(cluster.address(), folder)) {
                application.createTopics();
                application.start(EXACTLY_ONCE);
                KafkaStreams second = application.start(EXACTLY_ONCE);
                application.awaitStable(2);
                application.process(1, 10);
                application.send(11, 200);

                cluster.killAndStartLeaderOf("__consumer_offsets", () -> {
                    application.process(201, 210);
                    application.awaitStable(2);
                    second.close();
                    application.process(211, 220);
                });

                application.process(221, 230);
            }
        }
    }
}
