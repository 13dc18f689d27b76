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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
    private TestCluster cluster;
    private volatile Set<Integer> cutFromThird = Set.of();
    private volatile boolean thirdIsDeaf;
    private volatile boolean firstKnowsOfCut;

    private RequestHook networkOf(int id) {
        return new RequestHook() {
            @Override
            public <R> void serve(String client, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
                if (request instanceof BrokerHeartbeat.Request heartbeat) {
                    unanswered.put(heartbeat.sender.brokerId, heartbeat.unanswered);
                    if (thirdIsDeaf && heartbeat.sender.brokerId == 3) {
                        handler.accept(exchange.translated(_ -> {
                            throw new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "the answer is lost");
                        }));
                        return;
                    }
                }
                if (request instanceof CheckLink.Request check
                        && cutFromThird.contains(check.reports.getFirst().brokerId)) {
                    if (id == 3) {
                        exchange.fail(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the link is broken"));
                        return;
                    }
                    firstKnowsOfCut |= id == 1
                            && check.reports.getFirst().unreachable.stream().anyMatch(link -> link.brokerId == 3);
                }
                handler.accept(exchange);
            }
        };
    }

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new TestCluster(folder, 3, Map.of());
        BROKERS.forEach(id -> cluster.withHook(id, networkOf(id)));
        cluster.start(1, 2, 3);
    }

    @AfterEach
    void stop() {
        thirdIsDeaf = false;
        cluster.close();
    }

    @Test
    void itFencesNobodyForTheFirstReportOfABrokenLink() {
        BROKERS.forEach(cluster.quorum()::cutOff);
        cluster.quorum()
                .onDecision((_, image) ->
                        BROKERS.stream().filter(id -> !image.isActive(id)).forEach(fenced::add));
        cutFromThird = Set.of(2);
        await().during(SESSION)
                .until(() -> firstKnowsOfCut && cluster.quorum().controller().isEmpty());
        unanswered.clear();

        BROKERS.forEach(cluster.quorum()::reconnect);

        await().until(() -> unanswered.equals(Map.of(1, false, 2, false, 3, false)));
        assertThat(fenced).isEmpty();
    }

    @Test
    void laterItFencesABrokerWithBrokenLinksThatGetsNoAnswers() {
        thirdIsDeaf = true;
        cutFromThird = Set.of(1, 2);

        await().until(() -> !cluster.quorum().image().isActive(3));

        assertThat(unanswered).containsEntry(3, true);
    }
}
