package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code describeLogDirs}: the disk space that the logs use. */
public final class DescribeLogDirs {
    private DescribeLogDirs() {}

    /** The topics to describe. If it is empty, the result has all topics, with the internal ones. */
    public static final class Request implements ApiRequest<Result> {
        public final Optional<List<String>> topics;

        public Request(Optional<List<String>> topics) {
            this.topics = topics.map(List::copyOf);
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.has("topics")
                            ? Optional.of(Lists.distinct("params.topics", in.strings("topics")))
                            : Optional.empty());
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_LOG_DIRS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (topics.isPresent()) {
                Lists.writeStrings(out, "topics", topics.get());
            } else {
                out.writeNullField("topics");
            }
        }
    }

    /** The log of one partition. A topic that failed has one element, with partition -1 and the error. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        public final long logStartOffset;
        public final long logEndOffset;
        public final long highWatermark;
        /** The offset of the first record of an open transaction; without one, the high watermark. */
        public final long lastStableOffset;

        /** The size of the segments without their indexes. */
        public final long sizeBytes;

        public final int segments;
        /** What the partition has lost, or may have lost; a text for people. */
        public final Optional<String> loss;

        /** The losses that no operator has dismissed, oldest first. Older brokers send only {@link #loss}. */
        public final List<LostOffsets> losses;

        public final Optional<RpcError> error;

        public Partition(
                TopicPartition partition,
                long logEndOffset,
                Fetch.Offsets offsets,
                long sizeBytes,
                int segments,
                Optional<RpcError> error) {
            this(partition, logEndOffset, offsets, sizeBytes, segments, Optional.empty(), error);
        }

        public Partition(
                TopicPartition partition,
                long logEndOffset,
                Fetch.Offsets offsets,
                long sizeBytes,
                int segments,
                Optional<String> loss,
                Optional<RpcError> error) {
            this(partition, logEndOffset, offsets, sizeBytes, segments, loss, List.of(), error);
        }

        public Partition(
                TopicPartition partition,
                long logEndOffset,
                Fetch.Offsets offsets,
                long sizeBytes,
                int segments,
                Optional<String> loss,
                List<LostOffsets> losses,
                Optional<RpcError> error) {
            this.partition = partition;
            this.logStartOffset = offsets.logStartOffset;
            this.logEndOffset = logEndOffset;
            this.highWatermark = offsets.highWatermark;
            this.lastStableOffset = offsets.lastStableOffset;
            this.sizeBytes = sizeBytes;
            this.segments = segments;
            this.loss = loss;
            this.losses = List.copyOf(losses);
            this.error = error;
        }

        public static Partition failed(String topic, RpcError error) {
            return new Partition(new TopicPartition(topic, -1), -1, Fetch.Offsets.UNKNOWN, 0, 0, Optional.of(error));
        }

        static Partition read(JsonObject in) {
            return new Partition(
                    Lists.readPartition(in),
                    in.int64("logEndOffset"),
                    Fetch.Offsets.read(in),
                    in.int64("sizeBytes"),
                    in.int32("segments"),
                    in.has("loss") ? Optional.of(in.string("loss")) : Optional.empty(),
                    in.listOrEmpty("losses", LostOffsets::read),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            out.writeNumberField("logStartOffset", logStartOffset);
            out.writeNumberField("logEndOffset", logEndOffset);
            out.writeNumberField("highWatermark", highWatermark);
            out.writeNumberField("lastStableOffset", lastStableOffset);
            out.writeNumberField("sizeBytes", sizeBytes);
            out.writeNumberField("segments", segments);
            if (loss.isPresent()) {
                out.writeStringField("loss", loss.get());
            }
            if (!losses.isEmpty()) {
                Lists.write(out, "losses", losses);
            }
            RpcError.writeInto(out, error);
        }
    }

    /** The data folder of the broker, its disk, and its logs. */
    public static final class Result implements ApiMessage {
        public final String dir;
        public final long totalBytes;
        public final long usableBytes;
        public final List<Partition> partitions;

        /** What the broker found wrong with the choice of its directories when it started; texts for people. */
        public final List<String> warnings;

        public Result(String dir, long totalBytes, long usableBytes, List<Partition> partitions) {
            this(dir, totalBytes, usableBytes, partitions, List.of());
        }

        public Result(
                String dir, long totalBytes, long usableBytes, List<Partition> partitions, List<String> warnings) {
            this.dir = dir;
            this.totalBytes = totalBytes;
            this.usableBytes = usableBytes;
            this.partitions = List.copyOf(partitions);
            this.warnings = List.copyOf(warnings);
        }

        static Result read(JsonObject in) {
            return new Result(
                    in.string("dir"),
                    in.int64("totalBytes"),
                    in.int64("usableBytes"),
                    in.list("partitions", Partition::read),
                    in.stringsOrEmpty("warnings"));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(partitions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("dir", dir);
            out.writeNumberField("totalBytes", totalBytes);
            out.writeNumberField("usableBytes", usableBytes);
            Lists.write(out, "partitions", partitions);
            if (!warnings.isEmpty()) {
                Lists.writeStrings(out, "warnings", warnings);
            }
        }
    }
}
