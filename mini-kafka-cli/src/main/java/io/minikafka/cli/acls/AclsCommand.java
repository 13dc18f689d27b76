package io.minikafka.cli.acls;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code acls} commands. */
@Command(
        name = "acls",
        description = "Lists, adds and removes ACLs, and explains why an operation is allowed or denied.")
public final class AclsCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
