package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code describeQueues}: the workers of share groups, and the state of their records. */
public final class DescribeQueues {
    private DescribeQueues() {}

    public static final class Request implements ApiRequest<Result> {
        public final List<String> groups;

        public Request(List<String> groups) {
            this.groups = Lists.distinct("params.groups", groups);
        }

        static Request read(JsonObject in) {
            return new Request(in.strings("groups"));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_QUEUES;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(result.list("groups", Group::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "groups", groups);
        }
    }

    /** How far a group is in a partition. */
    public static final class Progress {
        /** All records before it are finished; -1 if the group has not begun. */
        public final long startOffset;
        /** No record from here on has been read for a worker; -1 if that is not known. */
        public final long nextOffset;
        /** The high watermark. */
        public final long endOffset;
        /** The number of unfinished records, new ones included. */
        public final long lag;
        /** The age of the oldest unfinished record; empty if there is none, or if it is unknown. */
        public final OptionalLong oldestMs;
        /** Whether no leader has reported the end of the partition. The end, the lag and the ready records may then be too low. */
        public final boolean lagUnknown;
        /** Whether the leader has looked for offsets without a job, and has subtracted them from the lag and the ready records. */
        public final boolean recounted;

        public Progress(long startOffset, long endOffset, long lag, OptionalLong oldestMs) {
            this(startOffset, endOffset, lag, oldestMs, false);
        }

        public Progress(long startOffset, long endOffset, long lag, OptionalLong oldestMs, boolean lagUnknown) {
            this(startOffset, -1, endOffset, lag, oldestMs, lagUnknown);
        }

        public Progress(
                long startOffset,
                long nextOffset,
                long endOffset,
                long lag,
                OptionalLong oldestMs,
                boolean lagUnknown) {
            this(startOffset, nextOffset, endOffset, lag, oldestMs, lagUnknown, false);
        }

        private Progress(
                long startOffset,
                long nextOffset,
                long endOffset,
                long lag,
                OptionalLong oldestMs,
                boolean lagUnknown,
                boolean recounted) {
            this.recounted = recounted;
            this.startOffset = startOffset;
            this.nextOffset = nextOffset;
            this.endOffset = endOffset;
            this.lag = lag;
            this.oldestMs = oldestMs;
            this.lagUnknown = lagUnknown;
        }
    }

    /** A partition that the group reads. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        public final Progress progress;
        private final Map<QueueCount, Long> counts;
        /** The limits that are reached. */
        public final List<QueueLimit> limits;
        /** Why dead records cannot be copied to the dead-letter topic. */
        public final Optional<String> deadLetterError;

        /** @param counts one that is absent is 0 */
        public Partition(
                TopicPartition partition,
                Progress progress,
                Map<QueueCount, Long> counts,
                List<QueueLimit> limits,
                Optional<String> deadLetterError) {
            this.partition = partition;
            this.progress = progress;
            this.counts = Map.copyOf(counts);
            this.limits = List.copyOf(limits);
            this.deadLetterError = deadLetterError;
        }

        public long count(QueueCount count) {
            return counts.getOrDefault(count, 0L);
        }

        /**
         * Returns a copy that does not count the offsets without a job. Its next offset lies after them, because older command lines
         * subtract those that they find from there on.
         */
        public Partition without(CountJobs.Count found) {
            long fewer = Math.min(found.withoutJob, count(QueueCount.READY));
            Map<QueueCount, Long> corrected = new EnumMap<>(QueueCount.class);
            corrected.putAll(counts);
            corrected.put(QueueCount.READY, count(QueueCount.READY) - fewer);
            long next = fewer > 0 ? found.countedTo : progress.nextOffset;
            long lag = progress.lag - fewer;
            Progress recounted = new Progress(
                    progress.startOffset,
                    next < progress.endOffset ? next : -1,
                    progress.endOffset,
                    lag,
                    lag > 0 ? progress.oldestMs : OptionalLong.empty(),
                    progress.lagUnknown,
                    true);
            return new Partition(partition, recounted, corrected, limits, deadLetterError);
        }

        static Partition read(JsonObject in) {
            Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
            for (QueueCount count : QueueCount.values()) {
                counts.put(count, in.int64(count.wireName(), Long.MIN_VALUE, Long.MAX_VALUE, 0));
            }
            return new Partition(
                    Lists.readPartition(in),
                    new Progress(
                            in.int64("startOffset"),
                            in.int64("nextOffset", -1, Long.MAX_VALUE, -1),
                            in.int64("endOffset"),
                            in.int64("lag"),
                            readNumber(in, "oldestMs"),
                            in.bool("lagUnknown", false),
                            in.bool("recounted", false)),
                    counts,
                    in.list("limits", limit -> new QueueLimit(limit.string("setting"), readNumber(limit, "offset"))),
                    Optional.ofNullable(in.string("deadLetterError", null)));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            out.writeNumberField("startOffset", progress.startOffset);
            if (progress.nextOffset >= 0) {
                out.writeNumberField("nextOffset", progress.nextOffset);
            }
            if (progress.recounted) {
                out.writeBooleanField("recounted", true);
            }
            out.writeNumberField("endOffset", progress.endOffset);
            out.writeNumberField("lag", progress.lag);
            writeNumber(out, "oldestMs", progress.oldestMs);
            if (progress.lagUnknown) {
                out.writeBooleanField("lagUnknown", true);
            }
            for (QueueCount count : QueueCount.values()) {
                out.writeNumberField(count.wireName(), count(count));
            }
            out.writeArrayFieldStart("limits");
            for (QueueLimit limit : limits) {
                out.writeStartObject();
                out.writeStringField("setting", limit.setting());
                writeNumber(out, "offset", limit.offset());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeStringField("deadLetterError", deadLetterError.orElse(null));
        }
    }

    /** A share group. The error is GROUP_ID_NOT_FOUND if there is no group of this id and type. */
    public static final class Group implements ApiMessage {
        public final String groupId;
        /** {@code stable} with members, else {@code empty}. */
        public final String state;
        /** The workers that send heartbeats. Their {@code owned} is empty: each has all partitions of its topics. */
        public final List<DescribeGroups.Member> members;

        public final List<Partition> partitions;
        public final Optional<RpcError> error;

        public Group(
                String groupId,
                String state,
                List<DescribeGroups.Member> members,
                List<Partition> partitions,
                Optional<RpcError> error) {
            this.groupId = groupId;
            this.state = state;
            this.members = List.copyOf(members);
            this.partitions = List.copyOf(partitions);
            this.error = error;
        }

        static Group read(JsonObject in) {
            return new Group(
                    in.string("groupId"),
                    in.string("state", "dead"),
                    in.listOrEmpty("members", DescribeGroups.Member::read),
                    in.listOrEmpty("partitions", Partition::read),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeStringField("state", state);
            Lists.write(out, "members", members);
            Lists.write(out, "partitions", partitions);
            RpcError.writeInto(out, error);
        }
    }

    /** The groups are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Group> groups;

        public Result(List<Group> groups) {
            this.groups = List.copyOf(groups);
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(groups, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "groups", groups);
        }
    }

    private static OptionalLong readNumber(JsonObject in, String name) {
        return in.has(name) ? OptionalLong.of(in.int64(name)) : OptionalLong.empty();
    }

    private static void writeNumber(JsonGenerator out, String name, OptionalLong number) throws IOException {
        if (number.isPresent()) {
            out.writeNumberField(name, number.getAsLong());
        } else {
            out.writeNullField(name);
        }
    }
}
