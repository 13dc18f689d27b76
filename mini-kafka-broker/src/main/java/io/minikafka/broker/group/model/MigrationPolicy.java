package io.minikafka.broker.group.model;

/** The directions in which a group may change its type while it has members: {@code group.consumer.migration.policy}. */
public enum MigrationPolicy {
    BIDIRECTIONAL,
    /** From a classic group to a consumer group only. */
    UPGRADE,
    /** From a consumer group to a classic group only. */
    DOWNGRADE,
    /** Neither, and no classic member can join a consumer group. */
    DISABLED;

    public boolean allowsUpgrade() {
        return this == BIDIRECTIONAL || this == UPGRADE;
    }

    public boolean allowsDowngrade() {
        return this == BIDIRECTIONAL || this == DOWNGRADE;
    }
}
