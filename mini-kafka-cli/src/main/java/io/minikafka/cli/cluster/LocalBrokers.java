package io.minikafka.cli.cluster;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.tools.BrokerJar;
import io.minikafka.cli.tools.BrokerJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The brokers that {@code cluster} runs.
 *
 * <p>Threads: the main one; {@link #interrupted} is for that of the signal.
 */
final class LocalBrokers implements AutoCloseable {
    private static final int STOP_SECONDS = 35; // a broker gives the others its partitions first
    private static final int LOOK_MS = 200;
    /** The exit statuses of a broker that was removed, or stopped by SIGTERM. */
    private static final Set<Integer> ENDED_ON_REQUEST = Set.of(0, 143);

    private final Streams streams;
    private final BrokerJar jar;
    private final List<String> jvmOptions = new ArrayList<>(BrokerJvm.localCompiler(System.getenv()));
    private final Path folder;
    private final List<Running> all = new ArrayList<>();
    private final CountDownLatch interrupted = new CountDownLatch(1);

    private static final class Running {
        final int id;
        final Process process;
        final String command;
        boolean ended;

        Running(int id, Process process, String command) {
            this.id = id;
            this.process = process;
            this.command = command;
        }
    }

    /** @param archive has the classes of the broker, prepared for the virtual machine; empty if there is none */
    LocalBrokers(Streams streams, BrokerJar jar, String archive, Path folder) {
        this.streams = streams;
        this.jar = jar;
        this.folder = folder;
        jvmOptions.addAll(BrokerJvm.using(archive));
    }

    /**
     * Its log goes to a file; that it is ready, and where, goes to the terminal.
     *
     * @param options further ones of the broker
     */
    void start(int id, int port, String cluster, List<String> options) throws IOException {
        Files.createDirectories(folder);
        Path log = folder.resolve("broker-" + id + ".log");
        List<String> args = new ArrayList<>(List.of(
                "--ignore-environment",
                "--broker-id",
                Integer.toString(id),
                "--port",
                Integer.toString(port),
                "--data-dir",
                folder.resolve("broker-" + id).toString(),
                "--cluster",
                cluster));
        args.addAll(options);
        Process process = jar.startBehindTerminal(jvmOptions, args, log);
        all.add(new Running(id, process, "mini-kafka broker " + String.join(" ", args)));
        streams.out().line("broker " + id + " starts: process " + process.pid() + ", log in " + log);
        streams.out().flush();
    }

    void interrupted() {
        interrupted.countDown();
    }

    /** Waits for Ctrl-C, or until all brokers have ended by themselves. */
    void awaitEnd() throws InterruptedException {
        while (!interrupted.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
            all.stream()
                    .filter(broker -> !broker.ended && !broker.process.isAlive())
                    .forEach(this::tellEnd);
            if (all.stream().allMatch(broker -> broker.ended)) {
                if (all.stream().allMatch(broker -> ENDED_ON_REQUEST.contains(broker.process.exitValue()))) {
                    return;
                }
                throw CliException.failed("all brokers have ended", "their logs in " + folder + " say why");
            }
        }
    }

    /** Stops one broker after the other. */
    @Override
    public void close() {
        for (Running broker : all) {
            if (broker.process.isAlive()) {
                streams.err().println("stopping broker " + broker.id + " ...");
                broker.process.destroy();
                broker.process
                        .onExit()
                        .completeOnTimeout(broker.process, STOP_SECONDS, TimeUnit.SECONDS)
                        .join()
                        .destroyForcibly()
                        .onExit()
                        .join();
            }
        }
    }

    private void tellEnd(Running broker) {
        broker.ended = true;
        streams.err()
                .println("broker " + broker.id + " has ended with status " + broker.process.exitValue()
                        + "; this starts it again, in another terminal: " + broker.command);
    }
}
