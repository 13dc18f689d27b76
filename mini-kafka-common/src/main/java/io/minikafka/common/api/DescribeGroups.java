package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code describeGroups}: members, assigned partitions, lag and recent rebalances. */
public final class DescribeGroups {
    private DescribeGroups() {}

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
            return ApiMethod.DESCRIBE_GROUPS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "groups", groups);
        }
    }

    /** A member and the partitions that it owns. */
    public static final class Member implements ApiMessage {
        public final String memberId;
        public final Optional<String> instanceId;
        public final String clientId;
        public final String host;
        public final int memberEpoch;
        public final List<String> subscribedTopics;
        public final List<TopicPartition> owned;

        public Member(
                String memberId,
                Optional<String> instanceId,
                String clientId,
                String host,
                int memberEpoch,
                List<String> subscribedTopics,
                List<TopicPartition> owned) {
            this.memberId = memberId;
            this.instanceId = instanceId;
            this.clientId = clientId;
            this.host = host;
            this.memberEpoch = memberEpoch;
            this.subscribedTopics = List.copyOf(subscribedTopics);
            this.owned = List.copyOf(owned);
        }

        static Member read(JsonObject in) {
            return new Member(
                    in.string("memberId"),
                    Optional.ofNullable(in.string("instanceId", null)),
                    in.string("clientId"),
                    in.string("host"),
                    in.int32("memberEpoch"),
                    in.strings("subscribedTopics"),
                    in.listOrEmpty("owned", Lists::readPartition));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("memberId", memberId);
            out.writeStringField("instanceId", instanceId.orElse(null));
            out.writeStringField("clientId", clientId);
            out.writeStringField("host", host);
            out.writeNumberField("memberEpoch", memberEpoch);
            Lists.writeStrings(out, "subscribedTopics", subscribedTopics);
            Lists.writePartitions(out, "owned", owned);
        }
    }

    /** A change of the assignment. */
    public static final class Rebalance implements ApiMessage {
        /** The time of the change, in ms since the epoch. */
        public final long timeMs;
        /** The epoch of the group after the change. */
        public final int epoch;
        /** The cause, as a short fixed text. Later versions may add causes. */
        public final String cause;
        /** The member that caused the change; empty if no member or several members did. */
        public final Optional<String> memberId;
        /** A description of the cause for people, with its numbers. */
        public final String detail;

        public final List<Move> partitions;

        public Rebalance(
                long timeMs, int epoch, String cause, Optional<String> memberId, String detail, List<Move> partitions) {
            this.timeMs = timeMs;
            this.epoch = epoch;
            this.cause = cause;
            this.memberId = memberId;
            this.detail = detail;
            this.partitions = List.copyOf(partitions);
        }

        static Rebalance read(JsonObject in) {
            return new Rebalance(
                    in.int64("timeMs"),
                    in.int32("epoch"),
                    in.string("cause"),
                    Optional.ofNullable(in.string("memberId", null)),
                    in.string("detail"),
                    in.list("partitions", Move::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("timeMs", timeMs);
            out.writeNumberField("epoch", epoch);
            out.writeStringField("cause", cause);
            out.writeStringField("memberId", memberId.orElse(null));
            out.writeStringField("detail", detail);
            Lists.write(out, "partitions", partitions);
        }
    }

    /** A partition that has another owner now. {@code from} and {@code to} are member ids; empty means no owner. */
    public static final class Move implements ApiMessage {
        public final TopicPartition partition;
        public final Optional<String> from;
        public final Optional<String> to;
        /** The names of both for people: see {@link MemberName}. */
        public final Optional<String> fromName;

        public final Optional<String> toName;

        public Move(
                TopicPartition partition,
                Optional<String> from,
                Optional<String> to,
                Optional<String> fromName,
                Optional<String> toName) {
            this.partition = partition;
            this.from = from;
            this.to = to;
            this.fromName = fromName;
            this.toName = toName;
        }

        static Move read(JsonObject in) {
            return new Move(
                    Lists.readPartition(in),
                    Optional.ofNullable(in.string("from", null)),
                    Optional.ofNullable(in.string("to", null)),
                    Optional.ofNullable(in.string("fromName", null)),
                    Optional.ofNullable(in.string("toName", null)));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            out.writeStringField("from", from.orElse(null));
            out.writeStringField("to", to.orElse(null));
            out.writeStringField("fromName", fromName.orElse(null));
            out.writeStringField("toName", toName.orElse(null));
        }
    }

    /** A partition of the group. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        /** The member id of the owner; empty if there is none. */
        public final Optional<String> owner;
        /** -1 if nothing is committed. */
        public final long committedOffset;

        public final long logEndOffset;
        /** Consumers with {@code read_committed} cannot read this offset and later ones yet. */
        public final long lastStableOffset;
        /** The number of records that are not committed: without a commit, all records of the partition. */
        public final long lag;
        /** The same for consumers with {@code read_committed}. Less than the lag if an open transaction holds them up. */
        public final long stableLag;
        /**
         * The age of the oldest record that is not committed, in ms. It is 0 if all records are committed, and empty if
         * it is unknown.
         */
        public final Optional<Long> lagMs;

        public Partition(
                TopicPartition partition,
                Optional<String> owner,
                long committedOffset,
                long logEndOffset,
                long lastStableOffset,
                long lag,
                Optional<Long> lagMs) {
            this.partition = partition;
            this.owner = owner;
            this.committedOffset = committedOffset;
            this.logEndOffset = logEndOffset;
            this.lastStableOffset = lastStableOffset;
            this.lag = lag;
            this.stableLag = Math.max(0, lag - (logEndOffset - lastStableOffset));
            this.lagMs = lagMs;
        }

        static Partition read(JsonObject in) {
            long logEndOffset = in.int64("logEndOffset");
            return new Partition(
                    Lists.readPartition(in),
                    Optional.ofNullable(in.string("owner", null)),
                    in.int64("committedOffset"),
                    logEndOffset,
                    in.int64("lastStableOffset", 0, Long.MAX_VALUE, logEndOffset),
                    in.int64("lag"),
                    in.has("lagMs") ? Optional.of(in.int64("lagMs")) : Optional.empty());
        }

        public Partition withLagMs(Optional<Long> newLagMs) {
            return new Partition(partition, owner, committedOffset, logEndOffset, lastStableOffset, lag, newLagMs);
        }

        /** Whether a {@code read_committed} consumer has read everything up to an open transaction, and waits for its end. */
        public boolean waitsForTransaction() {
            return lag > 0 && stableLag == 0;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            out.writeStringField("owner", owner.orElse(null));
            out.writeNumberField("committedOffset", committedOffset);
            out.writeNumberField("logEndOffset", logEndOffset);
            out.writeNumberField("lastStableOffset", lastStableOffset);
            out.writeNumberField("lag", lag);
            out.writeNumberField("stableLag", stableLag);
            if (lagMs.isPresent()) {
                out.writeNumberField("lagMs", lagMs.get());
            } else {
                out.writeNullField("lagMs");
            }
        }
    }

    /** A group. If it does not exist, its state is {@code dead} and the other fields are empty. */
    public static final class Group implements ApiMessage {
        public final String groupId;
        public final String state;
        /** {@code consumer}, {@code classic} or {@code share}. */
        public final String type;

        public final Optional<String> assignor;
        /** The group epoch, or the generation of a classic group. */
        public final int epoch;

        public final List<Member> members;
        public final List<Partition> partitions;
        /** The latest rebalances since the broker was started, oldest first. */
        public final List<Rebalance> rebalances;

        public final Optional<RpcError> error;

        public Group(
                String groupId,
                String state,
                String type,
                Optional<String> assignor,
                int epoch,
                List<Member> members,
                List<Partition> partitions,
                List<Rebalance> rebalances,
                Optional<RpcError> error) {
            this.groupId = groupId;
            this.state = state;
            this.type = type;
            this.assignor = assignor;
            this.epoch = epoch;
            this.members = List.copyOf(members);
            this.partitions = List.copyOf(partitions);
            this.rebalances = List.copyOf(rebalances);
            this.error = error;
        }

        public Group withPartitions(List<Partition> newPartitions) {
            return new Group(groupId, state, type, assignor, epoch, members, newPartitions, rebalances, error);
        }

        static Group read(JsonObject in) {
            return new Group(
                    in.string("groupId"),
                    in.string("state", "dead"),
                    in.string("type", "consumer"),
                    Optional.ofNullable(in.string("assignor", null)),
                    in.int32("epoch", Integer.MIN_VALUE, Integer.MAX_VALUE, 0),
                    in.listOrEmpty("members", Member::read),
                    in.listOrEmpty("partitions", Partition::read),
                    in.listOrEmpty("rebalances", Rebalance::read),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeStringField("state", state);
            out.writeStringField("type", type);
            out.writeStringField("assignor", assignor.orElse(null));
            out.writeNumberField("epoch", epoch);
            Lists.write(out, "members", members);
            Lists.write(out, "partitions", partitions);
            Lists.write(out, "rebalances", rebalances);
            RpcError.writeInto(out, error);
        }
    }

    /** The groups are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Group> groups;

        public Result(List<Group> groups) {
            this.groups = List.copyOf(groups);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("groups", Group::read));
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
}
