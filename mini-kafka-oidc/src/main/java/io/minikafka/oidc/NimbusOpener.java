package io.minikafka.oidc;

import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.OidcProvider;

/** The entry of this jar. */
public final class NimbusOpener implements OidcProvider.Opener {
    /** For the service loader. */
    public NimbusOpener() {}

    @Override
    public OidcProvider open(OidcConfig config) {
        return new CodeFlow(config, new ProviderHttp(config.tls()));
    }
}
