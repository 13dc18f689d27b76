package io.minikafka.broker.clock;

/** The table of broker settings that let something other than a topic's records expire. See {@link BrokerClock#lifetimeMs}. */
public enum Lifetime {
    COMMITTED_OFFSETS("offsets.retention.minutes", 60_000),
    TRANSACTIONAL_IDS("transactional.id.expiration.ms", 1),
    PRODUCER_IDS("producer.id.expiration.ms", 1),
    RESTORE_POINTS("bucket.history.ms", 1);

    public final String setting;
    public final long unitMs;

    Lifetime(String setting, long unitMs) {
        this.setting = setting;
        this.unitMs = unitMs;
    }
}
