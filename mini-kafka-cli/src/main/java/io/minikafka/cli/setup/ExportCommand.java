package io.minikafka.cli.setup;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.BrokenPipe;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.rpc.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code export}. */
@Command(
        name = "export",
        description = {
            "Prints topics, queues, users, ACLs and quotas as one YAML file for mini-kafka apply.",
            "The file has no records, offsets, passwords or tokens, and only what this user may see. If that may not be"
                    + " everything, the file says so, and apply --prune deletes no topics for other users."
        },
        footer = "Example: mini-kafka export > kafka.yaml")
public final class ExportCommand extends ClientCommand {
    @Option(
            names = "--only",
            split = ",",
            paramLabel = "SECTION",
            description = "Prints only these sections: topics, queues, users, acls or quotas.")
    private List<String> only = List.of();

    @Option(
            names = "--prefix",
            split = ",",
            paramLabel = "PREFIX",
            description = "Limits the file, and what apply does with it, to the names that begin with one of these.")
    private List<String> prefixes = List.of();

    @Option(
            names = "--exclude-topic",
            split = ",",
            paramLabel = "TOPIC",
            description = "Omits these topics, and keeps apply from pruning them. " + NameSelection.HELP)
    private List<String> excluded = List.of();

    @Override
    public Integer call() {
        for (String section : only) {
            if (!Setup.SECTIONS.contains(section)) {
                throw CliException.usage(
                        "--only has '" + section + "'", "allowed: " + String.join(", ", Setup.SECTIONS));
            }
        }
        check("--prefix", prefixes, Scope.PREFIX_FORM, Scope.PREFIX_TEXT);
        check("--exclude-topic", excluded, Scope.PATTERN_FORM, Scope.PATTERN_TEXT);
        streams.interrupts().explain("interrupted, so the file is incomplete", "run the command again");
        Map<String, Object> document;
        try (Session session = new Session(common)) {
            document = new ExportedSetup(session, new ClusterState(session, common), new Scope(prefixes, excluded))
                    .sections(only.isEmpty() ? Setup.SECTIONS : only);
        }
        if (document.containsKey(Setup.VISIBLE_TO)) {
            streams.warn("user " + document.get(Setup.VISIBLE_TO)
                    + " may not see all topics, so the file may be incomplete; its key " + Setup.VISIBLE_TO
                    + " keeps other users from pruning with it");
        }
        String text = common.json() ? Json.text(out -> SetupText.writeJson(out, document)) : SetupText.yaml(document);
        if (text.getBytes(StandardCharsets.UTF_8).length >= YamlDocument.MAX_BYTES) {
            streams.warn("apply reads at most " + YamlDocument.MAX_BYTES
                    + " bytes; split this file, for example with --only");
        }
        try {
            text.lines().forEach(line -> streams.out().line(streams.out().isTerminal() ? SafeText.of(line) : line));
            streams.out().flush();
        } catch (BrokenPipe e) { // apply --prune would delete what a truncated file lacks
            streams.out().discard();
            throw new CliException(
                    ExitCode.FAILED, "standard output cannot be written, so the file is incomplete", "", e);
        }
        return ExitCode.OK;
    }

    private static void check(String option, List<String> values, String form, String allowed) {
        if (values.size() > Scope.MAX_ENTRIES) {
            throw CliException.usage(option + " has " + values.size() + " entries", "allowed: " + Scope.MAX_ENTRIES);
        }
        for (String value : values) {
            if (!value.matches(form)) {
                throw CliException.usage(option + " has '" + value + "'", "allowed: " + allowed);
            }
        }
    }
}
