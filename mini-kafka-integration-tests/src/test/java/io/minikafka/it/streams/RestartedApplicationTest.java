package io.minikafka.it.streams;

import static io.minikafka.it.streams.SummingApplication.OUTPUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stopped application starts with another topology or protocol, and continues where it was. */
@Tag("long")
final class RestartedApplicationTest extends StreamsTestBase {
    @Test
    void aChangedTopologyKeepsTheOffsets() throws Exception {
        application.createTopic("visits", 2);
        application.start();
        application.process(1, 2);
        application.stop();

        application
                .instance(builder -> {
                    SummingApplication.addTo(builder);
                    builder.<String, String>table("visits", Materialized.as("visits"))
                            .toStream()
                            .to(OUTPUT);
                })
                .start();

        application.process(3, 4);
        application.write("visits", Map.of("ann", "today"));
        application.awaitOutput("read_committed", output -> output.containsKey("ann"));
        assertThat(application.describe().subtopologies()).hasSize(3);
    }

    @Test
    void aMoveFromClassicToStreamsAndBackKeepsOffsetsAndConfigs() throws Exception {
        application.configure("streams.num.standby.replicas", "1");
        int number = 0;

        for (String protocol : List.of("classic", "streams", "classic")) {
            number++;
            application.start("group.protocol=" + protocol);

            application.process(number, number);
            assertThat(application.listing().type()).contains(GroupType.parse(protocol));
            assertThat(application.config("streams.num.standby.replicas")).isEqualTo("1");
            application.stop();
        }
    }
}
