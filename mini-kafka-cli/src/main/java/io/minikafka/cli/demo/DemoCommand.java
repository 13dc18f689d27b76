package io.minikafka.cli.demo;

import io.minikafka.cli.terminal.Output;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code demo [FILE]}. The exit code is 0 for success, 1 if an event was lost or out of order, 2 if it could not start. */
@Command(
        name = "demo",
        description = {
            "Sends the lines of a text file through a broker with 6 partitions, 2 producers and a group of 2 consumers.",
            "Kills one consumer halfway. A table at the end shows that no event was lost or out of order."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final int BROKEN_PROMISE = 1;
    private static final int BAD_INPUT = 2;
    private static final int INTERRUPTED = 130; // as shells report SIGINT

    private final JavaProgram java;
    private final boolean terminal;

    @Option(names = "--broker-class-path", required = true, hidden = true)
    private String brokerClassPath;

    @Option(names = "--broker-archive", defaultValue = "", hidden = true)
    private String brokerArchive;

    @Option(
            names = "--cluster",
            description = "Uses three brokers that replicate each other, and kills one of them in place of a consumer.")
    private boolean cluster;

    @Option(
            names = "--queue",
            description =
                    "Shows a queue instead: three workers take jobs, one of them is killed, and a job that always fails"
                            + " ends as a dead letter.")
    private boolean queue;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A text file. The key of a line is its package in a log of dpkg, else its first word that does"
                            + " not begin with a digit. Default: the included log of a Debian machine.")
    private Path file;

    public DemoCommand(JavaProgram java, boolean terminal) {
        this.java = java;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        Console console =
                new Console(new Output(new FileOutputStream(FileDescriptor.out), false), System.err, terminal);
        if (queue && (cluster || file != null)) {
            console.error("mini-kafka demo: --queue cannot be used with --cluster or a file");
            return BAD_INPUT;
        }
        if (queue) {
            return run((workspace, brokers) -> new QueueDemo(workspace, java, brokers, console).run(), console);
        }
        Events events;
        try {
            events = file == null ? EventFile.builtIn() : EventFile.read(file);
        } catch (DemoException e) {
            console.error("mini-kafka demo: " + e.getMessage());
            return BAD_INPUT;
        }
        console.line(String.format(
                "Mini Kafka demo: %s from %s, keyed by %s (%s)%n",
                Console.count(events.count(), "event"),
                events.source(),
                events.keyName(),
                Console.count(events.keyCount(), "key")));
        return run(
                (workspace, brokers) -> {
                    Summary summary = new Demo(events, workspace, java, brokers, console).run();
                    console.line("");
                    summary.lines().forEach(console::line);
                    return summary.isGood();
                },
                console);
    }

    private interface Scenario {
        /** Returns whether all promises were kept. */
        boolean run(Workspace workspace, Brokers brokers) throws DemoException, IOException, InterruptedException;
    }

    private int run(Scenario scenario, Console console) throws InterruptedException {
        try (Workspace workspace = Workspace.open()) {
            try {
                Brokers brokers = new Brokers(workspace, java.broker(brokerClassPath, brokerArchive), cluster ? 3 : 1);
                return scenario.run(workspace, brokers) ? 0 : BROKEN_PROMISE;
            } catch (DemoException | IOException e) {
                if (workspace.isInterrupted()) {
                    return INTERRUPTED;
                }
                throw e;
            }
        } catch (DemoException | IOException e) {
            console.error("mini-kafka demo: " + (e instanceof DemoException ? e.getMessage() : e.toString()));
            return BROKEN_PROMISE;
        }
    }
}
