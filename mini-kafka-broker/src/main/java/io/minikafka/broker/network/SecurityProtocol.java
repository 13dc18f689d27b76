package io.minikafka.broker.network;

/** What a listener demands of its clients. The names are Kafka's. */
public enum SecurityProtocol {
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    public static SecurityProtocol of(boolean hasTls, boolean hasLogins) {
        if (hasLogins) {
            return hasTls ? SASL_SSL : SASL_PLAINTEXT;
        }
        return hasTls ? SSL : PLAINTEXT;
    }

    public boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }

    public boolean hasLogins() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
