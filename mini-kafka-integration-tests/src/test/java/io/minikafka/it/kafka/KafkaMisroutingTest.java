package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With ApiVersions 5, a client says which cluster and broker it intends to reach. */
final class KafkaMisroutingTest extends KafkaTestBase {
    @ParameterizedTest
    @CsvSource({
        "     , -1, NONE",
        "ours ,  1, NONE",
        "ours ,  2, REBOOTSTRAP_REQUIRED",
        "other,  1, REBOOTSTRAP_REQUIRED",
        "ours , -1, INVALID_REQUEST",
        "     ,  1, INVALID_REQUEST"
    })
    void aClientThatIntendedAnotherBrokerIsSentBackToItsBootstrapServers(String cluster, int nodeId, Errors expected)
            throws IOException {
        ApiVersionsRequest.Builder request = new ApiVersionsRequest.Builder();
        request.setClusterId("ours".equals(cluster) ? broker().clusterId() : cluster);
        request.setNodeId(nodeId);

        try (RawKafka client = new RawKafka(broker().address())) {
            var response = (ApiVersionsResponseData)
                    client.call(request.build((short) 5)).data();

            assertThat(Errors.forCode(response.errorCode())).isEqualTo(expected);
            assertThat(response.finalizedFeatures().isEmpty()).isEqualTo(expected != Errors.NONE);
        }
    }
}
