package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * {@code verifyMirror}: compares a copy with its source. The first request gets the plan, and each further one compares a bounded
 * part of one partition. Its specification has the fields of both results.
 */
public final class VerifyMirror {
    private VerifyMirror() {}

    /** The offsets of a partition that are still to be compared. */
    public static final class Range {
        public final TopicPartition partition;
        public final long offset;
        /** The offset after the last one. */
        public final long endOffset;

        public Range(TopicPartition partition, long offset, long endOffset) {
            this.partition = partition;
            this.offset = offset;
            this.endOffset = endOffset;
        }
    }

    public static final class Request implements ApiRequest<Result> {
        public final String name;
        /** The topics of a plan; empty for all. */
        public final List<String> topics;
        /** Empty in the request for a plan. */
        public final Optional<Range> range;

        private Request(String name, List<String> topics, Optional<Range> range) {
            this.name = name;
            this.topics = List.copyOf(topics);
            this.range = range;
        }

        public static Request plan(String name, List<String> topics) {
            return new Request(name, topics, Optional.empty());
        }

        public static Request step(String name, Range range) {
            return new Request(name, List.of(), Optional.of(range));
        }

        static Request read(JsonObject in) {
            if (!in.has("topic") && !in.has("partition") && !in.has("offset") && !in.has("endOffset")) {
                return plan(in.string("name"), in.stringsOrEmpty("topics"));
            }
            if (in.has("topics")) {
                throw in.wrong("topics", "none in a request for a part of a partition");
            }
            return step(
                    in.string("name"),
                    new Range(
                            new TopicPartition(in.string("topic"), in.int32("partition", 0, Integer.MAX_VALUE)),
                            in.int64("offset", 0, Long.MAX_VALUE),
                            in.int64("endOffset", 0, Long.MAX_VALUE)));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.VERIFY_MIRROR;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            if (range.isPresent()) {
                out.writeStringField("topic", range.get().partition.topic());
                out.writeNumberField("partition", range.get().partition.partition());
                out.writeNumberField("offset", range.get().offset);
                out.writeNumberField("endOffset", range.get().endOffset);
            } else {
                out.writeFieldName("topics");
                out.writeArray(topics.toArray(new String[0]), 0, topics.size());
            }
        }
    }

    public static final class Result implements ApiMessage {
        public final JsonObject fields;

        public Result(JsonObject fields) {
            this.fields = fields;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            fields.writeFields(out);
        }
    }
}
