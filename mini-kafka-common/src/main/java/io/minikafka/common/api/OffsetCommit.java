package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

public final class OffsetCommit {
    private OffsetCommit() {}

    /** The offset of the next record to read. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        /** The id of the topic that the offset belongs to. If it is empty, the topic name decides. */
        public final Optional<String> topicId;

        /** 0 or more; clients of Kafka's protocol may also commit {@link OffsetFetch#NONE} or less. */
        public final long offset;
        /** The leader epoch of the last record that was read; -1 if it is unknown. */
        public final int leaderEpoch;

        public final String metadata;

        public Partition(TopicPartition partition, Optional<String> topicId, long offset, String metadata) {
            this(partition, topicId, offset, -1, metadata);
        }

        public Partition(
                TopicPartition partition, Optional<String> topicId, long offset, int leaderEpoch, String metadata) {
            this.partition = partition;
            this.topicId = topicId;
            this.offset = offset;
            this.leaderEpoch = leaderEpoch;
            this.metadata = metadata;
        }

        static Partition read(JsonObject in) {
            return new Partition(
                    Lists.readPartition(in),
                    Lists.readTopicId(in),
                    in.int64("offset", 0, Long.MAX_VALUE),
                    Lists.readLeaderEpoch(in),
                    in.string("metadata", ""));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.writeTopicId(out, topicId);
            out.writeNumberField("offset", offset);
            Lists.writeLeaderEpoch(out, leaderEpoch);
            out.writeStringField("metadata", metadata);
        }
    }

    /** The offsets that a group member commits. The member id is empty if the application assigns partitions itself. */
    public static final class Request implements ApiRequest<Result> {
        public final String groupId;
        public final String memberId;
        /** The member epoch, or the generation of a classic group. */
        public final int memberEpoch;
        /**
         * The instance id of a static member of a classic group. The broker refuses the commit of an older process with
         * the same instance id.
         */
        public final Optional<String> instanceId;

        public final List<Partition> partitions;

        public Request(String groupId, String memberId, int memberEpoch, List<Partition> partitions) {
            this(groupId, memberId, memberEpoch, Optional.empty(), partitions);
        }

        public Request(
                String groupId,
                String memberId,
                int memberEpoch,
                Optional<String> instanceId,
                List<Partition> partitions) {
            this.groupId = groupId;
            this.memberId = memberId;
            this.memberEpoch = memberEpoch;
            this.instanceId = instanceId;
            this.partitions = Lists.checkPartitions(List.copyOf(partitions), element -> element.partition);
        }

        public Request withPartitions(List<Partition> newPartitions) {
            return new Request(groupId, memberId, memberEpoch, instanceId, newPartitions);
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.string("groupId"),
                    in.string("memberId", ""),
                    in.int32("memberEpoch", Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
                    in.list("partitions", Partition::read));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.OFFSET_COMMIT;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeStringField("memberId", memberId);
            out.writeNumberField("memberEpoch", memberEpoch);
            Lists.write(out, "partitions", partitions);
        }
    }

    /** The result for one partition. */
    public static final class Committed implements ApiMessage {
        public final TopicPartition partition;
        public final Optional<RpcError> error;

        public Committed(TopicPartition partition, Optional<RpcError> error) {
            this.partition = partition;
            this.error = error;
        }

        static Committed read(JsonObject in) {
            return new Committed(Lists.readPartition(in), RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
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
        public boolean allFailed() {
            return Lists.allFailed(partitions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "partitions", partitions);
        }
    }
}
