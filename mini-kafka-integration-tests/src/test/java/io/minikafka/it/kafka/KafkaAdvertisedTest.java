package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;

/** A broker whose ports are mapped tells clients the address at which they reach it. */
final class KafkaAdvertisedTest extends KafkaTestBase {
    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("advertised.host", "broker.example", "advertised.port", "19092");
    }

    @Test
    void clientsGetTheAdvertisedAddress() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            MetadataResponse metadata = (MetadataResponse)
                    client.call(MetadataRequest.Builder.allTopics().build());
            FindCoordinatorResponse found = (FindCoordinatorResponse) client.call(new FindCoordinatorRequest.Builder(
                            new FindCoordinatorRequestData().setCoordinatorKeys(List.of("billing")))
                    .build((short) 5));

            Node broker = metadata.brokers().iterator().next();
            assertThat(broker.host() + ":" + broker.port()).isEqualTo("broker.example:19092");
            Coordinator coordinator = found.coordinators().get(0);
            assertThat(coordinator.host() + ":" + coordinator.port()).isEqualTo("broker.example:19092");
        }
    }
}
