package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas delete}. */
@Command(
        name = "delete",
        description =
                "Soft-deletes a version, or all versions of a subject. They are hidden then, but their records can still be decoded.")
public final class SchemasDelete extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION", description = "A number, or latest. Default: all.")
    private String version;

    @Option(
            names = "--permanent",
            description = "Deletes permanently, including soft-deleted versions. Records with a schema that no other "
                    + "subject has can no longer be decoded.")
    private boolean permanent;

    @Override
    public Integer call() {
        try (Session session = new Session(common, AclOperation.DELETE)) {
            SchemaAdmin registry = session.admin().schemas();
            SchemaVersion last = lastVersion(session);
            List<SchemaVersion> found = version != null
                    ? List.of(last)
                    : Versions.await(
                            session,
                            subject,
                            permanent
                                    ? registry.listSchemas(Versions.checked(subject), SchemaOption.DELETED)
                                    : registry.listSchemas(Versions.checked(subject)));
            String what = (found.size() == 1 ? "version " : "versions ")
                    + found.stream().map(one -> Integer.toString(one.version)).collect(Collectors.joining(", "))
                    + " of " + subject;
            int number = version == null ? SchemaVersion.ALL : last.version;
            if (consent.isDryRun()) {
                validate(session, number);
            } else {
                consent.ask(
                        streams,
                        "Delete " + what + (permanent ? " for good, although records may need the schema?" : "?"));
                if (!permanent || found.stream().anyMatch(one -> !one.deleted)) {
                    session.get(registry.deleteSchemas(subject, number, last));
                }
                if (permanent) {
                    session.get(registry.deleteSchemas(subject, number, last, SchemaOption.PERMANENT));
                }
            }
            String done = permanent ? "deleted for good" : "soft-deleted";
            printResult(
                    JsonObject.EMPTY
                            .with("subject", subject)
                            .with(
                                    "versions",
                                    found.stream()
                                            .map(one -> (long) one.version)
                                            .toList())
                            .with("permanent", permanent)
                            .with("dryRun", consent.isDryRun()),
                    what + (consent.isDryRun() ? " would be " + done + "; nothing was changed" : " " + done));
        }
        return ExitCode.OK;
    }

    private void validate(Session session, int number) {
        DeleteSchemas.Request request = permanent
                ? DeleteSchemas.Request.validating(subject, number, SchemaOption.PERMANENT)
                : DeleteSchemas.Request.validating(subject, number);
        session.retrying(() -> session.call(request));
    }

    /** The last of the versions to delete. With it, the registry deletes nothing if somebody adds or replaces one while the user is asked. */
    private SchemaVersion lastVersion(Session session) {
        if (version != null) {
            return Versions.get(session, subject, Versions.number(version));
        }
        List<SchemaVersion> all = Versions.await(
                session,
                subject,
                session.admin().schemas().listSchemas(Versions.checked(subject), SchemaOption.DELETED));
        return all.get(all.size() - 1);
    }
}
