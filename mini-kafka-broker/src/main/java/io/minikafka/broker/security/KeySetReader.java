package io.minikafka.broker.security;

import io.minikafka.broker.security.OidcProvider.Failure;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.http.HttpCall;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;

/**
 * Reads the key set (RFC 7517) of an identity provider, or finds out why that fails. It blocks.
 * The message of a failure is for clients, so it names no address and no file.
 */
record KeySetReader(JwtConfig config, Duration timeout) {
    private static final int MAX_BYTES = 1 << 20;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String CHECK_URL = "check " + JwtConfig.KEYS_URL.name();

    List<JsonWebKey> read() throws Failure {
        try {
            return parse(config.keys().getScheme().equals("file") ? readFile() : download());
        } catch (HttpCall.TooLongException e) {
            throw Failure.refusal("its answer is too long", "allowed: " + MAX_BYTES + " bytes", CHECK_URL);
        } catch (IOException | RuntimeException e) {
            throw explained(e);
        }
    }

    private byte[] readFile() throws IOException {
        try (InputStream in = config.keys().toURL().openStream()) {
            return in.readNBytes(MAX_BYTES); // what is cut off is no key set
        }
    }

    private byte[] download() throws IOException, Failure {
        HttpCall call = HttpCall.to(config.keys(), sockets(), (int) timeout.toMillis());
        call.connection().setInstanceFollowRedirects(true); // the request has no secret
        call.connection().setRequestProperty("Accept", "application/json, application/jwk-set+json, */*");
        byte[] body = call.send(Optional.empty(), MAX_BYTES);
        int status = call.connection().getResponseCode();
        if (status / 100 != 2) {
            String reason = "it answers with the HTTP status " + status;
            String todo = status >= 500 ? "see its log" : CHECK_URL;
            throw status >= 500 || status == TOO_MANY_REQUESTS
                    ? Failure.outage(reason, "", todo)
                    : Failure.refusal(reason, todo);
        }
        return body;
    }

    private Optional<SSLSocketFactory> sockets() throws Failure {
        try {
            return config.tls().sockets(config.keys());
        } catch (IOException | GeneralSecurityException | ConfigException e) {
            throw Failure.refusal(
                    "the broker's TLS settings for it cannot be used",
                    Objects.requireNonNullElse(e.getMessage(), e.toString()),
                    "correct " + JwtConfig.TRUSTSTORE.name() + ", or the ssl. options of OAuthBearerLoginModule");
        }
    }

    private static List<JsonWebKey> parse(byte[] bytes) throws Failure {
        try {
            String json = UserText.decode("the key set", bytes);
            Map<String, Object> members = JsonUtil.parseJson(json);
            if (!members.containsKey("keys") && members.get("jwks_uri") instanceof String url) {
                throw Failure.refusal(
                        "it answers with its discovery document instead of its keys",
                        "set " + JwtConfig.KEYS_URL.name() + " to " + TokenRefusals.shown(url));
            }
            return List.copyOf(new JsonWebKeySet(json).getJsonWebKeys());
        } catch (IOException | JoseException | RuntimeException e) {
            throw Failure.refusal("its answer is not a JSON web key set", CHECK_URL);
        }
    }

    private Failure explained(Exception e) {
        List<Throwable> causes = Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause)
                .toList();
        Throwable root = causes.get(causes.size() - 1);
        String details = root.getMessage() == null ? root.toString() : root.getMessage();
        if (config.keys().getScheme().equals("file")) {
            return Failure.outage("their file cannot be read", details, CHECK_URL);
        }
        if (root instanceof CertificateExpiredException || root instanceof CertificateNotYetValidException) {
            return Failure.refusal(
                    "its certificate has expired or is not valid yet", details, "renew it, or check the clock");
        }
        if (root instanceof CertificateException && details.matches("No (subject alternative|name matching).*")) {
            return Failure.refusal("its certificate is for another host", details, CHECK_URL);
        }
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return Failure.refusal(
                    "the broker does not trust its certificate",
                    details,
                    "name the certificate of its authority in " + JwtConfig.TRUSTSTORE.name()
                            + ", or in the option ssl.truststore.location of OAuthBearerLoginModule");
        }
        if (e instanceof SSLException) {
            return Failure.outage("the TLS handshake with it fails", details, CHECK_URL + ", and see its log");
        }
        return e instanceof UnknownHostException
                ? Failure.outage("its host name is unknown", details, CHECK_URL + " and HTTPS_PROXY")
                : Failure.outage("it does not answer", details, "start it, or " + CHECK_URL + " and HTTPS_PROXY");
    }
}
