package io.minikafka.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.HttpTestBase;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What {@code /health/ready} says of a broker that answers, but does not do all of its work. */
final class HealthTest extends HttpTestBase {
    @Test
    void aDiskThatNeverEndsASyncIsNamedUntilItDoes() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        start(disk, "log.flush.offset.checkpoint.interval.ms=10", "watchdog.timeout.ms=500");
        RawClient client = connect();
        createTopic(client, "orders", 1);
        RawHttp http = http();
        await().until(() -> http.get("/health/ready").status() == 200);

        disk.holdForce(path -> path.toString().contains("orders-0"));
        produceJson(client, "orders", 0, "a");

        // After a pause of the machine, another task may be late first.
        await().untilAsserted(() -> {
            Response notReady = http.get("/health/ready");
            assertThat(notReady.status()).isEqualTo(503);
            assertThat(notReady.body()).contains("sync of all logs: no success for ", "the thread is busy or blocked");
        });
        disk.holdForce(path -> false);
        await().until(() -> http.get("/health/ready").status() == 200);
    }
}
