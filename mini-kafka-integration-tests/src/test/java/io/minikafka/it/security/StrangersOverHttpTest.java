package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Strangers write paths and headers in all the ways in which other servers have let them in. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class StrangersOverHttpTest {
    private static final List<String> PATHS = List.of(
            "/metrics",
            "/metrics/",
            "//metrics",
            "/./metrics",
            "/%6d%65trics",
            "/%2fmetrics",
            "/metrics%2f",
            "/metrics%00",
            "/metrics%3fx",
            "/metrics;x=1",
            "/metrics?x=1",
            "/metrics#x",
            "/METRICS",
            "/health/live/../../metrics",
            "/webjars/../metrics",
            "/webjars/%2e%2e/metrics",
            "/webjars/..%2fmetrics",
            "/webjars/..;/metrics",
            "/login/../metrics",
            "/login%23/../metrics",
            "http://localhost/metrics",
            "http://localhost//metrics",
            "/topics/orders/stream",
            "/topics/orders%2fstream",
            "/%74opics/orders/stream",
            "/topics/%6frders/stream",
            "/topics//orders/stream",
            "/topics/orders/stream/",
            "/login/../topics/orders/stream",
            "/session",
            "/%73ession",
            "/");

    private static final List<String> HEADERS = List.of(
            "Accept: */*",
            "X-Forwarded-User: admin",
            "X-Remote-User: admin",
            "X-Forwarded-For: 127.0.0.1",
            "X-Original-URL: /health/live",
            "X-Rewrite-URL: /health/live",
            "X-HTTP-Method-Override: POST",
            "Mini-Kafka-User: MTI3LjAuMC4xIFVzZXI6YWRtaW4=",
            "Mini-Kafka-Forwarded: true",
            "Authorization: Basic Og==",
            "Authorization: Basic YWRtaW46",
            "Authorization: Bearer ",
            "Authorization: Negotiate YWRtaW4=");

    @TempDir
    Path folder;

    @Test
    void theyGetNothing() throws IOException {
        try (Broker broker =
                TestBroker.start(folder.resolve("data"), "authentication=required", "auto.create.topics.enable=true")) {
            for (String path : PATHS) {
                for (String header : path.equals("/metrics") || path.equals("/topics/orders/stream")
                        ? HEADERS
                        : HEADERS.subList(0, 1)) {
                    try (RawHttp http = new RawHttp(broker.address())) {
                        Response answer = http.get(path, header);

                        assertThat(answer.status()).as(path + " with " + header).isBetween(400, 499);
                        assertThat(answer.body()).doesNotContain("minikafka_", "event:", "User:");
                    }
                }
            }
        }
        LeakPresenceDetector.check();
    }
}
