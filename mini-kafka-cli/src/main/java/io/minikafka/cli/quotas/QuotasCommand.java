package io.minikafka.cli.quotas;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code quotas} commands. */
@Command(name = "quotas", description = "Lists, sets and removes quotas for users and client ids.")
public final class QuotasCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
