package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code listOffsets}: finds the offset for a timestamp. */
public final class ListOffsets {
    public static final long EARLIEST = -2;
    public static final long LATEST = -1;

    private ListOffsets() {}

    /** A partition and a timestamp, or {@link #EARLIEST} or {@link #LATEST}. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        /** The id of the topic. If it is empty, the topic name decides. */
        public final Optional<String> topicId;
        /** Milliseconds since the epoch. */
        public final long timestamp;

        public Partition(TopicPartition partition, Optional<String> topicId, long timestamp) {
            this.partition = partition;
            this.topicId = topicId;
            this.timestamp = timestamp;
        }

        static Partition read(JsonObject in) {
            return new Partition(Lists.readPartition(in), Lists.readTopicId(in), readTimestamp(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.writeTopicId(out, topicId);
            if (timestamp == EARLIEST || timestamp == LATEST) {
                out.writeStringField("timestamp", timestamp == EARLIEST ? "earliest" : "latest");
            } else {
                out.writeNumberField("timestamp", timestamp);
            }
        }

        private static long readTimestamp(JsonObject in) {
            if (!in.isString("timestamp")) {
                return in.int64("timestamp", 0, Long.MAX_VALUE);
            }
            switch (in.string("timestamp")) {
                case "earliest":
                    return EARLIEST;
                case "latest":
                    return LATEST;
                default:
                    throw in.wrong("timestamp", "milliseconds since the epoch, \"earliest\" or \"latest\"");
            }
        }
    }

    /** With {@link IsolationLevel#READ_COMMITTED}, {@link #LATEST} is the last stable offset. */
    public static final class Request implements ApiRequest<Result> {
        public final IsolationLevel isolationLevel;
        public final List<Partition> partitions;

        public Request(IsolationLevel isolationLevel, List<Partition> partitions) {
            this.isolationLevel = isolationLevel;
            this.partitions = Lists.checkPartitions(List.copyOf(partitions), element -> element.partition);
        }

        static Request read(JsonObject in) {
            return new Request(Lists.readIsolationLevel(in), in.list("partitions", Partition::read));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.LIST_OFFSETS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeIsolationLevel(out, isolationLevel);
            Lists.write(out, "partitions", partitions);
        }
    }

    /** The first record at or after the timestamp. The offset is -1 if there is none. */
    public static final class Found implements ApiMessage {
        public final TopicPartition partition;
        /** The id of the topic that the offset belongs to; empty if the request failed. */
        public final Optional<String> topicId;

        public final long offset;
        public final long timestamp;
        /** The leader epoch of the record before the offset; -1 if there is none, or if the broker does not tell it. */
        public final int lastEpoch;

        public final Optional<RpcError> error;

        public Found(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                long timestamp,
                Optional<RpcError> error) {
            this(partition, topicId, offset, timestamp, -1, error);
        }

        public Found(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                long timestamp,
                int lastEpoch,
                Optional<RpcError> error) {
            this.lastEpoch = lastEpoch;
            this.partition = partition;
            this.topicId = topicId;
            this.offset = offset;
            this.timestamp = timestamp;
            this.error = error;
        }

        static Found read(JsonObject in) {
            return new Found(
                    Lists.readPartition(in),
                    Lists.readTopicId(in),
                    in.int64("offset", -1, Long.MAX_VALUE, -1),
                    in.int64("timestamp", -1, Long.MAX_VALUE, -1),
                    in.int32("lastEpoch", -1, Integer.MAX_VALUE, -1),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.writeTopicId(out, topicId);
            out.writeNumberField("offset", offset);
            out.writeNumberField("timestamp", timestamp);
            if (lastEpoch >= 0) {
                out.writeNumberField("lastEpoch", lastEpoch);
            }
            RpcError.writeInto(out, error);
        }
    }

    /** The partitions are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Found> partitions;

        public Result(List<Found> partitions) {
            this.partitions = List.copyOf(partitions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("partitions", Found::read));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(partitions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "partitions", partitions);
        }
    }
}
