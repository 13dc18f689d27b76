package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.SchemaValidity;
import io.minikafka.common.schema.SchemaVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas show}. */
@Command(name = "show", description = "Prints the text of a schema. With --json, also its id, guid and references.")
public final class SchemasShow extends ClientCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VERSION",
            defaultValue = "latest",
            description = "Default: ${DEFAULT-VALUE}.")
    private String version;

    @Option(names = "--id", paramLabel = "N", description = "Finds the schema by its id instead.")
    private Integer id;

    @Override
    public Integer call() {
        if ((subject == null) == (id == null)) {
            throw CliException.usage("name either a subject or --id", "mini-kafka schemas list shows both");
        }
        int number = Versions.number(version);
        try (Session session = new Session(common)) {
            SchemaVersion found = id == null
                    ? Versions.get(session, subject, number)
                    : session.get(session.admin().schemas().getSchemaById(id));
            SchemaValidity validity = Versions.validity(session, found);
            if (common.json()) {
                streams.out().jsonObject(out -> {
                    found.writeFields(out);
                    validity.writeFields(out);
                });
                return ExitCode.OK;
            }
            if (streams.terminals().err()) {
                streams.note(found + ", " + found.schema.type + (found.deleted ? ", deleted" : ""));
                found.schema.references.forEach(reference -> streams.note("reference " + reference));
            }
            Versions.describe(found, validity).ifPresent(streams::note);
            Versions.lines(found.schema).forEach(line -> Versions.print(streams.out(), line));
        }
        return ExitCode.OK;
    }
}
