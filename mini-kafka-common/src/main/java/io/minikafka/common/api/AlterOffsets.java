package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code alterOffsets}: changes the committed offsets of a group without members, or purges a queue. */
public final class AlterOffsets {
    private AlterOffsets() {}

    /** The new offset, as a kind and a value. */
    public static final class To {
        /** Says what {@link #value} means. */
        public enum Kind {
            EARLIEST,
            LATEST,
            /** An offset. */
            OFFSET,
            /**
             * Milliseconds since the epoch: the first record at or after this time, or the end of the log if there is
             * none.
             */
            TIME,
            /** A number of records to add to the committed offset. It may be negative. */
            SHIFT
        }

        public final Kind kind;
        /** 0 for {@link Kind#EARLIEST} and {@link Kind#LATEST}. */
        public final long value;

        public To(Kind kind, long value) {
            this.kind = kind;
            this.value = value;
        }

        static To readFrom(JsonObject in) {
            if (in.isString("to")) {
                switch (in.string("to")) {
                    case "earliest":
                        return new To(Kind.EARLIEST, 0);
                    case "latest":
                        return new To(Kind.LATEST, 0);
                    default:
                        throw wrong(in);
                }
            }
            if (!in.has("to")) {
                throw wrong(in);
            }
            JsonObject to = in.object("to");
            if (Stream.of("offset", "time", "shift").filter(to::has).count() != 1) {
                throw wrong(in);
            }
            if (to.has("offset")) {
                return new To(Kind.OFFSET, to.int64("offset", 0, Long.MAX_VALUE));
            }
            if (to.has("time")) {
                return new To(Kind.TIME, to.int64("time", 0, Long.MAX_VALUE));
            }
            return new To(Kind.SHIFT, to.int64("shift"));
        }

        private static RuntimeException wrong(JsonObject in) {
            return in.wrong("to", "\"earliest\", \"latest\", {\"offset\":N}, {\"time\":MS} or {\"shift\":N}");
        }

        void writeInto(JsonGenerator out) throws IOException {
            switch (kind) {
                case EARLIEST:
                    out.writeStringField("to", "earliest");
                    return;
                case LATEST:
                    out.writeStringField("to", "latest");
                    return;
                case OFFSET:
                    write(out, "offset");
                    return;
                case TIME:
                    write(out, "time");
                    return;
                case SHIFT:
                    write(out, "shift");
                    return;
            }
        }

        private void write(JsonGenerator out, String name) throws IOException {
            out.writeObjectFieldStart("to");
            out.writeNumberField(name, value);
            out.writeEndObject();
        }
    }

    /** A partition and its new offset. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        public final To to;

        public Partition(TopicPartition partition, To to) {
            this.partition = partition;
            this.to = to;
        }

        static Partition read(JsonObject in) {
            return new Partition(Lists.readPartition(in), To.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            to.writeInto(out);
        }
    }

    /** Changes the offsets of a group, or only computes the new ones. */
    public static final class Request implements ApiRequest<Result> {
        public final String groupId;
        public final boolean dryRun;
        public final List<Partition> partitions;

        /** Whether the group has to be a share group, and is created as one. Otherwise a new group is a consumer group. */
        public final boolean share;

        /** Whether the unfinished records of an existing share group are dropped. That group may have members. */
        public final boolean purge;

        public Request(String groupId, boolean dryRun, List<Partition> partitions) {
            this(groupId, dryRun, partitions, false);
        }

        public Request(String groupId, boolean dryRun, List<Partition> partitions, boolean share) {
            this(groupId, dryRun, partitions, share, false);
        }

        private Request(String groupId, boolean dryRun, List<Partition> partitions, boolean share, boolean purge) {
            this.share = share;
            this.purge = purge;
            this.groupId = groupId;
            this.dryRun = dryRun;
            this.partitions = List.copyOf(partitions);
        }

        static Request read(JsonObject in) {
            Request request = new Request(
                    in.string("groupId"),
                    in.bool("dryRun", false),
                    Lists.checkPartitions(in.list("partitions", Partition::read), element -> element.partition),
                    in.bool("share", false),
                    in.bool("purge", false));
            if (request.purge && request.partitions.stream().anyMatch(one -> one.to.kind != To.Kind.LATEST)) {
                throw in.wrong("purge", "false, unless each partition has \"to\":\"latest\"");
            }
            return request;
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.ALTER_OFFSETS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeBooleanField("dryRun", dryRun);
            if (share) {
                out.writeBooleanField("share", true);
            }
            if (purge) {
                out.writeBooleanField("purge", true);
            }
            Lists.write(out, "partitions", partitions);
        }
    }

    /** The old and the new committed offset of a partition. */
    public static final class Moved implements ApiMessage {
        public final TopicPartition partition;
        /** -1 if nothing was committed. */
        public final long oldOffset;
        /** -1 if the change failed. */
        public final long offset;

        public final Optional<RpcError> error;

        public Moved(TopicPartition partition, long oldOffset, long offset, Optional<RpcError> error) {
            this.partition = partition;
            this.oldOffset = oldOffset;
            this.offset = offset;
            this.error = error;
        }

        static Moved read(JsonObject in) {
            return new Moved(Lists.readPartition(in), in.int64("oldOffset"), in.int64("offset"), RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            out.writeNumberField("oldOffset", oldOffset);
            out.writeNumberField("offset", offset);
            RpcError.writeInto(out, error);
        }
    }

    /** The partitions are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Moved> partitions;

        public Result(List<Moved> partitions) {
            this.partitions = List.copyOf(partitions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("partitions", Moved::read));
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
