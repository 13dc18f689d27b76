package io.minikafka.s3;

import io.minikafka.common.http.HttpsProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * The SDK's client on {@link HttpURLConnection}, with a limit on the time without progress for connecting, reading and writing.
 *
 * <p>Threads: any. The thread {@code mini-kafka-s3-watchdog} starts with the first upload.
 */
final class Transport implements SdkHttpClient {
    private final Duration patience;
    private final HttpsProxy proxy;
    private final SSLSocketFactory tlsSockets = new AbortableTlsSockets(); // one, or Java would not reuse connections
    private final SdkHttpClient http = UrlConnectionHttpClient.create(this::connection);
    private final ScheduledThreadPoolExecutor watchdog = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("mini-kafka-s3-watchdog").daemon().factory());

    Transport(Duration patience, HttpsProxy proxy) {
        this.proxy = proxy;
        this.patience = patience;
        watchdog.setRemoveOnCancelPolicy(true);
    }

    private HttpURLConnection connection(URI uri) {
        try {
            HttpURLConnection connection = proxy.open(uri);
            connection.setConnectTimeout(Math.toIntExact(patience.toMillis()));
            connection.setReadTimeout(Math.toIntExact(patience.toMillis()));
            if (connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(tlsSockets);
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return request.contentStreamProvider().isPresent()
                ? new WatchedUpload(http, request, watchdog, patience)
                : http.prepareRequest(request);
    }

    @Override
    public String clientName() {
        return http.clientName();
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
        http.close();
    }
}
