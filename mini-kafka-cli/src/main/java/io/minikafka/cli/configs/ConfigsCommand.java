package io.minikafka.cli.configs;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code configs} commands. */
@Command(
        name = "configs",
        description = "Shows and changes the configs of topics and groups, and the settings and log levels of brokers.")
public final class ConfigsCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
