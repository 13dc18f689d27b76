package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.io.IOException;
import java.util.List;

/** {@code checkSchemaImport}: fails as one step of an import would, and changes nothing. Option: FORCE. */
public final class CheckSchemaImport {
    private CheckSchemaImport() {}

    public static final class Request extends SchemaRequest<Result> {
        /** What the step sets. */
        public final SubjectSettings settings;
        /** None, or the version that the step adds, after all that it refers to. These need not be stored yet. */
        public final List<SchemaVersion> versions;
        /** How many versions and settings of subjects the import has added, with this step. */
        public final int addedEntries;
        /** The sum of {@link Result#bytes} for the other ids of the import. */
        public final long addedBytes;

        /** @param subject empty for the global settings */
        public Request(
                String subject,
                SubjectSettings settings,
                List<SchemaVersion> versions,
                int addedEntries,
                long addedBytes,
                SchemaOption... options) {
            super(ApiMethod.CHECK_SCHEMA_IMPORT, subject, options);
            this.settings = settings;
            this.versions = List.copyOf(versions);
            this.addedEntries = addedEntries;
            this.addedBytes = addedBytes;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.has("versions") ? in.string("subject") : subjectOrNone(in),
                    in.has("settings") ? SubjectSettings.read(in.object("settings")) : SubjectSettings.NONE,
                    in.listOrEmpty("versions", SchemaVersion::read),
                    in.int32("addedEntries", 0, Integer.MAX_VALUE, 0),
                    in.int64("addedBytes", 0, Long.MAX_VALUE / 2, 0),
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(result.string("guid"), result.int64("bytes"), SchemaValidity.read(result));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            out.writeFieldName("settings");
            settings.writeTo(out);
            if (!versions.isEmpty()) {
                Lists.write(out, "versions", versions);
            }
            out.writeNumberField("addedEntries", addedEntries);
            out.writeNumberField("addedBytes", addedBytes);
        }
    }

    public static final class Result implements ApiMessage {
        /** For a step without a version. */
        public static final Result NONE = new Result("", 0, SchemaValidity.VALID);

        /** The one that the schema would have here. */
        public final String guid;
        /** What the schema would add to the size of the registry; 0 if its id is stored. */
        public final long bytes;

        public final SchemaValidity validity;

        public Result(String guid, long bytes, SchemaValidity validity) {
            this.guid = guid;
            this.bytes = bytes;
            this.validity = validity;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("guid", guid);
            out.writeNumberField("bytes", bytes);
            validity.writeFields(out);
        }
    }
}
