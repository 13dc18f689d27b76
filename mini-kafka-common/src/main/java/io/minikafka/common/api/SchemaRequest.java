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

    private final ApiMethod method;
    private final Set<SchemaOption> options = EnumSet.noneOf(SchemaOption.class);

    SchemaRequest(ApiMethod method, String subject, SchemaOption... options) {
        this.method = method;
        this.subject = Objects.requireNonNull(subject, "subject");
        Collections.addAll(this.options, options);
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

    /** A number, or {@link SchemaVersion#LATEST}. */
    static int version(JsonObject in, int absent) {
        int version = in.int32("version", SchemaVersion.LATEST, Integer.MAX_VALUE, absent);
        if (version == SchemaVersion.ALL && in.has("version")) {
            throw in.wrong("version", "a number from 1, or -1 for the latest");
        }
        return version;
    }

    static void writeVersion(JsonGenerator out, int version) throws IOException {
        if (version != SchemaVersion.ALL) {
            out.writeNumberField("version", version);
        }
    }

    static OptionalInt id(JsonObject in) {
        return in.has("id") ? OptionalInt.of(in.int32("id")) : OptionalInt.empty();
    }

    static void writeId(JsonGenerator out, OptionalInt id) throws IOException {
        if (id.isPresent()) {
            out.writeNumberField("id", id.getAsInt());
        }
    }

    String subjectField() {
        return "subject";
    }

    public final boolean has(SchemaOption option) {
        return options.contains(option);
    }

    @Override
    public final ApiMethod method() {
        return method;
    }

    /** Writes the subject and the options. A subclass adds its own fields. */
    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        if (!subject.isEmpty()) {
            out.writeStringField(subjectField(), subject);
        }
        for (SchemaOption option : options) {
            out.writeBooleanField(option.wireName(), true);
        }
    }
}
