package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Apache Kafka as one node that is broker and controller. It runs from the class path of the test, which has its jars in the
 * profile {@code compatibility} only.
 */
final class ApacheKafka implements TestedBroker {
    private static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"));

    private final Path properties;
    private final Path log;
    private final int port;
    private final List<String> javaOptions = new ArrayList<>();
    private Process process;

    ApacheKafka(Path folder, String... settings) throws IOException {
        this(folder, freePort(), freePort(), List.of(settings));
    }

    /** @param settings of the form {@code key=value}; they replace those of a single node */
    ApacheKafka(Path folder, int port, int controllerPort, List<String> settings) throws IOException {
        this.port = port;
        this.log = folder.resolve("apache-kafka.log");
        List<String> lines = new ArrayList<>(List.of(
                "process.roles=broker,controller",
                "node.id=1",
                "controller.quorum.voters=1@127.0.0.1:" + controllerPort,
                "controller.listener.names=CONTROLLER",
                "listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort,
                "log.dirs=" + folder.resolve("data"),
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=4",
                "group.initial.rebalance.delay.ms=100",
                "group.consumer.min.heartbeat.interval.ms=500",
                "group.consumer.heartbeat.interval.ms=500",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "transaction.state.log.num.partitions=4",
                "group.share.min.heartbeat.interval.ms=500",
                "group.share.heartbeat.interval.ms=500",
                "group.share.min.record.lock.duration.ms=1000",
                "share.coordinator.state.topic.min.isr=1",
                "share.coordinator.state.topic.replication.factor=1",
                "share.coordinator.state.topic.num.partitions=1"));
        lines.addAll(settings);
        this.properties = Files.write(folder.resolve("server.properties"), lines);
        run("kafka.tools.StorageTool", "format", "-t", "bWluaS1rYWZrYS10ZXN0cw", "-c", properties.toString());
        assertThat(process.onExit().join().exitValue()).as("see " + log).isZero();
    }

    /** For the next start. */
    void setSystemProperty(String name, String value) {
        javaOptions.add("-D" + name + "=" + value);
    }

    private void run(String program, String... args) {
        List<String> command = new ArrayList<>(JAVA);
        command.addAll(javaOptions);
        command.add(program);
        command.addAll(Arrays.asList(args));
        File output = log.toFile();
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void start() {
        run("kafka.Kafka", properties.toString());
        await("Apache Kafka starts")
                .atMost(Duration.ofMinutes(2))
                .until(() -> !process.isAlive() || Files.readString(log).contains("Kafka Server started"));
        assertThat(process.isAlive()).as("runs; see " + log).isTrue();
    }

    @Override
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() {
        kill();
    }

    /** Below those that the system gives to outgoing connections, which could take it while the broker is down. */
    static int freePort() throws IOException {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(20_000, 30_000);
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // somebody has it: the next one
            }
        }
    }
}
