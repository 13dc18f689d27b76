package io.minikafka.cli.schemas;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code schemas} commands. */
@Command(
        name = "schemas",
        description = "Adds, shows, compares, deletes and moves schemas for Avro, Protobuf and JSON.")
public final class SchemasCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
