package io.minikafka.broker.config;

import io.minikafka.broker.security.CertificateLogins;
import io.netty.handler.ssl.ClientAuth;

/** What the certificates of clients mean on a listener. */
public final class ListenerCertificates {
    private ListenerCertificates() {}

    /** Whether they name users. */
    public static boolean areLogins(ListenerConfig listener) {
        return listener.protocol().hasTls()
                && listener.tls().clientAuth() != ClientAuth.NONE
                && use(listener) != CertificateLogins.Use.NO_LOGIN;
    }

    private static CertificateLogins.Use use(ListenerConfig listener) {
        return CertificateLogins.Use.of(listener.isNamed(), listener.protocol().hasLogins());
    }
}
