package io.minikafka.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;

/** The bucket of a test's broker. Threads: any. */
final class TestBucket {
    private static final String SAVE =
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"saveBucket\",\"params\":{\"timeoutMs\":30000}}";
    private static final int TIMEOUT_MS = 60_000;

    private final RunningBroker broker;

    TestBucket(RunningBroker broker) {
        this.broker = broker;
    }

    /** Retention and compaction wait for uploads, which run in real time. So the clock pauses before their last checks. */
    void advanceClock(Duration time) {
        long checkMs = Math.max(
                broker.config().retentionCheckInterval().toMillis(),
                broker.config().cleaner().backoffMs());
        Duration rest = Duration.ofMillis(Math.min(checkMs, time.toMillis()));
        broker.clock().advance(time.minus(rest));
        save();
        save(); // segments may leave the disk once a round has found them in an earlier restore point
        broker.clock().advance(rest);
    }

    private void save() {
        URI address = URI.create("http://" + broker.bootstrapServers() + "/rpc");
        try {
            HttpURLConnection http = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(TIMEOUT_MS);
            http.setRequestProperty("Content-Type", "application/json");
            http.setRequestProperty("Connection", "close");
            http.setDoOutput(true);
            try (OutputStream out = http.getOutputStream()) {
                out.write(SAVE.getBytes(UTF_8));
            }
            try (InputStream in = http.getInputStream()) {
                String response = new String(in.readAllBytes(), UTF_8);
                if (!response.contains("\"savedUpToMs\"")) {
                    throw new IllegalStateException("the broker cannot save to its bucket: " + response);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
