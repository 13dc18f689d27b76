package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The dry run of a deletion fails where the deletion would. */
final class DeletionDryRunTest extends CliTestBase {
    private static void assertRefused(Ran ran, String reason) {
        assertThat(ran.err()).contains(reason);
        assertThat(ran.out()).doesNotContain("would be deleted");
        assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void ifTheBrokerDeletesNoTopics() throws IOException {
        try (Broker keeping = TestBroker.start(folder.resolve("keeping"), "delete.topic.enable=false")) {
            String address = TestBroker.addressOf(keeping);
            ok(run("topics", "create", "orders", "--bootstrap-server", address));

            assertRefused(
                    run("topics", "delete", "orders", "--dry-run", "--bootstrap-server", address),
                    "delete.topic.enable=false");
        }
    }

    @Test
    void ifOnlyTheControllerDeletesNoTopics() {
        Map<String, String> settings =
                new HashMap<>(Map.of("offsets.topic.num.partitions", "1", "delete.topic.enable", "false"));
        try (TestCluster cluster = new TestCluster(folder.resolve("cluster"), 2, settings).foundedBy(1)) {
            cluster.start(1);
            settings.remove("delete.topic.enable");
            cluster.start(2);
            String address = TestBroker.addressOf(cluster.broker(2));
            ok(run("topics", "create", "orders", "-r", "1", "--bootstrap-server", address));

            assertRefused(
                    run("topics", "delete", "orders", "--dry-run", "--bootstrap-server", address),
                    "delete.topic.enable=false");
        }
    }

    @Test
    void ifTheUserMayOnlyReadTheTopic() throws IOException {
        try (Broker secure = TestBroker.start(
                folder.resolve("secure"),
                "authentication=required",
                "authorization=acl",
                "admin.password=of the admin")) {
            String address = TestBroker.addressOf(secure);
            Path file = Files.writeString(folder.resolve("login.properties"), "user=admin\npassword=of the admin\n");
            String login = "--command-config=" + file;
            ok(run("topics", "create", "orders", login, "--bootstrap-server", address));
            ok(run("queues", "create", "packers", "orders", login, "--bootstrap-server", address));
            String schema =
                    Files.writeString(folder.resolve("text.avsc"), "\"string\"").toString();
            ok(run("schemas", "add", "orders-value", schema, login, "--bootstrap-server", address));
            ok(run(
                    "schemas",
                    "delete",
                    "orders-value",
                    "--permanent",
                    "--dry-run",
                    login,
                    "--bootstrap-server",
                    address));
            ok(run("queues", "delete", "packers", "--dry-run", login, "--bootstrap-server", address));
            Ran added = run("users", "add", "ann", "--read", "orders", login, "--bootstrap-server", address);
            ok(run("acls", "add", "ann", "read", "--group", "packers", login, "--bootstrap-server", address));
            Files.writeString(file, "user=ann\npassword=" + added.out());

            assertRefused(
                    run("topics", "delete", "orders", "--dry-run", login, "--bootstrap-server", address),
                    "no permission to delete topic orders");
            for (String what : List.of("schemas", "queues", "groups")) {
                String name = what.equals("schemas") ? "orders-value" : "packers";
                assertRefused(
                        run(what, "delete", name, "--dry-run", login, "--bootstrap-server", address),
                        "no permission to delete");
            }
        }
    }

    @Test
    void theRequestThatValidatesDeletesNothing() throws IOException {
        try (Broker usual = TestBroker.start(folder.resolve("usual"));
                RawClient client = new RawClient(usual.address())) {
            String address = TestBroker.addressOf(usual);
            ok(run("topics", "create", "orders", "--bootstrap-server", address));

            String params = "{\"topics\":[],\"validate\":[\"orders\",\"none\"]}";
            assertThat(client.call("deleteTopics", params).result().get("topics"))
                    .extracting(topic -> topic.at("/error/code").asInt())
                    .containsExactly(0, 3);
            ok(run("topics", "describe", "orders", "--bootstrap-server", address));
        }
    }
}
