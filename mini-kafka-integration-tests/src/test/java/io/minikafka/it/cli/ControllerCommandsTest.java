package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tools that connect to a node that is only a controller, whose listener the broker lacks. */
@Timeout(240)
final class ControllerCommandsTest extends CliTestBase {
    private static Ran at(String address, String command) {
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        all.addAll(List.of("--bootstrap-server", address));
        return runAsIs("", Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    @Test
    void toolsWorkAtAControllerListener() throws Exception {
        List<Integer> ports = FreePorts.choose(2);
        String controller = "127.0.0.1:" + ports.get(0);
        String broker = "127.0.0.1:" + ports.get(1);
        String list = "controller.quorum.bootstrap.servers=" + controller;
        String names = "controller.listener.names=CONTROLLER";

        try (Broker one = TestBroker.start(
                        folder.resolve("controller"),
                        list,
                        names,
                        "process.roles=controller",
                        "port=" + ports.get(0),
                        "listeners=CONTROLLER://" + controller);
                Broker two = TestBroker.start(
                        folder.resolve("only-broker"),
                        list,
                        names,
                        "process.roles=broker",
                        "broker.id=2",
                        "port=" + ports.get(1),
                        "listeners=PLAINTEXT://" + broker)) {
            assertThat(two.clusterId()).isEqualTo(one.clusterId());
            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() -> assertThat(
                                    ok(at(controller, "cluster describe")).out())
                            .contains("controller only")
                            .doesNotContain("without a leader"));
            assertThat(at(controller, "topics create orders").err())
                    .contains("is not served at a controller listener", "connect to a listener that is not in");
            ok(at(broker, "topics create orders"));
            assertThat(ok(at(controller, "topics list")).out()).contains("orders");
            assertThat(at(controller, "doctor").out())
                    .contains("connect to " + broker + ", where they reach it", "1 controller:")
                    .doesNotContain("internal error");

            String loggers = "configs set --dry-run --loggers --broker-id 1 root=INFO";
            ok(at(controller, loggers));
            assertThat(at(broker, loggers).err())
                    .contains("allowed: [2], or a controller whose address is the bootstrap server");

            kafkasAdminFindsTheController(controller, broker);
        }
    }

    private static void kafkasAdminFindsTheController(String controller, String broker) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.controllers", controller))) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::id)
                    .containsExactly(1);
            assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderId())
                    .isEqualTo(1);
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.controllers", broker))) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get())
                    .hasMessageContaining("Use bootstrap.servers here");
        }
    }
}
