package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas list}. */
@Command(name = "list", description = "Lists the subjects with their latest versions, or all versions of one subject.")
public final class SchemasList extends SessionCommand {
    @Parameters(arity = "0..1", paramLabel = "SUBJECT", description = "Lists the versions of this subject.")
    private String subject;

    @Option(names = "--deleted", description = "Includes soft-deleted subjects and versions.")
    private boolean deleted;

    @Option(names = "--names", description = "Prints only the names of the subjects.")
    private boolean names;

    @Override
    protected void run(Session session) {
        List<SchemaOption> options = new ArrayList<>(subject == null ? List.of(SchemaOption.LATEST_ONLY) : List.of());
        if (deleted) {
            options.add(SchemaOption.DELETED);
        }
        SchemaAdmin registry = session.admin().schemas();
        SchemaOption[] chosen = options.toArray(SchemaOption[]::new);
        List<SchemaVersion> versions = subject == null
                ? session.get(registry.listSchemas(chosen))
                : Versions.await(session, subject, registry.listSchemas(Versions.checked(subject), chosen));
        if (names) {
            versions.stream()
                    .map(version -> version.subject)
                    .distinct()
                    .forEach(name -> Versions.print(streams.out(), name));
        } else if (common.json()) {
            versions.forEach(streams.out()::json);
        } else if (versions.isEmpty()) {
            streams.out().line(session.none("subjects", "mini-kafka schemas add SUBJECT FILE adds one"));
        } else {
            print(versions, session.get(registry.describeSubjects()));
        }
    }

    private void print(List<SchemaVersion> versions, Map<String, SubjectSettings> settings) {
        TextTable table = new TextTable("SUBJECT", ">VERSION", ">ID", "TYPE", "COMPATIBILITY", "MODE", "");
        for (SchemaVersion one : versions) {
            SubjectSettings used =
                    settings.getOrDefault(one.subject, SubjectSettings.NONE).or(settings.get(""));
            table.row(
                    one.subject,
                    one.version,
                    one.id,
                    one.schema.type,
                    used.compatibility.orElseThrow(),
                    used.mode.orElseThrow(),
                    one.deleted ? "deleted" : "");
        }
        table.printTo(streams.out());
    }
}
