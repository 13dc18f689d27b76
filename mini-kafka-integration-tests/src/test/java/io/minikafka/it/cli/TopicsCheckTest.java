package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** A single broker reports what the check finds. */
final class TopicsCheckTest extends CliTestBase {
    private static final String CACHE_NOTE =
            "broker 1 cannot bypass its file cache, so the check has read cached records from memory, not from the disk\n";

    @Test
    void damageIsReportedUntilTheFileIsIntactAgain() throws IOException {
        create("checked", 1);
        produce("checked", "first\n");
        Path file;
        try (Stream<Path> files = Files.walk(folder)) {
            file = files.filter(path -> path.endsWith("checked-0/00000000000000000000.log"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] intact = Files.readAllBytes(file);
        byte[] damaged = intact.clone();
        damaged[damaged.length - 2] ^= 1;
        Files.write(file, damaged, StandardOpenOption.WRITE);

        Ran check = run("topics", "check", "--json");

        assertThat(check.status()).isEqualTo(1);
        assertThat(check.out()).contains("\"topic\":\"checked\"", "\"kind\":\"corrupt\"", "\"repairing\":false");
        assertThat(run("doctor", "--bootstrap-server", address()).out())
                .contains("offsets 0 to 0 are corrupt", "from a backup");
        assertThat(metrics()).contains("minikafka_log_damaged_partitions 1");

        Files.write(file, intact, StandardOpenOption.WRITE);
        assertThat(intact(run("topics", "check", "checked"))).startsWith("no damage in 1 replica");
        assertThat(metrics()).contains("minikafka_log_damaged_partitions 0");
    }

    /** Returns the output of a check that has succeeded. Whether it has read the disk itself depends on this machine. */
    static String intact(Ran check) {
        assertThat(check.err()).isIn("", CACHE_NOTE);
        assertThat(check.status()).isZero();
        return check.out();
    }

    @Test
    void itSaysThatItHasReadTheCache() throws IOException {
        try (Broker broker = TestBroker.start(new FaultyDisk(), BrokerClock.system(), folder.resolve("cached"))) {
            String address = TestBroker.addressOf(broker);
            ok(run("topics", "create", "orders", "--bootstrap-server", address));
            ok(run("first\n", Terminals.NONE, "produce", "orders", "--bootstrap-server", address));

            Ran check = run("topics", "check", "orders", "--bootstrap-server", address);

            assertThat(intact(check)).startsWith("no damage in ").hasLineCount(1);
            assertThat(check.err()).isEqualTo(CACHE_NOTE);
        }
    }

    @Test
    void itHasNoNoteAfterReadingTheDisk(@TempDir(factory = TempDirFactory.Standard.class) Path onDisk)
            throws IOException {
        assumeTrue(Set.of("ext4", "xfs").contains(Files.getFileStore(onDisk).type()));
        try (Broker broker = TestBroker.start(onDisk)) {
            String address = TestBroker.addressOf(broker);
            ok(run("topics", "create", "orders", "--bootstrap-server", address));
            ok(run("first\n", Terminals.NONE, "produce", "orders", "--bootstrap-server", address));

            assertThat(ok(run("topics", "check", "orders", "--bootstrap-server", address))
                            .out())
                    .startsWith("no damage in ");
        }
    }

    private static String metrics() throws IOException {
        try (InputStream text =
                URI.create("http://" + address() + "/metrics").toURL().openStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void anUnknownTopicIsRefused() {
        assertFails(run("topics", "check", "nothing"), ExitCode.NOT_FOUND, "topics check: there is no topic nothing");
    }
}
