package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SubjectSettings;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** {@code describeSubjects}: the global settings, and those of one subject or of all. A subject need not have versions. */
public final class DescribeSubjects {
    private DescribeSubjects() {}

    public static final class Request extends SchemaRequest<Result> {

        public Request(String subject, SchemaOption... options) {
            super(ApiMethod.DESCRIBE_SUBJECTS, subject, options);
        }

        static Request read(JsonObject in) {
            return new Request(subjectOrNone(in), options(in));
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }
    }

    public static final class Result implements ApiMessage {
        /** The level and the mode are set, to the defaults if nobody has changed them. */
        public final SubjectSettings global;
        /** Only those that have settings of their own. */
        public final Map<String, SubjectSettings> subjects;
        /** The id after which the ids last jumped, because records were lost; 0 if they never did. */
        public final int idJumpedAt;
        /** When that was, in milliseconds since the epoch; 0 if it is not known. */
        public final long idJumpedMs;

        public Result(SubjectSettings global, Map<String, SubjectSettings> subjects, int idJumpedAt, long idJumpedMs) {
            this.global = global;
            this.subjects = subjects;
            this.idJumpedAt = idJumpedAt;
            this.idJumpedMs = idJumpedMs;
        }

        static Result read(JsonObject in) {
            Map<String, SubjectSettings> subjects = new TreeMap<>();
            in.list("subjects", subject -> subjects.put(subject.string("subject"), SubjectSettings.read(subject)));
            return new Result(
                    SubjectSettings.read(in),
                    subjects,
                    in.int32("idJumpedAt"),
                    in.int64("idJumpedMs", 0, Long.MAX_VALUE, 0));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            global.writeFields(out);
            out.writeNumberField("idJumpedAt", idJumpedAt);
            if (idJumpedMs > 0) {
                out.writeNumberField("idJumpedMs", idJumpedMs);
            }
            out.writeArrayFieldStart("subjects");
            for (Map.Entry<String, SubjectSettings> subject : subjects.entrySet()) {
                out.writeStartObject();
                out.writeStringField("subject", subject.getKey());
                subject.getValue().writeFields(out);
                out.writeEndObject();
            }
            out.writeEndArray();
        }
    }
}
