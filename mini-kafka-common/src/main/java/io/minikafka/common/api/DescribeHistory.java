package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code describeHistory}: throughput and lag of the last minutes. */
public final class DescribeHistory {
    private DescribeHistory() {}

    /** Asks for all points that the broker has. */
    public static final class Request implements ApiRequest<Result> {
        static Request read(JsonObject in) {
            return new Request();
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_HISTORY;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) {}
    }

    /** One point in time. The counts cover the time since the previous point. */
    public static final class Point implements ApiMessage {
        public final long timeMs;
        /** Records that were written to topics, except internal topics. */
        public final long records;
        /** Bytes that were appended to all logs. Deletions are not subtracted. */
        public final long bytes;
        /** The number of records by which the committed offsets of all groups have increased. */
        public final long consumed;
        /** The lag of each group at this time, in records. */
        public final Map<String, Long> lags;
        /** The share groups that this broker coordinated at this time. */
        public final List<Queue> queues;

        public Point(long timeMs, long records, long bytes, long consumed, Map<String, Long> lags) {
            this(timeMs, records, bytes, consumed, lags, List.of());
        }

        public Point(long timeMs, long records, long bytes, long consumed, Map<String, Long> lags, List<Queue> queues) {
            this.queues = List.copyOf(queues);
            this.timeMs = timeMs;
            this.records = records;
            this.bytes = bytes;
            this.consumed = consumed;
            this.lags = Collections.unmodifiableMap(new LinkedHashMap<>(lags));
        }

        static Point read(JsonObject in) {
            Map<String, Long> lags = new LinkedHashMap<>();
            for (GroupLag group : in.list("groups", GroupLag::new)) {
                lags.put(group.groupId, group.lag);
            }
            return new Point(
                    in.int64("timeMs"),
                    in.int64("records"),
                    in.int64("bytes"),
                    in.int64("consumed"),
                    lags,
                    in.listOrEmpty("queues", Queue::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("timeMs", timeMs);
            out.writeNumberField("records", records);
            out.writeNumberField("bytes", bytes);
            out.writeNumberField("consumed", consumed);
            out.writeArrayFieldStart("groups");
            for (Map.Entry<String, Long> group : lags.entrySet()) {
                out.writeStartObject();
                out.writeStringField("groupId", group.getKey());
                out.writeNumberField("lag", group.getValue());
                out.writeEndObject();
            }
            out.writeEndArray();
            Lists.write(out, "queues", queues);
        }
    }

    /** A share group at one point in time, in all its partitions. The counts cover the time since the previous point. */
    public static final class Queue implements ApiMessage {
        public final String groupId;
        /** The number of unfinished records at this time. */
        public final long lag;
        /** Records that were written to its partitions. */
        public final long added;
        /** Records that have left the queue: accepted, dead, expired or purged ones. */
        public final long finished;

        public Queue(String groupId, long lag, long added, long finished) {
            this.groupId = groupId;
            this.lag = lag;
            this.added = added;
            this.finished = finished;
        }

        static Queue read(JsonObject in) {
            return new Queue(in.string("groupId"), in.int64("lag"), in.int64("added"), in.int64("finished"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeNumberField("lag", lag);
            out.writeNumberField("added", added);
            out.writeNumberField("finished", finished);
        }
    }

    private static final class GroupLag {
        private final String groupId;
        private final long lag;

        private GroupLag(JsonObject in) {
            groupId = in.string("groupId");
            lag = in.int64("lag");
        }
    }

    /** The points, oldest first. */
    public static final class Result implements ApiMessage {
        public final List<Point> points;

        public Result(List<Point> points) {
            this.points = List.copyOf(points);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("points", Point::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "points", points);
        }
    }
}
