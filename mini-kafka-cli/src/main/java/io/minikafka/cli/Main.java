package io.minikafka.cli;

import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.rpc.NameCache;
import io.minikafka.common.text.Arguments;
import java.nio.file.Path;
import java.util.Optional;

/** The program behind {@code ./mini-kafka}: all commands but the broker. */
public final class Main {
    /** System property in which the launcher lists those of the streams 0, 1 and 2 that are terminals. */
    private static final String TERMINALS = "mini.kafka.terminals";

    private Main() {}

    public static void main(String[] args) {
        Optional<String> unreadable = Arguments.refusal(args);
        if (unreadable.isPresent()) {
            System.err.println(SafeText.of("mini-kafka: " + unreadable.get()));
            System.exit(ExitCode.USAGE);
        }
        NameCache.shorten();
        ClientLogging.set(args);
        JavaProgram self = new JavaProgram(
                Path.of(System.getProperty("java.home"), "bin", "java"), System.getProperty("java.class.path"));
        Interrupts interrupts = new Interrupts();
        Streams streams = Streams.standard(Terminals.detect(System.getProperty(TERMINALS)), interrupts);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(streams), "mini-kafka-interrupt"));
        int status = new Program(streams, self).run(args);
        interrupts.ended(status);
        System.exit(status);
    }

    /** Replaces the exit status of a signal by that of the command, if the command handles the signal. */
    private static void shutDown(Streams streams) {
        Interrupts interrupts = streams.interrupts();
        try {
            if (interrupts.shutDown()) {
                Runtime.getRuntime().halt(interrupts.status());
            }
            interrupts.explanation().ifPresent(stopped -> print(streams, stopped));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void print(Streams streams, CliException stopped) {
        String newLine = streams.terminals().err() ? "\n" : ""; // ends the line of the progress bar and of "^C"
        streams.err().println(newLine + SafeText.of("mini-kafka: " + stopped.text()));
    }
}
