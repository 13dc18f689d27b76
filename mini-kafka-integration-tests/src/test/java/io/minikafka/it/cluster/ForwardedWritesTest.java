package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker repeats a forwarded write if, and only if, it is known that nothing was stored. */
@Timeout(120)
final class ForwardedWritesTest {
    private static final String RECORD = "partitions:[{topic:'orders',records:[{value:'a'}]}]";

    private final Writes first = new Writes();
    private final Writes second = new Writes();

    @Test
    void aWriteFollowsTheLeaderAndIsStoredOnce(@TempDir Path folder) throws Exception {
        try (TestCluster cluster =
                new TestCluster(folder, 2, Map.of()).withHook(1, first).withHook(2, second)) {
            cluster.start(1, 2);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                    RawClient client = new RawClient(cluster.broker(1).address())) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(2)))))
                        .all()
                        .get();
                cluster.awaitMetadata();

                assertAnUnknownOutcomeIsNotRepeated(client);
                cluster.stop(2);
                cluster.awaitState(2, BrokerImage.State.FENCED);
                assertTheTimeoutLimitsTheAttempts(client);

                first.holds = true;
                long request = client.send("produce", "{" + RECORD + "}");
                await().atMost(Duration.ofSeconds(60)).until(() -> first.held != null);
                cluster.startUnsettled(2);
                first.holds = false;
                first.held.run();

                assertThat(client.await(request)
                                .result()
                                .at("/partitions/0/baseOffset")
                                .asText())
                        .isEqualTo("0");
                assertThat(write(client, 30_000).get("baseOffset").asLong()).isEqualTo(1);
            }
        }
    }

    private void assertAnUnknownOutcomeIsNotRepeated(RawClient client) throws IOException {
        second.fails = true;
        assertThat(write(client, 30_000).at("/error/data/error").asText()).isEqualTo("NOT_LEADER_OR_FOLLOWER");
        assertThat(second.count).hasValue(1);
        second.fails = false;
    }

    private void assertTheTimeoutLimitsTheAttempts(RawClient client) throws IOException {
        assertThat(write(client, 200).path("unwritten").asBoolean()).isTrue();
        assertThat(first.count).hasValue(3);
    }

    private static JsonNode write(RawClient client, int timeoutMs) throws IOException {
        return client.call("produce", "{timeoutMs:" + timeoutMs + "," + RECORD + "}")
                .result()
                .at("/partitions/0");
    }

    /** Counts, fails or holds the writes that a broker serves itself. */
    private static final class Writes implements RequestHook {
        private final AtomicInteger count = new AtomicInteger();
        private volatile boolean fails;
        private volatile boolean holds;
        private volatile Runnable held;

        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (!(request instanceof Produce.Request)) {
                handler.accept(exchange);
                return;
            }
            count.incrementAndGet();
            if (fails) {
                exchange.fail(new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "perhaps written"));
            } else if (holds) {
                held = () -> exchange.client().later(() -> handler.accept(exchange));
            } else {
                handler.accept(exchange);
            }
        }
    }
}
