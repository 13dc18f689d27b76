package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** {@code offsetFetch}: reads committed offsets. */
public final class OffsetFetch {
    /** The offset where nothing is committed. */
    public static final long NONE = -1;

    private OffsetFetch() {}

    /** The partitions to read. If it is empty, the result has all partitions with a committed offset. */
    public static final class Request implements ApiRequest<Result> {
        public final String groupId;
        public final Optional<List<TopicPartition>> partitions;
        /** Whether an offset that an open transaction may still change is an error. */
        public final boolean requireStable;
        /** Whether the client knows that the metadata of a redrive's commit can list dead letters that it must not copy. */
        public final boolean knowsSettled;

        public Request(String groupId, Optional<List<TopicPartition>> partitions) {
            this(groupId, partitions, false);
        }

        public Request(String groupId, Optional<List<TopicPartition>> partitions, boolean requireStable) {
            this(groupId, partitions, requireStable, false);
        }

        public Request(
                String groupId,
                Optional<List<TopicPartition>> partitions,
                boolean requireStable,
                boolean knowsSettled) {
            this.groupId = groupId;
            this.partitions = partitions.map(asked -> List.copyOf(new LinkedHashSet<>(asked))); // each has one answer
            this.requireStable = requireStable;
            this.knowsSettled = knowsSettled;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.string("groupId"),
                    in.has("partitions")
                            ? Optional.of(Lists.checkPartitions(
                                    in.list("partitions", Lists::readPartition), partition -> partition))
                            : Optional.empty(),
                    in.bool("requireStable", false),
                    in.bool("knowsSettled", false));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.OFFSET_FETCH;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            if (partitions.isPresent()) {
                Lists.writePartitions(out, "partitions", partitions.get());
            }
            if (requireStable) {
                out.writeBooleanField("requireStable", true);
            }
            if (knowsSettled) {
                out.writeBooleanField("knowsSettled", true);
            }
        }
    }

    /** The offset of the next record to read; -1 if nothing is committed. */
    public static final class Committed implements ApiMessage {
        public final TopicPartition partition;
        /** The id of the topic that has this name now; empty if there is no such topic. */
        public final Optional<String> topicId;

        public final long offset;
        /** -1 if the commit had no leader epoch. */
        public final int leaderEpoch;

        public final String metadata;
        public final Optional<RpcError> error;

        public Committed(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                String metadata,
                Optional<RpcError> error) {
            this(partition, topicId, offset, -1, metadata, error);
        }

        public Committed(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                int leaderEpoch,
                String metadata,
                Optional<RpcError> error) {
            this.partition = partition;
            this.topicId = topicId;
            this.offset = offset;
            this.leaderEpoch = leaderEpoch;
            this.metadata = metadata;
            this.error = error;
        }

        static Committed read(JsonObject in) {
            return new Committed(
                    Lists.readPartition(in),
                    Lists.readTopicId(in),
                    in.int64("offset", NONE, Long.MAX_VALUE, NONE),
                    Lists.readLeaderEpoch(in),
                    in.string("metadata", ""),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.writeTopicId(out, topicId);
            out.writeNumberField("offset", Math.max(NONE, offset));
            Lists.writeLeaderEpoch(out, leaderEpoch);
            out.writeStringField("metadata", metadata);
            RpcError.writeInto(out, error);
        }
    }

    /** The partitions are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Committed> partitions;

        public Result(List<Committed> partitions) {
            this.partitions = List.copyOf(partitions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("partitions", Committed::read));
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
