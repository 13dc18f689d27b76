package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Choice;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.formats.CompatibilityPolicy;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SubjectSettings;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas set}. */
@Command(
        name = "set",
        description =
                "Changes the compatibility level, the policy or the mode of a subject, or the global defaults, and prints"
                        + " the resulting settings.",
        footer = "Example: mini-kafka schemas set orders-value --compatibility full")
public final class SchemasSet extends ClientCommand {
    private static final String DEFAULT = "default";

    @Parameters(
            arity = "0..1",
            paramLabel = "SUBJECT",
            description = "The subject. Default: the global settings, which apply to subjects without their own.")
    private String subject;

    @Option(
            names = "--compatibility",
            paramLabel = "LEVEL",
            description =
                    "backward (a new version reads what the latest wrote), forward (the reverse), full (both), each also with _transitive (against all versions), or none. default removes the setting.")
    private String compatibility;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description =
                    "strict, or lenient (a JSON Schema may gain and lose properties). default removes the setting.")
    private String policy;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "readwrite, readonly or import. default removes the setting.")
    private String mode;

    @Option(names = "--force", description = "Sets the mode import even if versions exist.")
    private boolean force;

    @Override
    public Integer call() {
        String name = subject == null ? "" : Versions.checked(subject);
        SubjectSettings wanted = new SubjectSettings(
                chosen("--compatibility", compatibility, Compatibility.class),
                chosen("--mode", mode, SchemaMode.class),
                Optional.empty(),
                chosen("--policy", policy, CompatibilityPolicy.class));
        SchemaOption[] options = Stream.of(
                        force ? SchemaOption.FORCE : null,
                        DEFAULT.equalsIgnoreCase(compatibility) ? SchemaOption.RESET_COMPATIBILITY : null,
                        DEFAULT.equalsIgnoreCase(mode) ? SchemaOption.RESET_MODE : null,
                        DEFAULT.equalsIgnoreCase(policy) ? SchemaOption.RESET_POLICY : null)
                .filter(Objects::nonNull)
                .toArray(SchemaOption[]::new);
        try (Session session = new Session(common)) {
            DescribeSubjects.Request describe = new DescribeSubjects.Request(name);
            session.call(describe); // refuses a user who could not see the result, before anything is changed
            if (compatibility != null || mode != null || policy != null) {
                session.get(session.admin().schemas().alterSubject(name, wanted, options));
            }
            DescribeSubjects.Result described = session.call(describe);
            SubjectSettings now =
                    described.subjects.getOrDefault(name, SubjectSettings.NONE).or(described.global);
            printResult(Export.line(name, now), Export.describe(name, now));
        }
        return ExitCode.OK;
    }

    private static <E extends Enum<E>> Optional<E> chosen(String option, String typed, Class<E> type) {
        return Optional.ofNullable(typed)
                .filter(word -> !word.equalsIgnoreCase(DEFAULT))
                .map(word -> Choice.of(option, word, type, ", " + DEFAULT));
    }
}
