package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;

/** What the requests have in common that the leader of {@code __schemas} serves. Any broker forwards them to it. */
public abstract class SchemaRequest<R extends ApiMessage> implements ApiRequest<R> {
    /** Empty if the request names none. */
    public final String subject;

    private final Set<SchemaOption> options = EnumSet.noneOf(SchemaOption.class);

    SchemaRequest(String subject, SchemaOption... options) {
        this.subject = Objects.requireNonNull(subject, "subject");
        Collections.addAll(this.options, options);
    }

    public final boolean has(SchemaOption option) {
        return options.contains(option);
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        if (!subject.isEmpty()) {
            out.writeStringField("subject", subject);
        }
        for (SchemaOption option : options) {
            // In alterSubjects, the field normalize is the setting.
            if (option != SchemaOption.NORMALIZE || method() != ApiMethod.ALTER_SUBJECTS) {
                out.writeBooleanField(option.wireName(), true);
            }
        }
    }

    static SchemaOption[] options(JsonObject in) {
        return Arrays.stream(SchemaOption.values())
                .filter(option -> in.bool(option.wireName(), false))
                .toArray(SchemaOption[]::new);
    }

    /** Refuses an empty name, which must not come to mean all subjects. */
    static String subjectOrNone(JsonObject in) {
        if (in.has("subject") && in.string("subject").isEmpty()) {
            throw in.wrong("subject", "the name of a subject");
        }
        return in.string("subject", "");
    }

    static String subjectUnlessById(JsonObject in) {
        return in.has("id") || in.has("guid") ? subjectOrNone(in) : in.string("subject");
    }

    static String listedSubject(JsonObject in) {
        return in.has("version") ? in.string("subject") : subjectOrNone(in);
    }

    static String importedSubject(JsonObject in) {
        return in.has("versions") ? in.string("subject") : subjectOrNone(in);
    }

    static String deletedSubject(JsonObject in) {
        if (in.has("validate") && in.has("subject")) {
            throw in.wrong("validate", "none, unless subject is absent");
        }
        return in.has("validate") ? "" : in.string("subject");
    }

    static int versionOrAll(JsonObject in) {
        return in.has("version") ? versionOrLatest(in) : SchemaVersion.ALL;
    }

    static int versionOrLatest(JsonObject in) {
        int version = in.int32("version", SchemaVersion.LATEST, Integer.MAX_VALUE, SchemaVersion.LATEST);
        if (version == SchemaVersion.ALL) {
            throw in.wrong("version", "a number from 1, or -1 for the latest");
        }
        return version;
    }

    /** Both 0 and -1 leave the number to the registry. */
    static OptionalInt newVersion(JsonObject in) {
        int version = in.int32("version", -1, Integer.MAX_VALUE, 0);
        return version > 0 ? OptionalInt.of(version) : OptionalInt.empty();
    }
}
