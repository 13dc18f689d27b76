package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** {@code deleteSchemas}: deletes one version, or all of a subject. Option: PERMANENT. */
public final class DeleteSchemas {
    private DeleteSchemas() {}

    public static final class Request extends SchemaRequest<Result> {
        /** May be {@link SchemaVersion#LATEST} or {@link SchemaVersion#ALL}. */
        public final int version;
        /** If the subject has a version with a higher number, nothing is deleted. */
        public final OptionalInt lastVersion;

        public Request(String subject, int version, SchemaOption... options) {
            this(subject, version, OptionalInt.empty(), options);
        }

        public Request(String subject, int version, OptionalInt lastVersion, SchemaOption... options) {
            super(ApiMethod.DELETE_SCHEMAS, subject, options);
            this.version = version;
            this.lastVersion = lastVersion;
        }

        static Request read(JsonObject in) {
            int last = in.int32("lastVersion", 1, Integer.MAX_VALUE, 0);
            return new Request(
                    in.string("subject"),
                    version(in, SchemaVersion.ALL),
                    last > 0 ? OptionalInt.of(last) : OptionalInt.empty(),
                    options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            writeVersion(out, version);
            if (lastVersion.isPresent()) {
                out.writeNumberField("lastVersion", lastVersion.getAsInt());
            }
        }
    }

    public static final class Result implements ApiMessage {
        public final List<Integer> versions;

        public Result(List<Integer> versions) {
            this.versions = List.copyOf(versions);
        }

        static Result read(JsonObject in) {
            return new Result(in.int32s("versions"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeInts(out, "versions", versions);
        }
    }
}
