package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code describeProducers}: the producers that partitions remember, with their open transactions. */
public final class DescribeProducers {
    private DescribeProducers() {}

    public static final class Request implements ApiRequest<Result> {
        public final List<TopicPartition> partitions;

        public Request(List<TopicPartition> partitions) {
            this.partitions = Lists.checkPartitions(List.copyOf(partitions), partition -> partition);
        }

        static Request read(JsonObject in) {
            return new Request(in.list("partitions", Lists::readPartition));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_PRODUCERS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartitions(out, "partitions", partitions);
        }
    }

    /** What a partition knows about a producer. */
    public static final class Producer implements ApiMessage {
        public final long producerId;
        public final int producerEpoch;
        /** -1 if the producer has written nothing in its epoch. */
        public final int lastSequence;
        /** When the broker wrote the last batch or marker, in ms since the epoch; -1 if there is none. */
        public final long lastTimestamp;
        /** The largest timestamp in that batch or marker; {@link #lastTimestamp} if the broker does not know it. */
        public final long lastBatchTimestamp;
        /** The epoch of the coordinator that wrote the last marker; -1 if there is none. */
        public final int coordinatorEpoch;
        /** The offset of the first record of the open transaction; -1 if none is open. */
        public final long currentTxnStartOffset;

        public Producer(
                long producerId,
                int producerEpoch,
                int lastSequence,
                long lastTimestamp,
                int coordinatorEpoch,
                long currentTxnStartOffset) {
            this(
                    producerId,
                    producerEpoch,
                    lastSequence,
                    lastTimestamp,
                    lastTimestamp,
                    coordinatorEpoch,
                    currentTxnStartOffset);
        }

        public Producer(
                long producerId,
                int producerEpoch,
                int lastSequence,
                long lastTimestamp,
                long lastBatchTimestamp,
                int coordinatorEpoch,
                long currentTxnStartOffset) {
            this.producerId = producerId;
            this.producerEpoch = producerEpoch;
            this.lastSequence = lastSequence;
            this.lastTimestamp = lastTimestamp;
            this.lastBatchTimestamp = lastBatchTimestamp;
            this.coordinatorEpoch = coordinatorEpoch;
            this.currentTxnStartOffset = currentTxnStartOffset;
        }

        static Producer read(JsonObject in) {
            return new Producer(
                    in.int64("producerId"),
                    in.int32("producerEpoch"),
                    in.int32("lastSequence"),
                    in.int64("lastTimestamp"),
                    in.int64(in.has("lastBatchTimestamp") ? "lastBatchTimestamp" : "lastTimestamp"),
                    in.int32("coordinatorEpoch"),
                    in.int64("currentTxnStartOffset"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("producerId", producerId);
            out.writeNumberField("producerEpoch", producerEpoch);
            out.writeNumberField("lastSequence", lastSequence);
            out.writeNumberField("lastTimestamp", lastTimestamp);
            out.writeNumberField("lastBatchTimestamp", lastBatchTimestamp);
            out.writeNumberField("coordinatorEpoch", coordinatorEpoch);
            out.writeNumberField("currentTxnStartOffset", currentTxnStartOffset);
        }
    }

    /** The producers of one partition. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        public final List<Producer> producers;
        public final Optional<RpcError> error;

        public Partition(TopicPartition partition, List<Producer> producers, Optional<RpcError> error) {
            this.partition = partition;
            this.producers = List.copyOf(producers);
            this.error = error;
        }

        static Partition read(JsonObject in) {
            return new Partition(Lists.readPartition(in), in.list("producers", Producer::read), RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.write(out, "producers", producers);
            RpcError.writeInto(out, error);
        }
    }

    /** The partitions are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Partition> partitions;

        public Result(List<Partition> partitions) {
            this.partitions = List.copyOf(partitions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("partitions", Partition::read));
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
