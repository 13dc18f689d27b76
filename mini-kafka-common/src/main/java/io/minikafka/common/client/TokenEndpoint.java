package io.minikafka.common.client;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.ProviderTls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.stream.Stream;

/** The token endpoint of an identity provider (RFC 6749, section 3.2). Immutable. Not for applications. */
public final class TokenEndpoint {
    /** The system property in which Kafka wants each URL of a provider. */
    public static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_SHOWN_CHARS = 300;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String CHECK_URL = "check " + TokenSource.URL.name();

    private final URI url;
    private final ProviderTls tls;
    private final int connectTimeoutMs;
    private final int readTimeoutMs;

    /** @throws ConfigException if others could read the client's secret on its way */
    TokenEndpoint(String url, ProviderTls tls, int connectTimeoutMs, int readTimeoutMs) {
        this.url = parse(url);
        this.tls = tls;
        this.connectTimeoutMs = connectTimeoutMs;
        this.readTimeoutMs = readTimeoutMs;
    }

    /** Whether {@link #ALLOWED_URLS} lists the URL. */
    public static boolean isListed(String url) {
        return Stream.of(System.getProperty(ALLOWED_URLS, "").split(",", -1))
                .map(String::strip)
                .anyMatch(url::equals);
    }

    private static URI parse(String text) {
        try {
            URI url = URI.create(text);
            if (url.getHost() != null
                    && (url.getScheme().equals("https")
                            || url.getHost().matches("localhost|127\\.0\\.0\\.1|\\[::1]")
                            || isListed(text))) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Its message may repeat the secrets of the URL.
        }
        throw new ConfigException(
                TokenSource.URL.name() + " is \"" + TokenSource.shown(text) + "\"; allowed: https://…,"
                        + " and an http://… that is on this machine or that -D" + ALLOWED_URLS + " lists");
    }

    /**
     * Posts a form, and returns the provider's answer. It blocks, and follows no redirect.
     *
     * @throws BrokerException NETWORK_EXCEPTION if a later attempt may succeed, or else SASL_AUTHENTICATION_FAILED
     */
    JsonObject post(String authorization, String form) {
        try {
            HttpURLConnection connection = open();
            try {
                connection.setRequestProperty("Authorization", authorization);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(form.getBytes(StandardCharsets.UTF_8));
                }
                return answer(connection);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CertificateException) {
                    throw refusal(
                            "has a certificate that is not accepted (" + e.getMessage() + "); name its authority in"
                                    + " the option ssl.truststore.location of sasl.jaas.config, or " + CHECK_URL);
                }
            }
            throw failure(ErrorCode.NETWORK_EXCEPTION, "does not answer: " + e);
        }
    }

    private HttpURLConnection open() throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(connectTimeoutMs);
        connection.setReadTimeout(readTimeoutMs);
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        try {
            tls.secure(connection);
        } catch (IOException | GeneralSecurityException | ConfigException e) {
            throw refusal("cannot be asked with the ssl. options of sasl.jaas.config: " + e.getMessage());
        }
        return connection;
    }

    private JsonObject answer(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        JsonObject body;
        try (InputStream in = status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
            body = objectIn(in == null ? new byte[0] : in.readNBytes(MAX_ANSWER_BYTES));
        }
        if (status / 100 == 2) {
            return body;
        }
        String error = text(body, "error");
        String description = text(body, "error_description");
        String answer = "answers with the HTTP status " + status
                + (error.isEmpty() ? "" : " and " + error)
                + (description.isEmpty() ? "" : " (" + description + ")");
        if (status >= 500 || status == TOO_MANY_REQUESTS) {
            throw failure(ErrorCode.NETWORK_EXCEPTION, answer);
        }
        throw refusal(answer + "; " + remedy(error));
    }

    private static JsonObject objectIn(byte[] bytes) {
        try {
            return Json.readObject("answer", new ByteArrayInputStream(bytes));
        } catch (BrokerException e) { // such as the HTML of an error page
            return JsonObject.EMPTY;
        }
    }

    /** RFC 6749 allows only printable ASCII there. */
    private static String text(JsonObject body, String name) {
        String text = body.isString(name) ? body.string(name).replaceAll("[^ -~]", " ") : "";
        return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARS));
    }

    private static String remedy(String error) {
        switch (error) {
            case "invalid_client":
            case "unauthorized_client":
            case "unsupported_grant_type":
                return "check the client's id and secret, and that the provider allows it the client credentials grant";
            case "invalid_scope":
                return "check " + ClientCredentials.SCOPE.name();
            default:
                return CHECK_URL;
        }
    }

    BrokerException refusal(String problem) {
        return failure(ErrorCode.SASL_AUTHENTICATION_FAILED, problem);
    }

    private BrokerException failure(ErrorCode code, String problem) {
        return new BrokerException(
                code, "the identity provider at " + TokenSource.shown(url.toString()) + " " + problem);
    }
}
