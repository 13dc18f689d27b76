package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.api.DescribeCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A command only warns if its check for a loss times out, so no plan of moves may hold that check up. */
@Tag("quick")
@Timeout(120)
final class PlanBesideChecksTest {
    private final CompletableFuture<Exchange<?>> held = new CompletableFuture<>();

    private final class HoldingPlans implements RequestHook {
        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (request instanceof DescribeCluster.Request) {
                held.complete(exchange);
            } else {
                handler.accept(exchange);
            }
        }
    }

    @Test
    void aLossIsCheckedWhileMovesArePlanned(@TempDir Path data) throws IOException {
        BrokerConfig config = BrokerConfig.of(Map.of(
                "broker.id", "1", "port", "0", "data.dir", data.toString(), "offsets.topic.num.partitions", "1"));
        try (Broker broker = Broker.start(
                        config, FileSystem.local(), BrokerClock.system(), Optional.of(new HoldingPlans()));
                Admin planner = admin(broker);
                Admin checker = admin(broker)) {
            checker.rpc("checkLoss", "{}").join();
            CompletableFuture<String> plan = planner.rpc("planMoves", "{}");
            Exchange<?> step = held.join();

            assertThat(checker.rpc("checkLoss", "{}").join()).contains("losses");

            assertThat(plan).isNotDone();
            step.client().later(step::abandon);
        }
    }

    private static Admin admin(Broker broker) {
        return new MiniKafkaAdmin(
                Map.of("bootstrap.servers", "127.0.0.1:" + broker.address().getPort()));
    }
}
