package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;

/** The store has no room for an object, because its volume is full or a quota is used up. */
public final class StoreFullException extends IOException {
    private static final long serialVersionUID = 1L;

    public StoreFullException(String message) {
        super(message);
    }
}
