package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaVersion;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code schemas diff}. */
@Command(
        name = "diff",
        description = "Prints the lines in which two versions differ, and whether each version can read data "
                + "written with the other.",
        footer = "Example: mini-kafka schemas diff orders-value 1 2")
public final class SchemasDiff extends SessionCommand {
    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            description = "A version. Default: the one before the latest.")
    private String from;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "TO",
            defaultValue = "latest",
            description = "Another version. Default: ${DEFAULT-VALUE}.")
    private String to;

    @Override
    protected void run(Session session) {
        SchemaVersion after = Versions.get(session, subject, Versions.number(to));
        SchemaVersion before = Versions.get(session, subject, from == null ? previous(session) : Versions.number(from));
        ParsedSchemas parser = new ParsedSchemas(session);
        ParsedSchema old = parser.parse(before).schema();
        ParsedSchema changed = parser.parse(after).schema();
        List<String> lines = LineDiff.of(lines(before), lines(after));
        if (common.json()) {
            streams.out()
                    .json(JsonObject.EMPTY
                            .with("subject", subject)
                            .with("from", (long) before.version)
                            .with("to", (long) after.version)
                            .with("lines", lines)
                            .with("backwardProblems", changed.whyNotReads(old))
                            .with("forwardProblems", old.whyNotReads(changed)));
        } else {
            Stream.concat(Stream.of("--- " + before, "+++ " + after), lines.stream())
                    .forEach(line -> Versions.print(streams.out(), line));
            streams.out().line("");
            printReads(after, before, changed.whyNotReads(old));
            printReads(before, after, old.whyNotReads(changed));
        }
    }

    private int previous(Session session) {
        List<SchemaVersion> all = session.get(session.admin().schemas().listSchemas(subject));
        if (all.size() < 2) {
            throw CliException.notFound(subject + " has only one version", "mini-kafka schemas show prints it");
        }
        return all.get(all.size() - 2).version;
    }

    private static List<String> lines(SchemaVersion version) {
        return Stream.concat(
                        version.schema.references.stream().map(reference -> "reference " + reference),
                        Versions.lines(version.schema).stream())
                .toList();
    }

    private void printReads(SchemaVersion reader, SchemaVersion writer, List<String> problems) {
        streams.out()
                .line("version " + reader.version + (problems.isEmpty() ? " reads" : " does not read")
                        + " all that version " + writer.version + " writes");
        problems.forEach(problem -> streams.say("  " + problem));
    }
}
