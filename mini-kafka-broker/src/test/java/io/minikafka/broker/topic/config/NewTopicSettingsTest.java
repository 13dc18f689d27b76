package io.minikafka.broker.topic.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NewTopicSettingsTest {
    @ParameterizedTest
    @CsvSource({"-1, -1", "1, -1", "3, -1", "5, 5"})
    void internalTopicsGetNoFewerReplicasThanOthers(int ofOthers, int expected) {
        assertThat(new NewTopicSettings(null, 1, ofOthers, null, null).internalReplicationFactor())
                .isEqualTo(expected);
    }
}
