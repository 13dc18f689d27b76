package io.minikafka.common.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** One blocking request, with limits on each wait, and on the size and the duration of the response body. It follows no redirect. */
public final class HttpCall {
    private final HttpURLConnection http;
    private final long bodyTimeoutMs;
    private List<Certificate> certificates = List.of();

    /** The body of the response exceeds its limit. */
    public static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        private TooLongException(int maxBytes) {
            super("the response is too long; allowed: " + maxBytes + " bytes");
        }
    }

    /** Without {@code tls}, the request trusts the certificates that Java trusts. */
    public HttpCall(HttpURLConnection unconnected, Optional<SSLSocketFactory> tls, int timeoutMs) {
        http = unconnected;
        bodyTimeoutMs = timeoutMs;
        http.setConnectTimeout(timeoutMs);
        http.setReadTimeout(timeoutMs);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", "application/json");
        if (http instanceof HttpsURLConnection) {
            tls.ifPresent(((HttpsURLConnection) http)::setSSLSocketFactory);
        }
    }

    /** A request that goes through the {@link HttpsProxy} of this process, if that applies. */
    public static HttpCall to(URI url, Optional<SSLSocketFactory> tls, int timeoutMs) throws IOException {
        return new HttpCall(HttpsProxy.ofProcess().open(url), tls, timeoutMs);
    }

    /** Takes the headers of the request, and has the status and the headers of the response after {@link #send}. */
    public HttpURLConnection connection() {
        return http;
    }

    /** The server's chain after {@link #send}. Empty without TLS. */
    public List<Certificate> certificates() {
        return certificates;
    }

    /** Sends a POST with the content, or a GET without. Returns the body of the response, whatever its status. */
    public byte[] send(Optional<String> content, int maxBytes) throws IOException {
        boolean isReusable = false;
        try {
            http.setDoOutput(content.isPresent());
            http.connect();
            if (http instanceof HttpsURLConnection) {
                certificates = List.of(((HttpsURLConnection) http).getServerCertificates());
            }
            if (content.isPresent()) {
                try (OutputStream out = http.getOutputStream()) {
                    out.write(content.get().getBytes(StandardCharsets.UTF_8));
                }
            }
            int status = http.getResponseCode();
            if (status < 0) {
                throw new IOException("the response is not HTTP");
            }
            try (InputStream in = status >= 400 ? http.getErrorStream() : http.getInputStream()) {
                byte[] body = in == null ? new byte[0] : read(in, maxBytes);
                isReusable = content.isEmpty();
                return body;
            }
        } finally {
            if (!isReusable) {
                http.disconnect();
            }
        }
    }

    /** The read timeout applies to each read, so it would not end a body that trickles. */
    private byte[] read(InputStream in, int maxBytes) throws IOException {
        long deadlineNanos = System.nanoTime() + bodyTimeoutMs * 1_000_000;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] part = new byte[8192];
        for (int count = in.read(part); count >= 0; count = in.read(part)) {
            body.write(part, 0, count);
            if (body.size() > maxBytes) {
                throw new TooLongException(maxBytes);
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new SocketTimeoutException("the response takes more than " + bodyTimeoutMs + " ms");
            }
        }
        return body.toByteArray();
    }
}
