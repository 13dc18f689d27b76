package io.minikafka.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.OidcProvider.Failure;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.ProviderTls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Sends Nimbus's requests with the broker's trust in the provider. It limits each answer, and follows no redirect. */
record ProviderHttp(ProviderTls tls) {
    static final String CHECK_ISSUER = "check " + OidcConfig.ISSUER.name();

    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_SHOWN_CHARS = 300;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String TRUSTSTORE = "sasl.oauthbearer.truststore.location";

    /** Returns the body of a successful answer. */
    String get(URI url, String what) throws Failure {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (!response.indicatesSuccess()) {
            throw Failure.refusal(
                    "the provider answers the request for " + what + " with the HTTP status "
                            + response.getStatusCode(),
                    url.toString(),
                    CHECK_ISSUER);
        }
        return response.getBody();
    }

    /** Fails also if the provider answers that it is out of order. */
    HTTPResponse send(HTTPRequest request) throws Failure {
        HTTPResponse response;
        try {
            HttpURLConnection connection = open(request);
            try {
                response = exchange(connection, request);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            throw explained(e);
        }
        int status = response.getStatusCode();
        if (status >= HTTPResponse.SC_SERVER_ERROR || status == TOO_MANY_REQUESTS) {
            throw Failure.outage(
                    "the provider answers with the HTTP status " + status,
                    request.getURI().toString(),
                    "try again later, or see its log");
        }
        return response;
    }

    private HttpURLConnection open(HTTPRequest request) throws IOException, Failure {
        HttpURLConnection connection = (HttpURLConnection) request.getURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/json, application/jwk-set+json");
        request.getHeaderMap().forEach((name, values) -> connection.setRequestProperty(name, values.get(0)));
        try {
            tls.secure(connection);
        } catch (IOException | GeneralSecurityException | ConfigException e) {
            throw Failure.refusal(
                    "the broker's TLS settings for the provider cannot be used",
                    String.valueOf(e.getMessage()),
                    "correct " + TRUSTSTORE);
        }
        return connection;
    }

    private static HTTPResponse exchange(HttpURLConnection connection, HTTPRequest request)
            throws IOException, Failure {
        if (request.getMethod() == HTTPRequest.Method.POST) {
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.getBody().getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        if (status < 100) {
            throw new IOException("its answer is not HTTP");
        }
        HTTPResponse response = new HTTPResponse(status);
        response.setHeader("Content-Type", "application/json"); // whatever it claims, the parsers find out
        try (InputStream in =
                status >= HTTPResponse.SC_BAD_REQUEST ? connection.getErrorStream() : connection.getInputStream()) {
            response.setBody(in == null ? "" : read(in));
        }
        return response;
    }

    /** The timeout of the connection applies to each read, so it would not end an answer that trickles. */
    private static String read(InputStream in) throws IOException, Failure {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] part = new byte[8192];
        for (int length = in.read(part); length >= 0; length = in.read(part)) {
            body.write(part, 0, length);
            if (body.size() > MAX_BYTES) {
                throw Failure.refusal("the provider's answer has more than " + MAX_BYTES + " bytes", CHECK_ISSUER);
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new SocketTimeoutException("its answer takes more than " + TIMEOUT_MS + " ms");
            }
        }
        return body.toString(StandardCharsets.UTF_8);
    }

    private static Failure explained(IOException e) {
        if (Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause)
                .anyMatch(CertificateException.class::isInstance)) {
            return Failure.refusal(
                    "the broker does not accept the provider's certificate",
                    String.valueOf(e.getMessage()),
                    "name the certificate of its authority in " + TRUSTSTORE + ", or " + CHECK_ISSUER);
        }
        return Failure.outage("the provider does not answer", e.toString(), "try again later, or " + CHECK_ISSUER);
    }

    /** Text of the provider or of a browser, made fit for one line of a log. */
    static String shown(Object value) {
        String text = String.valueOf(value).replaceAll("[^ -~]", " ");
        return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARS));
    }
}
