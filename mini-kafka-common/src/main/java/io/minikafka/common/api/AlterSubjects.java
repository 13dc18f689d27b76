package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SubjectSettings;
import java.io.IOException;
import java.util.Arrays;

/** {@code alterSubjects}: changes the settings of a subject, or without one the global settings. Options: FORCE, IMPORT, RESET_COMPATIBILITY, RESET_MODE, RESET_NORMALIZE. The result is what was set before. */
public final class AlterSubjects {
    private AlterSubjects() {}

    public static Result result(SubjectSettings before) {
        return new Result(before);
    }

    public static final class Request extends SchemaRequest<Result> {
        /** What is empty here stays as it is. */
        public final SubjectSettings settings;

        public Request(String subject, SubjectSettings settings, SchemaOption... options) {
            super(ApiMethod.ALTER_SUBJECTS, subject, withoutNormalize(options));
            this.settings = settings;
        }

        /** In this method, the field {@code normalize} is the setting. */
        private static SchemaOption[] withoutNormalize(SchemaOption... options) {
            return Arrays.stream(options)
                    .filter(option -> option != SchemaOption.NORMALIZE)
                    .toArray(SchemaOption[]::new);
        }

        static Request read(JsonObject in) {
            return new Request(subjectOrNone(in), SubjectSettings.read(in), options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return result(SubjectSettings.read(result));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            super.writeFields(out);
            settings.writeFields(out);
        }
    }

    public static final class Result implements ApiMessage {
        public final SubjectSettings before;

        private Result(SubjectSettings before) {
            this.before = before;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            before.writeFields(out);
        }
    }
}
