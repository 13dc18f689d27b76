package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.ChangeSchemas;
import io.minikafka.common.api.ChangeSchemas.Outcome;
import io.minikafka.common.api.ChangeSchemas.Step;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Changes the registry, with one write for many steps. */
final class ImportWriter implements ImportTarget {
    /** The JSON of a batch has to fit into a request, and into a line of the audit log. A larger step is sent alone. */
    private static final int MAX_CHARS = 500_000;

    private final Session session;
    private final ImportPlan plan;
    private final List<SchemaOption> options;
    private boolean takesBatches = true; // until the broker denies this user a batch

    /** @param options for each registration */
    ImportWriter(Session session, ImportPlan plan, List<SchemaOption> options) {
        this.session = session;
        this.plan = plan;
        this.options = options;
    }

    @Override
    public int alter(List<Map.Entry<String, SubjectSettings>> settings) {
        return send(settings.stream().map(own -> Step.of(alteration(own.getKey(), own.getValue()))))
                .size();
    }

    private static AlterSubjects.Request alteration(String subject, SubjectSettings settings) {
        return new AlterSubjects.Request(subject, settings, SchemaOption.FORCE, SchemaOption.IMPORT);
    }

    @Override
    public List<Outcome> take(List<ImportPlan.Step> steps) {
        if (!needsMode(steps.get(0))) {
            return send(steps.stream().takeWhile(step -> !needsMode(step)).map(this::request));
        }
        String subject = steps.get(0).version().subject;
        SubjectSettings before = session.call(alteration(subject, SubjectSettings.of(SchemaMode.IMPORT))).before;
        try {
            return send(Stream.of(request(steps.get(0))));
        } finally {
            restoreMode(subject, before.mode.filter(mode -> mode != SchemaMode.IMPORT)); // left by a killed import
        }
    }

    private void restoreMode(String subject, Optional<SchemaMode> mode) {
        SubjectSettings own = mode.map(SubjectSettings::of).orElse(SubjectSettings.NONE);
        try {
            session.get(session.admin().schemas().alterSubject(subject, own, SchemaOption.RESET_MODE));
        } catch (CliException e) { // without its cause, which could pass for a refusal of the step
            throw new CliException(e.exitCode(), "its subject may be left in the mode IMPORT: " + e.getMessage(), "");
        }
    }

    /** Only the mode IMPORT lifts READONLY for a deletion, takes a name with a context literally, and refuses the id 0. */
    private boolean needsMode(ImportPlan.Step step) {
        SchemaVersion one = step.version();
        return step.isDelete() ? plan.isReadOnly(one.subject) : one.subject.startsWith(":.") || one.id == 0;
    }

    private Step request(ImportPlan.Step step) {
        SchemaVersion one = step.version();
        if (step.isDelete()) {
            return Step.of(new DeleteSchemas.Request(one.subject, one.version));
        }
        List<SchemaOption> all = new ArrayList<>(options);
        all.add(SchemaOption.IMPORT);
        if (!one.declaredIndexes) {
            all.add(SchemaOption.OLD_INDEXES);
        }
        SchemaOption[] flags = all.toArray(SchemaOption[]::new);
        return Step.of(new RegisterSchema.Request(
                one.subject, one.schema, OptionalInt.of(one.id), OptionalInt.of(one.version), flags));
    }

    private List<Outcome> send(Stream<Step> all) {
        List<Step> steps = all.toList();
        int count = 0;
        for (long chars = 0; takesBatches && count < steps.size(); count++) {
            Step next = steps.get(count);
            chars += Json.text(next).length();
            if (chars > MAX_CHARS
                    || next.alter.flatMap(alter -> alter.settings.policy).isPresent()) {
                break; // the broker takes a policy only alone
            }
        }
        if (count > 1) {
            try {
                return session.call(new ChangeSchemas.Request(steps.subList(0, count))).steps;
            } catch (CliException e) {
                if (!e.hasCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)) {
                    throw e;
                }
                takesBatches = false;
            }
        }
        Step step = steps.get(0);
        step.alter.ifPresent(session::call);
        step.delete.ifPresent(session::call);
        Optional<SchemaVersion> stored = step.register.map(request -> session.call(request).version);
        return List.of(stored.map(one -> new Outcome(one.guid, Versions.validity(session, one)))
                .orElse(Outcome.DONE));
    }

    @Override
    public List<String> unchecked() {
        return List.of();
    }
}
