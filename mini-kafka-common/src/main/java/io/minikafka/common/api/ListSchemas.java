package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** {@code listSchemas}: the versions that meet all conditions of the request, by subject and number. It fails if the subject, version or id that it names is unknown. Options: DELETED, DELETED_ONLY, LATEST_ONLY, WITH_SCHEMAS, SERIALIZED, RESOLVED. */
public final class ListSchemas {
    private ListSchemas() {}

    public static final class Request extends SchemaRequest<Result> {
        public final String subjectPrefix;
        /** Only versions that have this schema. */
        public final OptionalInt id;
        /** Unless {@link SchemaVersion#ALL}: lists the versions of any subject that refer to this version of the subject. */
        public final int referenced;
        /** How many versions are skipped. */
        public final int offset;

        public final int limit;

        public Request(
                String subject,
                String subjectPrefix,
                OptionalInt id,
                int referenced,
                int offset,
                int limit,
                SchemaOption... options) {
            super(ApiMethod.LIST_SCHEMAS, subject, options);
            this.subjectPrefix = subjectPrefix;
            this.id = id;
            this.referenced = referenced;
            this.offset = offset;
            this.limit = limit;
        }

        /** @param subject empty for all */
        public Request(String subject, SchemaOption... options) {
            this(subject, "", OptionalInt.empty(), SchemaVersion.ALL, 0, Integer.MAX_VALUE, options);
        }

        static Request read(JsonObject in) {
            int referenced = version(in, SchemaVersion.ALL);
            return new Request(
                    referenced == SchemaVersion.ALL ? subjectOrNone(in) : in.string("subject"),
                    in.string("subjectPrefix", ""),
                    id(in),
                    referenced,
                    in.int32("offset", 0, Integer.MAX_VALUE, 0),
                    in.int32("limit", 0, Integer.MAX_VALUE, Integer.MAX_VALUE),
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            out.writeStringField("subjectPrefix", subjectPrefix);
            writeId(out, id);
            writeVersion(out, referenced);
            out.writeNumberField("offset", offset);
            out.writeNumberField("limit", limit);
        }
    }

    public static final class Result implements ApiMessage {
        public final List<SchemaVersion> versions;

        public Result(List<SchemaVersion> versions) {
            this.versions = List.copyOf(versions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("versions", SchemaVersion::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "versions", versions);
        }
    }
}
