package io.minikafka.cli.queues;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code queues} commands. */
@Command(
        name = "queues",
        description = "Creates, shows and changes queues, and runs workers. A queue is a share group with its topics.",
        footer = {
            "Example:",
            "  mini-kafka queues create mailers jobs --backoff 1s,10s,1m",
            "  echo 'welcome ann' | mini-kafka produce jobs -H x-delay=60000",
            "  mini-kafka queues work mailers jobs --exec ./send.sh",
            "  mini-kafka queues describe mailers"
        })
public final class QueuesCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
