package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.TestBroker;
import io.minikafka.it.streams.SummingApplication;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Kafka Streams application with {@code group.protocol=streams} continues on a broker that is restored from a bucket. */
@Timeout(180)
final class RestoredStreamsGroupTest {
    @Test
    void theGroupKeepsItsTopologyOffsetsAndConfigs(@TempDir Path folder) throws Exception {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("first")) {
            Map<TopicPartition, Long> offsets;
            try (SummingApplication application = applicationOf(broker)) {
                application.createTopics();
                application.configure("streams.num.standby.replicas", "1");
                application.start();
                application.process(1, 2);
                application.stop();
                application.send(3, 3);
                offsets = application.offsets();
            }
            broker.save();
            broker.stop();

            broker.restored("second", "--take-over");

            try (SummingApplication application = applicationOf(broker.start("second"))) {
                assertThat(application.offsets()).isNotEmpty().isEqualTo(offsets);
                assertThat(application.config("streams.num.standby.replicas")).isEqualTo("1");
                assertThat(application.describe().subtopologies()).hasSize(2);
                application.start();
                application.process(4, 4);
            }
        }
    }

    @Test
    void aGrownTopicStillHasToBeAccepted(@TempDir Path folder) throws Exception {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("first")) {
            try (SummingApplication application = applicationOf(broker)) {
                application.createTopics();
                application.growInput(6);
            }
            broker.save();
            broker.stop();

            broker.restored("second", "--take-over");

            try (SummingApplication application = applicationOf(broker.start("second"))) {
                assertThat(application.startAndFail()).hasStackTraceContaining("sums-input:6");
                application.configure("streams.accepted.grown.topics", "sums-input:6");
                application.start();
                application.process(1, 1);
            }
        }
    }

    private static SummingApplication applicationOf(BackedUpBroker broker) {
        return new SummingApplication(TestBroker.addressOf(broker.broker()), broker.folder);
    }
}
