package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Changes the registry. */
final class ImportWriter implements ImportTarget {
    private final Session session;
    private final SchemaAdmin registry;
    private final List<SchemaOption> options;
    private final Map<String, Optional<SchemaMode>> modesBefore = new HashMap<>();

    /** @param options for each registration */
    ImportWriter(Session session, List<SchemaOption> options) {
        this.session = session;
        this.registry = session.admin().schemas();
        this.options = options;
    }

    @Override
    public void alter(String subject, SubjectSettings settings) {
        set(subject, settings);
    }

    /** Returns the settings before. */
    private SubjectSettings set(String subject, SubjectSettings settings) {
        return session.get(registry.alterSubject(subject, settings, SchemaOption.FORCE, SchemaOption.IMPORT));
    }

    @Override
    public Added add(SchemaVersion one) {
        setImportMode(one.subject);
        List<SchemaOption> all = new ArrayList<>(options);
        if (!one.declaredIndexes) {
            all.add(SchemaOption.OLD_INDEXES);
        }
        SchemaVersion stored = session.call(new RegisterSchema.Request(
                        one.subject,
                        one.schema,
                        OptionalInt.of(one.id),
                        OptionalInt.of(one.version),
                        all.toArray(SchemaOption[]::new)))
                .version;
        if (stored.id != one.id || stored.version != one.version) {
            throw ImportRun.refusal(
                    ErrorCode.SCHEMA_OPERATION_NOT_PERMITTED, "the registry has this schema as " + stored);
        }
        return new Added(stored.guid, Versions.validity(session, stored));
    }

    @Override
    public void softDelete(SchemaVersion one) {
        setImportMode(one.subject);
        session.get(registry.deleteSchemas(one.subject, one.version));
    }

    /** A subject that is in this mode already was left so by an import that was killed. */
    private void setImportMode(String subject) {
        modesBefore.computeIfAbsent(
                subject,
                first -> set(subject, SubjectSettings.of(SchemaMode.IMPORT))
                        .mode
                        .filter(mode -> mode != SchemaMode.IMPORT));
    }

    @Override
    public void restoreModes() {
        modesBefore.forEach((subject, mode) -> session.get(
                mode.isPresent()
                        ? registry.alterSubject(subject, SubjectSettings.of(mode.get()))
                        : registry.alterSubject(subject, SubjectSettings.NONE, SchemaOption.RESET_MODE)));
    }

    @Override
    public List<String> unchecked() {
        return List.of();
    }
}
