package io.minikafka.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.client.TokenEndpoint;
import io.minikafka.common.config.Secret;
import io.minikafka.common.tls.ProviderTls;
import java.net.URLEncoder;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * An identity provider, at which the commands are a client.
 *
 * @param secret of that client; empty for a public one
 * @param authority the certificates that sign the provider's, in PEM; empty for those that Java trusts
 */
public record Issuer(String url, String clientId, Secret secret, String authority) {
    private static final int TIMEOUT_MS = 10_000;

    /** One of its endpoints. {@code name} tells the user where its URL comes from. */
    public TokenEndpoint endpoint(String name, String endpointUrl, UnaryOperator<String> remedy) {
        ProviderTls tls =
                new ProviderTls(authority.isEmpty() ? Map.of() : Map.of("ssl.truststore.certificates", authority));
        return new TokenEndpoint(name, endpointUrl, tls, TIMEOUT_MS, TIMEOUT_MS, remedy);
    }

    /** The client's credentials and these fields, as the body of a request. */
    public String form(Map<String, String> fields) {
        return query(fields)
                + (secret.value().isEmpty() ? "" : "&client_secret=" + URLEncoder.encode(secret.value(), UTF_8));
    }

    /** The same without the secret, for a browser. */
    public String query(Map<String, String> fields) {
        StringBuilder form = new StringBuilder("client_id=" + URLEncoder.encode(clientId, UTF_8));
        fields.forEach(
                (name, value) -> form.append('&').append(name).append('=').append(URLEncoder.encode(value, UTF_8)));
        return form.toString();
    }
}
