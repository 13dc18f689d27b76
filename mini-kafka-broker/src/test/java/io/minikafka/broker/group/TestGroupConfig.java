package io.minikafka.broker.group;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.group.model.MigrationPolicy;

/** Makes the settings of groups for tests. */
public final class TestGroupConfig {
    private TestGroupConfig() {}

    /** Groups may change their type in both directions, and none has settings of its own. */
    public static GroupConfig of(
            int minSessionTimeoutMs,
            int maxSessionTimeoutMs,
            int consumerSessionTimeoutMs,
            int heartbeatIntervalMs,
            int initialRebalanceDelayMs,
            GroupConfig.Limits limits,
            GroupConfig.Expiry expiry) {
        return new GroupConfig(
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                consumerSessionTimeoutMs,
                heartbeatIntervalMs,
                initialRebalanceDelayMs,
                limits,
                expiry,
                MigrationPolicy.BIDIRECTIONAL,
                LiveSettings.DEFAULTS);
    }

    static GroupConfig with(GroupConfig config, MigrationPolicy migration) {
        return new GroupConfig(
                config.minSessionTimeoutMs(),
                config.maxSessionTimeoutMs(),
                config.consumerSessionTimeoutMs(),
                config.heartbeatIntervalMs(),
                config.initialRebalanceDelayMs(),
                config.limits(),
                config.expiry(),
                migration,
                config.live());
    }
}
