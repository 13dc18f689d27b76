package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Settings of groups with which the broker does not start. */
final class GroupKeysTest {
    @Test
    void theClassicProtocolCannotBeDisabled() {
        assertThatThrownBy(() ->
                        BrokerConfig.of(Map.of("broker.id", "1", "group.coordinator.rebalance.protocols", "consumer")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("group.coordinator.rebalance.protocols is consumer; allowed: a list that contains classic");
    }

    @Test
    void aShortestSessionAboveTheLongestIsRefused() {
        Map<String, String> properties =
                Map.of("broker.id", "1", "group.min.session.timeout.ms", "9", "group.max.session.timeout.ms", "8");

        assertThatThrownBy(() -> BrokerConfig.of(properties))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("group.min.session.timeout.ms is 9; allowed: at most");
    }
}
