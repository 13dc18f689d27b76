package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.cli.Main;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.Executable;
import io.minikafka.it.TestBroker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only a process shows: real pipes, real signals, the exit status. */
@Tag("process")
final class CliProcessTest extends CliTestBase {
    private final List<Process> started = new ArrayList<>();
    private final List<Path> errorFiles = new ArrayList<>(); // one for each of them

    private final List<String> javaOptions = new ArrayList<>();

    @AfterEach
    void endsWhatATestLeft() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void aPipeFillsATopicAndAnotherOneReadsIt() throws Exception {
        Process produce = start("produce", "piped", "--create", "-k", ":");
        produce.getOutputStream().write("k:v\nl:w\n".getBytes(UTF_8));
        produce.getOutputStream().close();
        assertThat(endOf(produce)).isZero();

        Process consume = start("consume", "piped", "--key");

        assertThat(new String(consume.getInputStream().readAllBytes(), UTF_8)).isEqualTo("k\tv\nl\tw\n");
        assertThat(endOf(consume)).isZero();
        assertThat(errors(consume)).isEmpty();
    }

    @Test
    @Tag("java-only")
    void plainRecordsLoadNoFormat() throws Exception {
        create("plain", 1);
        produce("plain", "text\n{\"a\":1}\n\0\0\0\0\0\0\0\1\n", "--raw");
        javaOptions.add("-verbose:class");

        String printed = new String(start("consume", "plain").getInputStream().readAllBytes(), UTF_8);

        assertThat(printed)
                .contains("{\"a\":1}", "records.Consume ")
                .doesNotContain("formats.Formats ", "io.minikafka.formats.");
    }

    @Test
    void aFileAsStandardInputIsCheckedBeforeItIsWritten() throws Exception {
        create("redirected", 1);
        Path wrong = Files.writeString(folder.resolve("wrong.txt"), "a:1\nb\n");
        Path right = Files.writeString(folder.resolve("right.txt"), "c:3\nd:4\n");

        Process refused = start(Redirect.from(wrong.toFile()), "produce", "redirected", "-k", ":");
        Process written = start(Redirect.from(right.toFile()), "produce", "redirected", "-k", ":");

        assertThat(endOf(refused)).isEqualTo(2);
        assertThat(endOf(written)).isZero();
        assertThat(ok(run("consume", "redirected")).out()).isEqualTo("3\n4\n");
    }

    @Test
    void aReaderThatHasSeenEnoughEndsItQuietly() throws Exception {
        create("much", 1);
        produce("much", ("x".repeat(1000) + "\n").repeat(5000));

        Process consume = start("consume", "much");
        try (BufferedReader head = new BufferedReader(new InputStreamReader(consume.getInputStream(), UTF_8))) {
            assertThat(head.readLine()).startsWith("xxx");
        }

        assertThat(endOf(consume)).isZero();
        assertThat(errors(consume)).isEmpty();
    }

    @Test
    void controlCEndsFollowingWithZeroAndWhatWasPrintedIsCommitted() throws Exception {
        create("tail", 1);
        produce("tail", "a\nb\n");
        Process consume = start("consume", "tail", "--follow", "--group", "tailers");
        BufferedReader out = new BufferedReader(new InputStreamReader(consume.getInputStream(), UTF_8));
        assertThat(out.readLine()).isEqualTo("a");
        assertThat(out.readLine()).isEqualTo("b");

        signal(consume, "-INT");

        assertThat(endOf(consume)).isZero();
        assertThat(out.readLine()).isNull();
        assertThat(errors(consume)).isEmpty();
        assertThat(ok(run("groups", "describe", "tailers", "--json"))
                        .json()
                        .get(0)
                        .at("/partitions/0/committedOffset")
                        .asLong())
                .isEqualTo(2);
    }

    @Test
    void followingMayStartWithTheLastRecords() throws Exception {
        create("newest", 1);
        produce("newest", "a\nb\nc\n");
        Process consume = start("consume", "newest", "--last", "1", "--follow");
        BufferedReader out = new BufferedReader(new InputStreamReader(consume.getInputStream(), UTF_8));
        assertThat(out.readLine()).isEqualTo("c");

        produce("newest", "d\n");

        assertThat(out.readLine()).isEqualTo("d");
        signal(consume, "-INT");
        assertThat(endOf(consume)).isZero();
    }

