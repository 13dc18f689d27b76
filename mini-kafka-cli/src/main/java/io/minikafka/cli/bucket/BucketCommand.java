package io.minikafka.cli.bucket;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parent of the {@code bucket} commands. */
@Command(
        name = "bucket",
        description = {
            "Shows the continuous backup in a bucket, saves to it at once, and verifies it.",
            "The broker setting bucket.url turns the backup on, and mini-kafka broker restore restores from it. See"
                    + " docs/operate/backup.md."
        },
        footer = {
            "Example:",
            "  mini-kafka broker --broker-id 1 --set bucket.url=file:///mnt/backup",
            "  mini-kafka bucket describe",
            "  mini-kafka bucket save --timeout 5m",
            "  mini-kafka bucket verify file:///mnt/backup",
            "  mini-kafka broker restore --help"
        })
public final class BucketCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;
}
