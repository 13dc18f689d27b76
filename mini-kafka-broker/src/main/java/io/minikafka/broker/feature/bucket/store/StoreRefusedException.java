package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;

/** The store has refused a request for a lasting reason, such as a wrong credential, region or bucket name. */
public final class StoreRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    public StoreRefusedException(String message) {
        super(message);
    }
}
