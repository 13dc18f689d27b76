package io.minikafka.broker.config;

import io.minikafka.broker.security.CertificateLogins;
import io.minikafka.broker.security.PrincipalMapping;
import io.minikafka.common.config.ConfigException;
import io.netty.handler.ssl.ClientAuth;
import java.util.Optional;

/** What the certificates of clients mean on a listener. */
public final class ListenerCertificates {
    private static final String RULES = "ssl.principal.mapping.rules";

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

    /** Rules that are never applied do no harm, so they are not checked. */
    static void checkRules(ListenerConfig listener) {
        if (!areLogins(listener)) {
            return;
        }
        PrincipalMapping mapping = listener.tls().clientNames();
        Optional<String> defect = mapping.defect();
        if (defect.isPresent()) {
            throw new ConfigException(RULES + ": " + defect.get());
        }
        if (mapping.rules().isEmpty() && use(listener) == CertificateLogins.Use.ONLY_LOGIN) {
            throw new ConfigException(
                    RULES + " is empty, so every certificate would be refused; allowed: DEFAULT, or other rules");
        }
    }
}
