package io.minikafka.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Gives an upload the write timeout that sockets lack. The client reads the next bytes of the body only after it has written the
 * previous ones, so each read shows progress. Without progress, the watchdog closes the connection.
 *
 * <p>Threads: the caller of {@link #call}, and the watchdog.
 */
final class WatchedUpload implements ExecutableHttpRequest {
    private static final int CHECKS_PER_PATIENCE = 30;

    private final ExecutableHttpRequest request;
    private final AtomicLong progressNanos; // written by the caller
    private final ScheduledExecutorService watchdog;
    private final Duration patience;
    private volatile boolean hasStalled; // written by the watchdog

    WatchedUpload(
            SdkHttpClient http, HttpExecuteRequest request, ScheduledExecutorService watchdog, Duration patience) {
        ContentStreamProvider body = request.contentStreamProvider().orElseThrow();
        AtomicLong progressNanos = new AtomicLong();
        HttpExecuteRequest observed = HttpExecuteRequest.builder()
                .request(request.httpRequest())
                .contentStreamProvider(() -> observe(body.newStream(), progressNanos))
                .build();
        this.request = http.prepareRequest(observed);
        this.progressNanos = progressNanos;
        this.watchdog = watchdog;
        this.patience = patience;
    }

    private static InputStream observe(InputStream body, AtomicLong progressNanos) {
        return new FilterInputStream(body) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                progressNanos.set(System.nanoTime());
                return super.read(target, offset, length);
            }
        };
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
        progressNanos.set(System.nanoTime());
        long periodNanos = patience.toNanos() / CHECKS_PER_PATIENCE;
        Future<?> checks = watchdog.scheduleWithFixedDelay(this::check, periodNanos, periodNanos, TimeUnit.NANOSECONDS);
        try {
            return request.call();
        } catch (IOException | RuntimeException e) {
            if (hasStalled) {
                throw new SocketTimeoutException("Write timed out");
            }
            throw e;
        } finally {
            checks.cancel(false);
        }
    }

    private void check() {
        if (System.nanoTime() - progressNanos.get() >= patience.toNanos()) {
            hasStalled = true;
            request.abort();
        }
    }

    @Override
    public void abort() {
        request.abort();
    }
}
