package io.minikafka.common.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.http.HttpCall;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends GET requests to a schema registry with Confluent's REST API, for mirrors and for the command line. It follows no redirect, and
 * limits the size of each response and the time to read it.
 *
 * <p>Threads: any. A request blocks its caller.
 */
public final class RegistryHttpClient {
    /** The setting whose value is {@code USER:PASSWORD}. It takes precedence over {@link #BEARER}. */
    public static final String BASIC = "basic.auth.user.info";

    public static final String BEARER = "bearer.auth.token";

    /** The timeout of a mirror, and the least time that the command line allows for a response body. */
    public static final int TIMEOUT_MS = 10_000;

    private static final int MAX_ADDRESS_CHARS = 1000;

    private final String url;
    private final Map<String, String> login;
    private final Optional<SSLSocketFactory> tls;
    private final int idleTimeoutMs;
    private final int bodyTimeoutMs;
    private final int maxBodyBytes;

    /** A response with the status 200. */
    public static final class Response {
        public final byte[] body;

        /** The header that {@link OtherRegistries#hasDeclaredIndexes} needs; empty if the response lacks it. */
        public final String policy;

        private Response(byte[] body, String policy) {
            this.body = body;
            this.policy = policy;
        }
    }

    /** The registry has answered with an unexpected status, or exceeded a limit. The message contains no text of the server. */
    public static final class ResponseException extends Exception {
        private static final long serialVersionUID = 1L;

        public final int status;

        private ResponseException(int status, String message) {
            super(message);
            this.status = status;
        }

        public boolean needsLogin() {
            return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
        }
    }

    /**
     * Creates a client without connecting.
     *
     * @param login settings, of which only {@link #BASIC} and {@link #BEARER} are used
     * @param tls empty to trust the certificates that Java trusts
     * @param idleTimeoutMs the longest wait for the connection, and for each read
     * @param bodyTimeoutMs the time for a whole response body, checked after each read
     */
    public RegistryHttpClient(
            String url,
            Map<String, String> login,
            Optional<SSLSocketFactory> tls,
            int idleTimeoutMs,
            int bodyTimeoutMs,
            int maxBodyBytes) {
        this.url = url.replaceFirst("/+$", "");
        this.login = Map.copyOf(login);
        this.tls = tls;
        this.idleTimeoutMs = idleTimeoutMs;
        this.bodyTimeoutMs = bodyTimeoutMs;
        this.maxBodyBytes = maxBodyBytes;
    }

    /** Whether {@code url} is a valid address. Messages must not show an invalid one, because it may contain a password. */
    public static boolean isAddress(String url) {
        return url.length() <= MAX_ADDRESS_CHARS && url.matches("(?i)https?://[\\w.:\\[\\]-]+(/[\\w.~%/-]*)?");
    }

    /** Encodes a subject as one segment of a path. */
    public static String encoded(String subject) {
        return URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    /** Returns a JSON object whose field {@code body} is a response body, because that may be an array. */
    public static InputStream asObject(byte[] utf8) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        json.writeBytes("{\"body\":".getBytes(UTF_8));
        json.writeBytes(utf8);
        json.write('}');
        return new ByteArrayInputStream(json.toByteArray());
    }

    /** Returns the response, or empty if {@code isAbsent} accepts its error status. */
    public Optional<Response> get(String path, IntPredicate isAbsent) throws IOException, ResponseException {
        HttpCall call = HttpCall.to(URI.create(url + path), tls, bodyTimeoutMs);
        HttpURLConnection http = call.connection();
        http.setConnectTimeout(idleTimeoutMs);
        http.setReadTimeout(idleTimeoutMs);
        http.setRequestProperty("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        if (login.containsKey(BASIC)) {
            byte[] userInfo = login.get(BASIC).getBytes(UTF_8);
            http.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(userInfo));
        } else if (login.containsKey(BEARER)) {
            http.setRequestProperty("Authorization", "Bearer " + login.get(BEARER));
        }
        byte[] body;
        try {
            body = call.send(Optional.empty(), maxBodyBytes);
        } catch (HttpCall.TooLongException e) {
            throw new ResponseException(HttpURLConnection.HTTP_OK, e.getMessage());
        }
        int status = http.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            String policy = Objects.requireNonNullElse(http.getHeaderField(OtherRegistries.POLICY_HEADER), "");
            return Optional.of(new Response(body, policy));
        }
        if (isAbsent.test(status)) {
            return Optional.empty();
        }
        throw new ResponseException(status, "it answers " + status);
    }
}
