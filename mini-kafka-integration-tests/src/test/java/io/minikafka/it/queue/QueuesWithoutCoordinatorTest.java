package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.ScriptedServer;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue commands while a group coordinator moves or is down. */
final class QueuesWithoutCoordinatorTest {
    private static final int OFFSETS_PARTITIONS = 16;

    @Test
    @Tag("long")
    void aRedriveNeedsForceWhileAnotherReaderMayBeUnknown(@TempDir Path data) throws IOException {
        String setting = "offsets.topic.num.partitions=" + OFFSETS_PARTITIONS;
        try (Broker broker = TestBroker.start(data, setting)) {
            for (String command : List.of(
                    "queues create payers bills",
                    "groups reset-offsets auditors -t bills --to earliest --yes",
                    "rpc produce {'partitions':[{'topic':'dlq.bills','partition':0,'records':[{'value':'bill','headers':["
                            + "{'key':'__dlq.errors.group','value':'payers'},{'key':'__dlq.errors.topic','value':'bills'},"
                            + "{'key':'__dlq.errors.partition','value':'0'}]}]}]}")) {
                Ran ran = run(TestBroker.addressOf(broker), command.replace('\'', '"'));
                assertThat(ran.status()).as(ran.err()).isZero();
            }
        }
        Path log = data.resolve("__consumer_offsets-" + CoordinatorRuntime.partitionOf("auditors", OFFSETS_PARTITIONS));
        Files.writeString(log.resolve("compaction-swap"), ""); // the log cannot be opened

        try (Broker broker = TestBroker.start(data, setting)) {
            Ran refused = run(TestBroker.addressOf(broker), "queues redrive payers --timeout 10");
            Ran forced = run(TestBroker.addressOf(broker), "queues redrive payers --force");

            assertThat(refused.err())
                    .contains("cannot tell whether other groups read bills", "no working coordinator", "--force");
            assertThat(refused.status()).isEqualTo(1);
            assertThat(forced.out()).as(forced.err()).startsWith("1 dead letter copied");
        }
    }

    @Test
    void aCommandWaitsForACoordinatorThatMoves() {
        AtomicInteger attempts = new AtomicInteger();
        try (ScriptedServer server = new ScriptedServer()) {
            server.answer(
                    ApiMethod.METADATA,
                    Metadata.Request.class,
                    request -> new Metadata.Result(
                            "test",
                            1,
                            List.of(new Metadata.Broker(1, "127.0.0.1", server.port())),
                            List.of(),
                            false,
                            false));
            server.answer(
                    ApiMethod.LIST_GROUPS,
                    ListGroups.Request.class,
                    request -> new ListGroups.Result(List.of(new ListGroups.Group("payers", "empty", "share"))));
            server.answer(
                    ApiMethod.DESCRIBE_QUEUES,
                    DescribeQueues.Request.class,
                    request -> new DescribeQueues.Result(List.of(
                            new DescribeQueues.Group("payers", "empty", List.of(), List.of(), Optional.empty()))));
            server.fail(call -> call.method().equals("describeQueues") && attempts.incrementAndGet() <= 2
                    ? Optional.of(ErrorCode.NOT_COORDINATOR)
                    : Optional.empty());
            server.listen();

            Ran listed = run(server.address(), "queues list --json");

            assertThat(listed.out()).as(listed.err()).contains("payers");
            assertThat(attempts).hasValue(3);
        }
    }

    private static Ran run(String address, String command) {
        return CliTestBase.run((command + " --bootstrap-server " + address).split(" ", -1));
    }
}
