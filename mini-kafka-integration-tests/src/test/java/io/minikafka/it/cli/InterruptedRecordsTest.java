package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An interrupted {@code produce} or {@code consume} says what it has done, and its advice does exactly the rest. */
final class InterruptedRecordsTest extends CliTestBase {
    private static final int RECORDS = 20_000;
    private static final String VALUES = lines("{\"id\":\"order-%d\"}");

    private final Interrupts interrupts = new Interrupts();

    @ParameterizedTest
    @ValueSource(strings = {"--raw", "--csv", "--json-values"})
    void anImportContinuesAfterItsLastRecord(String format) throws IOException {
        String topic = "import" + format;
        Path file =
                Files.writeString(folder.resolve(topic), format.equals("--csv") ? "id\n" + lines("order-%d") : VALUES);
        long size = Files.size(file);
        InputStream interruptedInTheSecondPass = new FileInputStream(file.toFile()) {
            private long read;

            @Override
            public int read(byte[] into, int offset, int most) throws IOException {
                if (read > size * 3 / 2) {
                    signal();
                }
                int count = super.read(into, offset, most);
                read += Math.max(0, count);
                return count;
            }
        };

        Ran ran = runAsIs(
                interruptedInTheSecondPass,
                Terminals.NONE,
                interrupts,
                new ByteArrayOutputStream(),
                "produce",
                topic,
                "--create",
                format,
                "-b",
                address());

        int written =
                Integer.parseInt(ok(run("consume", topic, "--count")).out().strip());
        assertThat(written).isBetween(1, RECORDS - 1);
        assertFails(
                ran,
                ExitCode.INTERRUPTED,
                "produce: stopped after line " + (format.equals("--csv") ? written + 1 : written) + ":");
        produce(topic, "", format, "-F", file.toString(), "--skip", advised("--skip", ran));
        assertThat(ok(run("consume", topic)).out()).isEqualTo(VALUES);
    }

    @Test
    @Tag("process")
    void ctrlCEndsAnImportThatWaitsForItsPipe() throws Exception {
        create("waiting", 1);
        try (CliProcess cli = CliProcess.start(folder, address(), "produce", "waiting", "--skip", "1")) {
            cli.process().getOutputStream().write("skipped\none\ntwo\nunfinished li".getBytes(UTF_8));
            cli.process().getOutputStream().flush();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> run("consume", "waiting").out().equals("one\ntwo\n"));

            Ran ran = cli.interrupt();

            assertFails(ran, ExitCode.INTERRUPTED, "produce: stopped after line 3: 2 records were written");
            assertThat(advised("--skip", ran)).isEqualTo("3");
            assertThat(ok(run("consume", "waiting")).out()).isEqualTo("one\ntwo\n");
        }
    }

    @Test
    void skippingMoreThanTheInputHasIsAnError() {
        create("short", 1);

        assertFails(
                run("a\nb\n", Terminals.NONE, "produce", "short", "--skip", "3"),
                ExitCode.USAGE,
                "produce: --skip is 3, but the input has 2 records");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anExportContinuesAtItsOffsets(int partitions) {
        String topic = "export-" + partitions;
        create(topic, partitions);
        produce(topic, VALUES);

        Ran ran = consumeUntilTheFirstOutput("consume", topic, "-b", address());

        assertFails(
                ran,
                ExitCode.INTERRUPTED,
                "consume: stopped after " + "%,d".formatted(ran.out().lines().count()) + " records");
        String rest =
                ok(run("consume", topic, "--from", advised("--from", ran))).out();
        assertThat(rest).isNotEmpty();
        assertThat((ran.out() + rest).lines().sorted().toList())
                .isEqualTo(VALUES.lines().sorted().toList());
        assertFails(
                run("consume", topic, "--from", topic + "-7:0"),
                ExitCode.USAGE,
                "consume: --from names " + topic + "-7");
        assertFails(
                run("consume", topic, "--from", topic + "-0:99999"),
                ExitCode.USAGE,
                "consume: --from is " + topic + "-0:99999, which is past the end");
    }

    @Test
    void aGroupContinuesAtItsCommittedOffsets() {
        produce("grouped", VALUES, "--create");

        Ran ran = consumeUntilTheFirstOutput("consume", "grouped", "--csv", "-g", "exporters", "-b", address());

        assertFails(ran, ExitCode.INTERRUPTED, "consume: stopped after ");
        assertThat(ran.err()).contains("the same command");
        String rest = ok(run("consume", "grouped", "--csv", "-g", "exporters")).out();
        assertThat((ran.out() + rest).replace("\"id\"\n", "")).isEqualTo(lines("\"order-%d\""));
    }

    private Ran consumeUntilTheFirstOutput(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                signal();
                super.write(bytes, offset, length);
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(out, false),
                new PrintStream(err, true, UTF_8),
                Terminals.NONE,
                interrupts);
        int status = new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar")).run(args);
        interrupts.ended(status);
        return new Ran(status, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Does what the virtual machine does on Ctrl-C. Returns when the command was told, or has shown that it does not listen. */
    private void signal() {
        if (!interrupts.happened()) {
            Thread shutdown = new Thread(new FutureTask<>(interrupts::shutDown));
            shutdown.start();
            await().pollDelay(Duration.ZERO)
                    .until(() -> shutdown.getState() == Thread.State.TIMED_WAITING || !shutdown.isAlive());
        }
    }

    private static String advised(String option, Ran ran) {
        Matcher advice = Pattern.compile(option + " (\\S+)").matcher(ran.err());
        assertThat(advice.find()).as(ran.err()).isTrue();
        return advice.group(1);
    }

    private static String lines(String format) {
        return IntStream.range(0, RECORDS)
                .mapToObj(n -> format.replace("%d", Integer.toString(n)) + "\n")
                .collect(Collectors.joining());
    }
}
