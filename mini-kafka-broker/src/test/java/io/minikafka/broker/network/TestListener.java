package io.minikafka.broker.network;

import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.security.LoginPolicy;
import java.util.Optional;

/** A listener without a name, TLS or logins. */
public final class TestListener {
    private TestListener() {}

    public static ListenerService of(Protocols protocols) {
        return new ListenerService(TestPeer.listener(LoginPolicy.OPEN), protocols, Optional.empty());
    }
}
