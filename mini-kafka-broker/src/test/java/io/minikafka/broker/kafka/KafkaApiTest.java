package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.wire.message.ApiSpecs;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KafkaApiTest {
    /** APIs whose highest version is not offered yet, with the reason. */
    private static final Map<KafkaApi, String> BEHIND = Map.of(
            KafkaApi.ADD_PARTITIONS_TO_TXN, "versions 4 and 5 are for brokers",
            KafkaApi.STREAMS_GROUP_DESCRIBE, "version 1 is for descriptions of topologies, which are not stored",
            KafkaApi.INIT_PRODUCER_ID, "version 6 may still change in Apache Kafka");

    /** What the broker does not serve yet needs no classes: see {@code wire.apis} in the module mini-kafka-wire. */
    @Test
    void messagesAreGeneratedForTheseApisAlone() {
        assertThat(ApiSpecs.ALL)
                .containsExactlyElementsOf(
                        Stream.of(KafkaApi.values()).map(api -> api.spec).toList());
    }

    @ParameterizedTest
    @EnumSource
    void everyOfferedVersionIsOneThatApacheKafkaSpecifies(KafkaApi api) {
        // Produce 0 to 2 are offered but refused, see there.
        assertThat(api.lowestVersion).isGreaterThanOrEqualTo(api == KafkaApi.PRODUCE ? 0 : api.spec.lowestVersion());
        assertThat(api.highestVersion)
                .isGreaterThanOrEqualTo(api.lowestVersion)
                .isLessThanOrEqualTo(api.spec.highestVersion());
    }

    @ParameterizedTest
    @EnumSource
    void theNewestVersionIsOfferedUnlessThereIsAReason(KafkaApi api) {
        if (BEHIND.containsKey(api)) {
            assertThat(api.highestVersion).as(BEHIND.get(api)).isLessThan(api.spec.highestVersion());
        } else {
            assertThat(api.highestVersion).isEqualTo(api.spec.highestVersion());
        }
    }
}
