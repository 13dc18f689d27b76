package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.CheckLink;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After a time without a controller, the heartbeats of all brokers say that they have had no answer. */
@Tag("slow")
@Timeout(120)
final class NewControllerTest {
    private static final Duration SESSION = Duration.ofSeconds(3);
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final Map<Integer, Boolean> unanswered = new ConcurrentHashMap<>(); // in the last heartbeat of each broker
    private final Set<Integer> fenced = ConcurrentHashMap.newKeySet();
    private volatile boolean breaksLink;
    private volatile boolean isReported;

    /** The checks of broker 2 do not reach broker 3. */
    private RequestHook networkOf(int id) {
        return new RequestHook() {
            @Override
            public <R> void serve(String client, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
                if (request instanceof BrokerHeartbeat.Request heartbeat) {
                    unanswered.put(heartbeat.sender.brokerId, heartbeat.unanswered);
                }
                if (request instanceof CheckLink.Request check && check.reports.getFirst().brokerId == 2) {
                    isReported |=
                            id == 1 && !check.reports.getFirst().unreachable.isEmpty();
                    if (id == 3 && breaksLink) {
                        exchange.fail(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the link is broken"));
                        return;
                    }
                }
                handler.accept(exchange);
            }
        };
    }

    @Test
    void itFencesNobodyForTheFirstReportOfABrokenLink(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of())) {
            BROKERS.forEach(id -> cluster.withHook(id, networkOf(id)));
            cluster.start(1, 2, 3);
            BROKERS.forEach(cluster.quorum()::cutOff);
            cluster.quorum()
                    .onDecision((_, image) ->
                            BROKERS.stream().filter(id -> !image.isActive(id)).forEach(fenced::add));
            await().during(SESSION).until(() -> cluster.quorum().controller().isEmpty());
            breaksLink = true;
            await().until(() -> isReported);
            unanswered.clear();

            BROKERS.forEach(cluster.quorum()::reconnect);

            await().until(() -> unanswered.equals(Map.of(1, false, 2, false, 3, false)));
            assertThat(fenced).isEmpty();
        }
    }
}
