package io.minikafka.benchmarks.system;

import io.minikafka.benchmarks.machine.Machine;
import io.minikafka.benchmarks.result.Measurement;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Mini Kafka, started by its launcher, as users start it. */
public final class MiniKafka implements BrokerSystem {
    /** The id of another build. */
    public static final String BASELINE = "baseline";

    public static final String BASELINE_NAME = "baseline build";

    private static final String UNSYNCED = "mini-os";

    private final String id;
    private final String name;
    private final Build build;

    public MiniKafka() {
        this("mini", Measurement.OURS, Build.own());
    }

    private MiniKafka(String id, String name, Build build) {
        this.id = id;
        this.name = name;
        this.build = build;
    }

    /** With {@code log.flush.policy=os}, as a peer. */
    public static MiniKafka unsynced() {
        return new MiniKafka(UNSYNCED, Measurement.UNSYNCED, Build.own());
    }

    /** Another build, as a peer. */
    public static MiniKafka baseline(Build build) {
        return new MiniKafka(BASELINE, BASELINE_NAME, build);
    }

    /** The native executable that {@code scripts/build-native.sh} has built, as a peer. */
    public static MiniKafka executable() {
        return new MiniKafka(
                "native", Measurement.EXECUTABLE, new Build(Home.folder().resolve(".build/native"), Map.of()));
    }

    public boolean isExecutable() {
        return name.equals(Measurement.EXECUTABLE);
    }

    @Override
    public Optional<String> missing() {
        if (!isExecutable()) {
            return Optional.empty();
        }
        if (!Files.isExecutable(build.launcher())) {
            return Optional.of("scripts/build-native.sh builds it");
        }
        String commit = version().orElseThrow().replaceFirst(".*commit (\\S+)\\)", "$1");
        return Machine.hasProductOf(Home.folder(), commit)
                ? Optional.empty()
                : Optional.of("it is of commit " + commit + ", whose code differs; scripts/build-native.sh renews it");
    }

    @Override
    public Optional<String> version() {
        if (!isExecutable()) {
            return Optional.empty();
        }
        try (InputStream printed = build.command(List.of("--version")).start().getInputStream()) {
            return Optional.of(new String(printed.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Names what has built the executable. Only the notices of a real GraalVM have its list of third parties. */
    public String builder() {
        return Files.exists(build.home().resolve("mini-kafka-notices/THIRD_PARTY_LICENSE.txt"))
                ? "GraalVM's `native-image`"
                : "assembled by `scripts/build-native.sh`, which GraalVM does not support";
    }

    /** Runs a command that has to succeed. */
    public void run(Path log, String... words) throws IOException, InterruptedException {
        int status = build.command(List.of(words))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException(String.join(" ", words) + " ended with " + status + "; see " + log);
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String clients() {
        return "mini"; // also for other builds
    }

    @Override
    public boolean syncs() {
        return !id.equals(UNSYNCED);
    }

    @Override
    public boolean ours() {
        return true;
    }

    @Override
    public void prepare(Path folder) {} // an empty folder is enough

    @Override
    public Server start(Path folder, Map<String, String> settings, List<String> jvm) {
        return start(1, Ports.free(), folder.resolve("data"), settings, jvm);
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        List<Integer> ports = Ports.free(3);
        String brokers = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        Map<String, String> all = new HashMap<>(settings);
        all.put("cluster.brokers", brokers);
        return IntStream.range(0, ports.size())
                .mapToObj(i -> start(i + 1, ports.get(i), folder.resolve("data-" + i), all, List.of()))
                .toList();
    }

    /** Starts with a limit of open files that Java cannot raise. Does not wait until the broker is ready. */
    public Server startWithFewFiles(Path folder, int openFiles) {
        int port = Ports.free();
        ProcessBuilder builder =
                broker(List.of("--port", Integer.toString(port)), 1, folder.resolve("data"), Map.of(), List.of());
        builder.command().addAll(0, List.of("sh", "-c", "ulimit -n " + openFiles + " && exec \"$@\"", "sh"));
        return new Server(builder, port, folder.resolve("data.log"));
    }

    /** Starts as a new installation does: without a class archive. The training sees the benchmark, and ends before it runs Java. */
    public static Server startUntrained(Path folder) {
        int port = Ports.free();
        ProcessBuilder builder = new MiniKafka("unpacked", Measurement.OURS, Build.unpackedIn(folder))
                .broker(List.of("--port", Integer.toString(port)), 1, folder.resolve("data"), Map.of(), List.of());
        builder.environment().remove("MINI_KAFKA_CACHE");
        builder.environment().remove("MINI_KAFKA_TRAINING");
        return new Server(builder, port, folder.resolve("data.log"));
    }

    /** Starts with {@code java -jar}, without the launcher and its options. */
    public static Server startJar(Path folder) {
        int port = Ports.free();
        String jar = Home.folder().resolve(".build/mini-kafka-broker.jar").toString();
        List<String> command = new ArrayList<>(List.of(Home.java(), "-jar", jar, "--broker-id", "1"));
        command.addAll(List.of(
                "--port",
                Integer.toString(port),
                "--data-dir",
                folder.resolve("data").toString()));
        return new Server(new ProcessBuilder(command), port, folder.resolve("data.log"));
    }

    /** Restores a copy of the bucket that the settings name into the folder, and returns when the command has ended. */
    public static void restoreCopy(Path folder, Map<String, String> settings, List<String> jvm)
            throws IOException, InterruptedException {
        Path log = folder.resolve("restore.log");
        int status = new MiniKafka()
                .broker(List.of("restore", "--copy"), 1, folder.resolve("data"), settings, jvm)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException("a restore ended with " + status + "; see " + log);
        }
    }

    private Server start(int id, int port, Path data, Map<String, String> settings, List<String> jvm) {
        ProcessBuilder builder = broker(List.of("--port", Integer.toString(port)), id, data, settings, jvm);
        return new Server(builder, port, data.resolveSibling(data.getFileName() + ".log"));
    }

    private ProcessBuilder broker(
            List<String> arguments, int id, Path data, Map<String, String> settings, List<String> jvm) {
        List<String> command = new ArrayList<>(List.of("broker"));
        command.addAll(arguments);
        command.addAll(List.of("--broker-id", Integer.toString(id), "--data-dir", data.toString()));
        // A baseline may have another default.
        if (this.id.equals(BASELINE) || !syncs()) {
            command.addAll(List.of("--set", "log.flush.policy=" + (syncs() ? "commit" : "os")));
        }
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        ProcessBuilder builder = build.command(command);
        builder.environment().put("MINI_KAFKA_OPTS", String.join(" ", jvm));
        SeaweedFs.replaceCredentials(builder.environment());
        return builder;
    }

    @Override
    public String described() {
        if (isExecutable()) {
            return "the [native executable](../native.md) from the builder in the table above, with the same settings and maximum heap";
        }
        return "`./mini-kafka broker` with its Java options and the default settings, also in a cluster. It acknowledges a record that is synced to disk";
    }
}
