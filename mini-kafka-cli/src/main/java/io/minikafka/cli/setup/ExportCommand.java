package io.minikafka.cli.setup;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.BrokenPipe;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.rpc.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code export}. */
@Command(
        name = "export",
        description = {
            "Prints topics, queues, users, ACLs and quotas as one YAML file for mini-kafka apply.",
            "The file has no records, offsets, passwords or tokens, and only what this user may see."
        },
        footer = "Example: mini-kafka export > kafka.yaml")
public final class ExportCommand implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "SECTION",
            description = "Prints only these sections: topics, queues, users, acls or quotas.")
    private List<String> only = List.of();

    public ExportCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        for (String section : only) {
            if (!Setup.SECTIONS.contains(section)) {
                throw CliException.usage(
                        "--only has '" + section + "'", "allowed: " + String.join(", ", Setup.SECTIONS));
            }
        }
        Map<String, Object> document;
        try (Session session = new Session(common)) {
            document = new ExportedSetup(session).sections(only.isEmpty() ? Setup.SECTIONS : only);
        }
        String text = common.json() ? Json.text(out -> SetupText.writeJson(out, document)) : SetupText.yaml(document);
        if (text.getBytes(StandardCharsets.UTF_8).length >= YamlDocument.MAX_BYTES) {
            streams.err()
                    .println("warning: apply reads at most " + YamlDocument.MAX_BYTES
                            + " bytes; split this file, for example with --only");
        }
        try {
            text.lines().forEach(line -> streams.out().line(streams.out().isTerminal() ? SafeText.of(line) : line));
            streams.out().flush();
        } catch (BrokenPipe e) { // also a full disk; apply --prune would delete what a truncated file lacks
            streams.out().discard();
            throw new CliException(
                    ExitCode.FAILED, "standard output cannot be written, so the file is incomplete", "", e);
        }
        return ExitCode.OK;
    }
}
