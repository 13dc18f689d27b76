package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.doubles.Executable;
import io.minikafka.it.TestBroker;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signals and full disks in the commands that run the broker's program, and in those that write files of their own. */
@Tag("process")
@EnabledOnOs(OS.LINUX)
final class BrokerToolProcessTest extends CliTestBase {
    private static final int TERMINATED = 143;

    private static Path stopped; // the data directory of a broker that has saved its records
    private static String bucket;

    @BeforeAll
    static void savesRecordsAndMakesTheJars() throws IOException {
        stopped = folder.resolve("stopped");
        bucket = folder.resolve("bucket").toUri().toString();
        try (Broker broker = TestBroker.start(stopped, "bucket.url=" + bucket, "offsets.topic.num.partitions=1")) {
            String records = ("x".repeat(100) + "\n").repeat(10_000);
            produce("orders", records, "--create", "--bootstrap-server", TestBroker.addressOf(broker));
        }
        writeJar("mini-kafka-cli.jar", io.minikafka.cli.Main.class);
        writeJar("mini-kafka-broker.jar", io.minikafka.broker.Main.class);
    }

    /** A jar that only refers to the classes of this process. The command line looks for the broker's jar beside its own. */
    private static void writeJar(String name, Class<?> main) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, main.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(folder.resolve(name)), manifest).close();
    }

    private static CliProcess start(Consumer<ProcessBuilder> adjust, String line) throws IOException {
        Consumer<ProcessBuilder> fromJar = builder -> {
            List<String> command = builder.command();
            int classPath = command.indexOf("-cp");
            command.set(classPath + 1, folder.resolve("mini-kafka-cli.jar").toString());
            command.add(classPath, "-Duser.home=" + folder);
            builder.environment().remove("MINI_KAFKA_BOOTSTRAP");
        };
        String words = line.replace("BUCKET", bucket).replace("FOLDER", folder.toString());
        return CliProcess.start(folder, address(), fromJar.andThen(adjust), words.split(" ", -1));
    }

    private static void toFullDisk(ProcessBuilder builder) {
        builder.redirectOutput(new File("/dev/full"));
    }

    private static Ran finish(Consumer<ProcessBuilder> adjust, String line) throws Exception {
        try (CliProcess command = start(adjust, line)) {
            return command.end();
        }
    }

    /** Writes beyond this size of a file fail, as on a disk that becomes full. */
    private static Consumer<ProcessBuilder> filesUpTo(int kibibytes) {
        return builder -> builder.command()
                .addAll(0, List.of("sh", "-c", "ulimit -f " + 2 * kibibytes + " && exec \"$@\"", "sh"));
    }

    /** Sends SIGTERM to the command line alone, and expects that it leaves no process behind. */
    private static String terminate(CliProcess command) throws Exception {
        List<ProcessHandle> children = command.process().children().toList();
        try {
            Ran ran = command.terminate();
            // The executable has the broker's tools in its own process.
            assertThat(children).hasSize(Executable.file().isEmpty() ? 1 : 0).noneMatch(ProcessHandle::isAlive);
            assertThat(ran.status()).isEqualTo(TERMINATED);
            return ran.err();
        } finally {
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bucket verify BUCKET                                                | bucket verify: interrupted, so the backup is not verified
            broker restore --copy --data-dir FOLDER/late --set bucket.url=BUCKET | restore: interrupted; the same command continues
            """)
    void aCommandThatWaitsForTheBucketEndsWithItsProgram(String line, String said) throws Exception {
        Path points = folder.resolve("bucket/restore-points");
        Path aside = Files.move(points, folder.resolve("aside"));
        Files.createSymbolicLink(points, points); // each read fails, and is repeated
        try (CliProcess command = start(builder -> {}, line)) {
            command.awaitText("symbolic links");

            assertThat(terminate(command)).contains(said);
        } finally {
            Files.delete(points);
            Files.move(aside, points);
        }
    }

    @Test
    void anInterruptedDumpSaysThatItIsIncomplete() throws Exception {
        Consumer<ProcessBuilder> unread = builder -> builder.redirectOutput(Redirect.PIPE);
        try (CliProcess command = start(unread, "dump-log " + stopped)) {
            assertThat(command.process().getInputStream().read()).isEqualTo('{');

            assertThat(terminate(command)).contains("dump-log: interrupted, so not all files were checked");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bucket verify BUCKET", "broker reset-admin --data-dir FOLDER/stopped"})
    void outputThatCannotBeWrittenIsAFailure(String line) throws Exception {
        Ran ran = finish(BrokerToolProcessTest::toFullDisk, line);

        assertThat(ran.err()).contains("standard output cannot be written");
        assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aRestoreToAFullDiskFailsAndContinuesLater() throws Exception {
        String restore = "broker restore --copy --data-dir FOLDER/tight --set bucket.url=BUCKET";

        Ran full = finish(filesUpTo(256), restore);
        Ran again = finish(builder -> {}, restore);

        assertThat(full.err())
                .contains("restore: ", "the same command continues")
                .doesNotContain("\tat ");
        assertThat(full.status()).isEqualTo(ExitCode.FAILED);
        assertThat(again.status()).as(again.err()).isZero();
        try (Broker broker = TestBroker.start(folder.resolve("tight"))) {
            assertThat(run("consume", "orders", "--bootstrap-server", TestBroker.addressOf(broker))
                            .out())
                    .hasLineCount(10_000);
        }
    }

    @Test
    void aContextThatCannotBeWrittenKeepsItsOldSettings() throws Exception {
        Path settings = Files.writeString(folder.resolve("long.properties"), "client.id=" + "x".repeat(5_000));
        assertThat(finish(builder -> {}, "context add prod --bootstrap-server 127.0.0.1:1")
                        .status())
                .isZero();
        Path saved = folder.resolve(".mini-kafka/contexts/prod.properties");
        String before = Files.readString(saved);

        Ran full = finish(filesUpTo(2), "context add prod --bootstrap-server 127.0.0.1:2 --command-config " + settings);

        assertThat(full.status()).isEqualTo(ExitCode.FAILED);
        assertThat(saved).hasContent(before);
        assertThat(saved.getParent().toFile().list()).containsExactly("prod.properties");
        assertThat(full.err()).contains(saved + " cannot be written");
    }

    @Test
    void aLocalClusterWhoseBrokersFailIsAFailure() throws Exception {
        Ran ran = finish(builder -> {}, cluster("failing") + " --set num.partitions=none");

        assertThat(ran.err()).contains("has ended with status 2", "all brokers have ended");
        assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aLocalClusterThatCannotPrintLeavesNoBroker() throws Exception {
        Ran ran = finish(BrokerToolProcessTest::toFullDisk, cluster("silent"));

        List<ProcessHandle> left = ProcessHandle.allProcesses()
                .filter(one -> one.info()
                        .commandLine()
                        .orElse("")
                        .contains(folder.resolve("silent").toString()))
                .toList();
        left.forEach(ProcessHandle::destroyForcibly);
        assertThat(left).isEmpty();
        assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void anInterruptedBackupSaysThatThereIsNone() throws Exception {
        Path programs = Files.createDirectory(folder.resolve("programs"));
        Path sync = Files.writeString(programs.resolve("sync"), "#!/bin/sh\nkill -TERM $PPID\n");
        assertThat(sync.toFile().setExecutable(true)).isTrue();
        Path target = folder.resolve("backup");
        ProcessBuilder builder = new ProcessBuilder("sh", "../config/backup.sh", stopped.toString(), target.toString());
        builder.environment().merge("PATH", programs.toString(), (path, first) -> first + ":" + path);

        Process backup = builder.start();

        assertThat(backup.getErrorStream()).asString(UTF_8).contains("interrupted, so there is no backup");
        assertThat(backup.waitFor()).isEqualTo(ExitCode.INTERRUPTED);
        assertThat(target).doesNotExist();
    }

    private static String cluster(String name) throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "cluster --brokers 1 --port " + free.getLocalPort() + " --data-dir FOLDER/" + name;
        }
    }
}
