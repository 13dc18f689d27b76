package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** {@code getSchema}: one schema, by its id, by its guid, or by subject and version. Options: DELETED, SERIALIZED, RESOLVED, WITH_REFERENCES, WITH_VIOLATIONS. An id or guid also finds a soft-deleted version. */
public final class GetSchema {
    private GetSchema() {}

    public static final class Request extends SchemaRequest<Result> {
        /** Counts only without id and guid. */
        public final int version;
        /** With a subject, it is found only if a version of that subject has it. */
        public final OptionalInt id;
        /** As {@link #id}. */
        public final Optional<String> guid;

        public Request(String subject, int version, OptionalInt id, Optional<String> guid, SchemaOption... options) {
            super(ApiMethod.GET_SCHEMA, subject, options);
            this.version = version;
            this.id = id;
            this.guid = guid;
        }

        public static Request ofVersion(String subject, int version, SchemaOption... options) {
            return new Request(subject, version, OptionalInt.empty(), Optional.empty(), options);
        }

        public static Request ofId(int id, SchemaOption... options) {
            return new Request("", SchemaVersion.LATEST, OptionalInt.of(id), Optional.empty(), options);
        }

        public static Request ofGuid(String guid, SchemaOption... options) {
            return new Request("", SchemaVersion.LATEST, OptionalInt.empty(), Optional.of(guid), options);
        }

        static Request read(JsonObject in) {
            String subject = in.has("id") || in.has("guid") ? subjectOrNone(in) : in.string("subject");
            return new Request(
                    subject,
                    version(in, SchemaVersion.LATEST),
                    id(in),
                    Optional.ofNullable(in.string("guid", null)),
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            out.writeNumberField("version", version);
            writeId(out, id);
            if (guid.isPresent()) {
                out.writeStringField("guid", guid.get());
            }
        }
    }

    public static final class Result implements ApiMessage {
        /** For an id or guid: one of its versions that the caller may see, a live one if there is any. */
        public final SchemaVersion found;
        /** With WITH_REFERENCES: each version that it needs, once, and after those that this version needs. */
        public final List<SchemaVersion> referenced;
        /** With WITH_REFERENCES: all that have the schema and that the caller may see, also in a soft-deleted version. */
        public final List<String> subjects;
        /**
         * With WITH_REFERENCES: the topics of those of {@link #subjects} and of the referenced subjects that belong to a topic because of
         * the record name of any of their versions. Empty from a registry that lets every user read such subjects.
         */
        public final Map<String, List<String>> topics;
        /** Without WITH_VIOLATIONS it is always {@link SchemaValidity#VALID}. */
        public final SchemaValidity validity;

        public Result(SchemaVersion found, List<SchemaVersion> referenced, List<String> subjects) {
            this(found, referenced, subjects, Map.of());
        }

        public Result(
                SchemaVersion found,
                List<SchemaVersion> referenced,
                List<String> subjects,
                Map<String, List<String>> topics) {
            this(found, referenced, subjects, topics, SchemaValidity.VALID);
        }

        public Result(
                SchemaVersion found,
                List<SchemaVersion> referenced,
                List<String> subjects,
                Map<String, List<String>> topics,
                SchemaValidity validity) {
            this.found = found;
            this.referenced = List.copyOf(referenced);
            this.subjects = List.copyOf(subjects);
            this.topics = Map.copyOf(topics);
            this.validity = validity;
        }

        static Result read(JsonObject in) {
            Map<String, List<String>> topics = new HashMap<>();
            JsonObject bySubject = in.has("topics") ? in.object("topics") : JsonObject.EMPTY;
            bySubject.names().forEach(subject -> topics.put(subject, bySubject.strings(subject)));
            return new Result(
                    SchemaVersion.read(in),
                    in.listOrEmpty("referenced", SchemaVersion::read),
                    in.stringsOrEmpty("subjects"),
                    topics,
                    SchemaValidity.read(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            found.writeFields(out);
            Lists.write(out, "referenced", referenced);
            Lists.writeStrings(out, "subjects", subjects);
            validity.writeFields(out);
            if (!topics.isEmpty()) {
                out.writeObjectFieldStart("topics");
                for (Map.Entry<String, List<String>> subject : topics.entrySet()) {
                    Lists.writeStrings(out, subject.getKey(), subject.getValue());
                }
                out.writeEndObject();
            }
        }
    }
}
