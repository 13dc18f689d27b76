package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first writes to thousands of partitions keep an event loop busy, although no single operation is slow. */
@Tag("slow")
@Timeout(120)
final class BusyControllerTest {
    private static final Duration SESSION = Duration.ofSeconds(3);

    private static final class Busy implements RequestHook {
        volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            end.join();
            handler.accept(exchange);
        }
    }

    @Test
    void heartbeatsThatWaitUnreadCostNobodyItsPlace(@TempDir Path folder) {
        Map<Integer, Busy> loops = Map.of(1, new Busy(), 2, new Busy(), 3, new Busy());
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of("num.network.threads", "1"))) {
            loops.forEach(cluster::withHook);
            cluster.start(1, 2, 3);

            OptionalInt controller = cluster.quorum().controller();
            Map<Integer, BrokerImage> active = cluster.quorum().image().brokers();
            Runnable isAsBefore = () -> {
                assertThat(cluster.quorum().controller()).isEqualTo(controller);
                assertThat(cluster.quorum().image().brokers()).isEqualTo(active);
            };
            Busy loop = loops.get(controller.orElseThrow());

            loop.end = new CompletableFuture<>();
            try {
                await().during(SESSION.multipliedBy(2))
                        .atMost(SESSION.multipliedBy(3))
                        .untilAsserted(isAsBefore::run);
            } finally {
                loop.end.complete(null);
            }

            await().during(SESSION).atMost(SESSION.multipliedBy(2)).untilAsserted(isAsBefore::run);
        }
    }
}
