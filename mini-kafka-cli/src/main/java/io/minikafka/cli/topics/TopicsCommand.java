package io.minikafka.cli.topics;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code topics} commands. */
@Command(
        name = "topics",
        description =
                "Lists, describes, creates, copies, checks, trims, deletes and restores topics, and adds partitions.")
public final class TopicsCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