    @Test
    void followingSaysThatTheBrokerIsGone() throws Exception {
        Process consume;
        try (Broker broker = TestBroker.start(folder.resolve("stops"), "offsets.topic.num.partitions=1")) {
            String address = "127.0.0.1:" + broker.address().getPort();
            ok(run("topics", "create", "tail", "--bootstrap-server", address));
            ok(run("line\n", Terminals.NONE, "produce", "tail", "--bootstrap-server", address));
            consume = start("consume", "tail", "--follow", "--bootstrap-server", address);
            BufferedReader out = new BufferedReader(new InputStreamReader(consume.getInputStream(), UTF_8));
            assertThat(out.readLine()).isEqualTo("line");
            assertThat(errors(consume)).isEmpty();
        }

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(errors(consume)).contains("no connection to 127.0.0.1:", "the client tries again"));
    }

    @Test
    void followingSkipsNothingAfterAPowerCut() throws Exception {
        PowerLossDisk disk = new PowerLossDisk(1, folder.resolve("before"));
        PowerLossDisk after;
        BufferedReader out;
        int port;
        try (Broker broker = TestBroker.start(
                disk,
                BrokerClock.system(),
                disk.root().resolve("data"),
                "log.flush.policy=os",
                "log.flush.offset.checkpoint.interval.ms=3600000")) {
            port = broker.address().getPort();
            ok(run("topics", "create", "tail", "--bootstrap-server", TestBroker.addressOf(broker)));
            ok(run("lost\n", Terminals.NONE, "produce", "tail", "--bootstrap-server", TestBroker.addressOf(broker)));
            Process consume = start("consume", "tail", "--follow", "--bootstrap-server", TestBroker.addressOf(broker));
            out = new BufferedReader(new InputStreamReader(consume.getInputStream(), UTF_8));
            assertThat(out.readLine()).isEqualTo("lost");
            after = disk.cutToSynced(folder.resolve("after"));
        }
        Path data = after.root().resolve("data");
        try (Broker elsewhere = TestBroker.start(after, BrokerClock.system(), data)) {
            ok(run(
                    "first\nsecond\n",
                    Terminals.NONE,
                    "produce",
                    "tail",
                    "--bootstrap-server",
                    TestBroker.addressOf(elsewhere)));
        }

        try (Broker again = TestBroker.start(after, BrokerClock.system(), data, "port=" + port)) {
            assertThat(out.readLine()).as("from %s", again.address()).isEqualTo("first");
        }
    }

    @Test
    void aFailureIsOneLineAndAStatus() throws Exception {
        Process list = start("topics", "describe", "nowhere");

        assertThat(endOf(list)).isEqualTo(4);
        assertThat(errors(list))
                .startsWith("mini-kafka topics describe: there is no topic nowhere")
                .hasLineCount(1);
    }

    private Process start(String... args) throws IOException {
        return start(Redirect.PIPE, args);
    }

    private Process start(Redirect input, String... args) throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("os.name").equals("Linux")) {
            // A shell has what it starts in the background ignore Ctrl-C, and all that this starts in turn.
            command.addAll(List.of("env", "--default-signal=INT"));
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        command.addAll(javaOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(Executable.inPlaceOfJava(command)).redirectInput(input);
        builder.environment().put("MINI_KAFKA_BOOTSTRAP", address());
        builder.redirectError(folder.resolve("err-" + System.nanoTime()).toFile());
        Process process = builder.start();
        errorFiles.add(builder.redirectError().file().toPath());
        started.add(process);
        return process;
    }

    private String errors(Process process) throws IOException {
        return Files.readString(errorFiles.get(started.indexOf(process)));
    }

    private static int endOf(Process process) throws InterruptedException {
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private static void signal(Process process, String signal) throws Exception {
        await().until(process::isAlive);
        int status = new ProcessBuilder("kill", signal, Long.toString(process.pid()))
                .start()
                .waitFor();
        assertThat(status).isZero();
    }
}
