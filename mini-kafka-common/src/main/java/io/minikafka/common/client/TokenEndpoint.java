package io.minikafka.common.client;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.http.HttpCall;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.ProviderTls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * The token endpoint of an identity provider (RFC 6749, section 3.2), or another one with such answers. Its methods block, and follow no
 * redirect. They throw NETWORK_EXCEPTION if a later attempt may succeed, or else SASL_AUTHENTICATION_FAILED. Immutable. Not for
 * applications.
 */
public final class TokenEndpoint {
    /** The system property in which Kafka wants each URL of a provider. */
    public static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_SHOWN_CHARS = 300;
    private static final int TOO_MANY_REQUESTS = 429;
    /** Stands for an OAuth error code if the provider's certificate is not accepted. */
    public static final String UNTRUSTED = "untrusted certificate";

    private final URI url;
    private final ProviderTls tls;
    private final int connectTimeoutMs;
    private final int readTimeoutMs;
    private final UnaryOperator<String> remedy;

    /**
     * @param name of the setting that has the URL
     * @param remedy gives the advice for an OAuth error code, which may be empty or {@link #UNTRUSTED}
     * @throws ConfigException if others could read a secret on its way
     */
    public TokenEndpoint(
            String name,
            String url,
            ProviderTls tls,
            int connectTimeoutMs,
            int readTimeoutMs,
            UnaryOperator<String> remedy) {
        this.url = parse(name, url);
        this.tls = tls;
        this.connectTimeoutMs = connectTimeoutMs;
        this.readTimeoutMs = readTimeoutMs;
        this.remedy = remedy;
    }

    /** Whether {@link #ALLOWED_URLS} lists the URL. */
    public static boolean isListed(String url) {
        return Stream.of(System.getProperty(ALLOWED_URLS, "").split(",", -1))
                .map(String::strip)
                .anyMatch(url::equals);
    }

    private static URI parse(String name, String text) {
        try {
            URI url = URI.create(text);
            if (url.getHost() != null
                    && text.matches("(?s)https?:.*")
                    && ("https".equals(url.getScheme())
                            || url.getHost().matches("localhost|127\\.0\\.0\\.1|\\[::1]")
                            || isListed(text))) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Its message may repeat the secrets of the URL.
        }
        throw new ConfigException(name + " is \"" + TokenSource.shown(text) + "\"; allowed: https://…,"
                + " and an http://… that is on this machine or that -D" + ALLOWED_URLS + " lists");
    }

    public JsonObject get() {
        return exchange(Map.of(), Optional.empty(), Set.of());
    }

    /** Also returns an answer whose OAuth error code is among {@code expectedErrors}. */
    public JsonObject post(Map<String, String> headers, String form, Set<String> expectedErrors) {
        return exchange(headers, Optional.of(form), expectedErrors);
    }

    /** A field of an answer, or 0 if it is not known. Some providers write the number as a string. */
    public static long seconds(JsonObject answer, String field) {
        try {
            return answer.isString(field)
                    ? Integer.parseInt(answer.string(field))
                    : answer.int64(field, 0, Integer.MAX_VALUE, 0);
        } catch (NumberFormatException | BrokerException e) {
            return 0;
        }
    }

    /** A field that the answer must have. */
    public String required(JsonObject answer, String field) {
        if (!answer.isString(field) || answer.string(field).isBlank()) {
            throw refusal("answers without " + field + "; " + remedy.apply(""));
        }
        return answer.string(field).strip();
    }

    private JsonObject exchange(Map<String, String> headers, Optional<String> form, Set<String> expectedErrors) {
        try {
            HttpCall call = HttpCall.to(url, sockets(), readTimeoutMs == 0 ? Integer.MAX_VALUE : readTimeoutMs);
            HttpURLConnection http = call.connection();
            http.setConnectTimeout(connectTimeoutMs);
            headers.forEach(http::setRequestProperty);
            form.ifPresent(some -> http.setRequestProperty("Content-Type", "application/x-www-form-urlencoded"));
            JsonObject body = objectIn(call.send(form, MAX_ANSWER_BYTES));
            return answer(http.getResponseCode(), body, expectedErrors);
        } catch (IOException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CertificateException) {
                    throw refusal("has a certificate that is not accepted (" + e.getMessage() + "); "
                            + remedy.apply(UNTRUSTED));
                }
            }
            throw failure(ErrorCode.NETWORK_EXCEPTION, "does not answer: " + e);
        }
    }

    private Optional<SSLSocketFactory> sockets() {
        try {
            return tls.sockets(url);
        } catch (IOException | GeneralSecurityException | ConfigException e) {
            throw refusal("cannot be asked with the ssl. options of sasl.jaas.config: " + e.getMessage());
        }
    }

    private JsonObject answer(int status, JsonObject body, Set<String> expectedErrors) {
        String error = text(body, "error");
        if (status / 100 == 2 || expectedErrors.contains(error)) {
            return body;
        }
        String description = text(body, "error_description");
        String answer = "answers with the HTTP status " + status
                + (error.isEmpty() ? "" : " and " + error)
                + (description.isEmpty() ? "" : " (" + description + ")");
        if (status >= 500 || status == TOO_MANY_REQUESTS) {
            throw failure(ErrorCode.NETWORK_EXCEPTION, answer);
        }
        throw refusal(answer + "; " + remedy.apply(error));
    }

    private static JsonObject objectIn(byte[] bytes) {
        try {
            return Json.readObject("answer", bytes);
        } catch (BrokerException e) { // such as the HTML of an error page
            return JsonObject.EMPTY;
        }
    }

    /** RFC 6749 allows only printable ASCII there. */
    private static String text(JsonObject body, String name) {
        String text = body.isString(name) ? body.string(name).replaceAll("[^ -~]", " ") : "";
        return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARS));
    }

    private BrokerException refusal(String problem) {
        return failure(ErrorCode.SASL_AUTHENTICATION_FAILED, problem);
    }

    private BrokerException failure(ErrorCode code, String problem) {
        return new BrokerException(
                code, "the identity provider at " + TokenSource.shown(url.toString()) + " " + problem);
    }
}
