package io.minikafka.it.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.docs.ShownCommands;
import io.minikafka.doubles.StablePort;
import io.minikafka.it.ServedBroker;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the executable, on a system without Java. */
@Tag("native")
@Timeout(180)
final class CommandsTest {
    @TempDir
    private Path folder;

    private ServedBroker broker;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        broker = ServedBroker.start(folder.resolve("data/broker-1"));
        terminal = new Terminal(folder, broker.bootstrapServers());
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theSystemOfTheseTestsHasNoJava() throws Exception {
        assertThat(terminal.run("java -version || keytool").status()).isEqualTo(127);
    }

    @Test
    void theCommandsOfTheReadmeAndTheTourWork() throws Exception {
        ShownCommands.createLauncher(folder);
        ShownCommands commands = new ShownCommands(folder, broker.bootstrapServers());

        commands.run("README.md");
        commands.run("docs/tour.md");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "help", "--help"})
    void theHelpListsTheCommands(String words) throws Exception {
        assertThat(terminal.output("$MK " + words)).contains("  topics ", "  broker ", "  dump-log ");
    }

    @Test
    void eachCommandHasItsHelpAndAllAreCompleted() throws Exception {
        String commands = terminal.output("$MK help | sed -n 's/^  \\([a-z][a-z-]*\\) .*/\\1/p' | grep -vx bench");

        assertThat(commands.lines()).hasSizeGreaterThan(25);
        for (String command : commands.lines().toList()) {
            assertThat(terminal.output("$MK " + command + " --help")).contains("Usage:");
        }
        assertThat(terminal.output("$MK completion")).contains("reset-offsets", "--bootstrap-server");
    }

    @Test
    void wordsThatLookLikeOptionsOfJavaReachTheProgramOfAJob() throws Exception {
        String printed = terminal.output("""
                $MK queues create workers jobs >/dev/null
                echo job | $MK produce jobs
                $MK queues work workers --max 1 --exec echo -Xmx1g -Dname=value -XX:+UseG1GC
                """);

        assertThat(printed).contains("-Xmx1g -Dname=value -XX:+UseG1GC\n");
    }

    @Test
    void argumentsAndFileNamesAreUtf8WithoutALocale() throws Exception {
        String printed = terminal.output("""
                export LC_ALL=C
                word=$(printf 'Gr\\303\\274\\303\\237e')
                $MK topics create words >/dev/null
                echo text >"$word.txt"
                $MK produce words --file "$word.txt" --header "name=$word"
                rm "$word.txt"
                $MK consume words --json
                """);

        assertThat(printed).contains("Grüße", "text");
    }

    @Test
    void aClassOfTheUserIsRefusedWithTheRemedy() throws Exception {
        Ran ran = terminal.run("$MK topics create t; echo a | $MK produce t --set partitioner.class=com.example.Mine");

        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains("com.example.Mine", "loads no classes of users; use the archive");
    }

    @Test
    void anAgentIsRefusedAndAnOptionForJavasCompilerIsNamed() throws Exception {
        Ran refused = terminal.run("MINI_KAFKA_OPTS=-javaagent:agent.jar $MK broker --version");
        Ran warned = terminal.run("MINI_KAFKA_OPTS=-XX:TieredStopAtLevel=1 $MK topics list");

        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.err()).contains("-javaagent:agent.jar", "use the archive");
        assertThat(warned.status()).isZero();
        assertThat(warned.err()).contains("ignores -XX:TieredStopAtLevel").hasLineCount(1);
    }

    @Test
    void theLibrariesForCompressionAreUnpackedWhereTheOptionsSay() throws Exception {
        String printed = terminal.output("""
                $MK topics create packed >/dev/null
                mkdir unpacked
                exec 3<"$MK"
                mount --rbind /tmp /tmp
                mount -o remount,bind,noexec /tmp
                mount -t tmpfs runnable unpacked
                export MINI_KAFKA_OPTS=-Djava.io.tmpdir=$PWD/unpacked
                seq 100 | /proc/self/fd/3 produce packed --set compression.type=zstd
                /proc/self/fd/3 consume packed
                """);

        assertThat(printed).hasLineCount(100);
    }

    @Test
    void aMirrorCopiesFromAnotherBroker() throws Exception {
        terminal.output("$MK topics create orders; echo coffee | $MK produce orders --set compression.type=zstd");
        try (ServedBroker target = ServedBroker.start(folder.resolve("target"))) {
            Terminal there = new Terminal(folder, target.bootstrapServers());

            there.output("$MK mirror create move --from " + broker.bootstrapServers());
            there.output("$MK mirror verify move; $MK mirror promote move --yes; echo tea | $MK produce orders");

            assertThat(there.output("$MK consume orders").lines()).containsExactlyInAnyOrder("coffee", "tea");
        }
    }

    @Test
    void aSecureClusterMakesItsKeysAndStopsWithItsCommand() throws Exception {
        int port = firstOfFreePorts();
        Path out = folder.resolve("cluster.out");
        Process cluster = terminal.start(
                "exec $MK cluster --secure --data-dir secure --port " + port, out, folder.resolve("cluster.err"));
        try {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(Files.readString(out).lines())
                            .filteredOn(line -> line.startsWith("mini-kafka ready"))
                            .hasSize(3));

            String printed = new Terminal(folder, "127.0.0.1:" + port).output("""
                    $MK login --yes --data-dir "$(dirname "$(find secure -name admin-password)")" >/dev/null
                    $MK topics create orders --replication-factor 3 >/dev/null
                    echo coffee | $MK produce orders
                    $MK consume orders
                    """);
            cluster.destroy();

            assertThat(printed).isEqualTo("coffee\n");
            assertThat(cluster.waitFor()).isZero();
        } finally {
            Terminal.kill(cluster);
        }
    }

    /** For three brokers. */
    private static int firstOfFreePorts() {
        return StablePort.bind(0, address -> {
            for (int next = 0; next < 3; next++) {
                new ServerSocket(address.getPort() + next, 1, address.getAddress()).close();
            }
            return address.getPort();
        });
    }
}
