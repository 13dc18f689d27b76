package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FullDiskCommandsTest extends CliTestBase {
    private static final int TIMEOUT_SECONDS = 8;

    private final FaultyDisk disk = new FaultyDisk();
    private Broker full;
    private String address;

    @BeforeEach
    void startBroker() throws IOException {
        full = TestBroker.start(
                disk,
                BrokerClock.system(),
                Files.createTempDirectory(folder, "full"),
                "offsets.topic.num.partitions=1");
        address = TestBroker.addressOf(full);
        ok(run("topics", "create", "orders", "--bootstrap-server", address));
    }

    @AfterEach
    void stopBroker() {
        full.close();
    }

    @Test
    void producingGivesUpAfterTheTimeoutAndSaysWhatWasWritten() {
        disk.leaveRoomFor(5_000_000);
        String lines = ("x".repeat(99) + "\n").repeat(400_000); // more than the producer's buffer

        Ran ran = run(
                lines,
                Terminals.NONE,
                "produce",
                "orders",
                "--timeout",
                Integer.toString(TIMEOUT_SECONDS),
                "--bootstrap-server",
                address);

        disk.makeRoom();
        long written = ok(run("topics", "describe", "orders", "--json", "--bootstrap-server", address))
                .json()
                .get(0)
                .at("/partitions/0/logEndOffset")
                .asLong();
        assertThat(written).isPositive();
        assertFails(ran, 1, "produce: line " + (written + 1) + ": ");
        assertThat(ran.err())
                .contains("within " + TIMEOUT_SECONDS * 1000 + " ms", "KAFKA_STORAGE_ERROR", "mini-kafka doctor")
                .contains("; " + Amount.count(written, "line") + " written, not acknowledged: all from line "
                        + (written + 1) + " on");
    }

    /** Their delivery timeout is longer than this test may take. */
    @Test
    void bufferedRecordsDoNotGetTheirOwnTimeAfterTheFirstFailure() {
        disk.leaveRoomFor(0);
        String lines = ("x".repeat(99) + "\n").repeat(20_000);

        Ran ran = run(
                lines,
                Terminals.NONE,
                "produce",
                "orders",
                "--timeout=" + TIMEOUT_SECONDS,
                "--set=delivery.timeout.ms=600000",
                "--set=buffer.memory=1MiB",
                "--bootstrap-server",
                address);

        disk.makeRoom();
        assertFails(ran, 3, "produce: line ");
        assertThat(ran.err())
                .contains(
                        TIMEOUT_SECONDS * 1000 + " ms",
                        "buffer.memory",
                        "0 lines written, not acknowledged: all from line 1 on");
    }

    @Test
    void consumingInAGroupSaysThatItCannotJoin() {
        disk.leaveRoomFor(0);

        Ran ran = run("consume", "orders", "--group", "billing", "--timeout", "5", "--bootstrap-server", address);

        disk.makeRoom();
        assertFails(ran, 1, "consume: this consumer could not join the group");
        assertThat(ran.err()).contains("mini-kafka doctor");
    }
}
