package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code describeCluster}: what a broker knows about its cluster. Brokers ask it of each other to find or form one. */
public final class DescribeCluster {
    private DescribeCluster() {}

    public static final class Request implements ApiRequest<Result> {
        /** Whether the broker asks the controller for {@link Result#quorum}. */
        public final boolean quorum;

        public Request() {
            this(false);
        }

        public Request(boolean quorum) {
            this.quorum = quorum;
        }

        static Request read(JsonObject in) {
            return new Request(in.bool("quorum", false));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_CLUSTER;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (quorum) {
                out.writeBooleanField("quorum", true);
            }
        }
    }

    /** A broker of the cluster. */
    public static final class Broker implements ApiMessage {
        /** There is no controller, and the broker does not answer the one that was asked. */
        public static final String UNREACHABLE = "unreachable";

        public final int id;
        public final String host;
        public final int port;
        /** {@code active}, {@code fenced}, {@code stopping} or {@link #UNREACHABLE}. */
        public final String state;
        /** Whether its replicas move away, because it is removed. */
        public final boolean leaving;

        /** Empty if it has none. */
        public final String rack;

        public final NodeRole role;

        /** A broker without a rack. */
        public Broker(int id, String host, int port, String state, boolean leaving) {
            this(id, host, port, state, leaving, "");
        }

        public Broker(int id, String host, int port, String state, boolean leaving, String rack) {
            this(id, host, port, state, leaving, rack, NodeRole.COMBINED);
        }

        public Broker(int id, String host, int port, String state, boolean leaving, String rack, NodeRole role) {
            this.role = role;
            this.rack = rack;
            this.id = id;
            this.host = host;
            this.port = port;
            this.state = state;
            this.leaving = leaving;
        }

        /** Whether the cluster counts on it. */
        public boolean isRunning() {
            return !state.equals("fenced") && !state.equals(UNREACHABLE);
        }

        static Broker read(JsonObject in) {
            return new Broker(
                    in.int32("id"),
                    in.string("host"),
                    in.int32("port"),
                    in.string("state"),
                    in.bool("leaving", false),
                    in.string("rack", ""),
                    NodeRole.read(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeStringField("host", host);
            out.writeNumberField("port", port);
            out.writeStringField("state", state);
            out.writeBooleanField("leaving", leaving);
            if (!rack.isEmpty()) {
                out.writeStringField("rack", rack);
            }
            role.writeField(out);
        }
    }

    /** Who answers, before it says anything about a cluster. */
    public static final class Self implements ApiMessage {
        public final int id;
        /** Identifies its data folder: two brokers with the same id have different ones. */
        public final String folderId;
        /** The part after the slash of {@code cluster.brokers}; may be empty. */
        public final String clusterName;
        /** Whether it has topics of clients from the time when it was a single broker. */
        public final boolean hasTopics;

        /** Whether its version keeps the addresses for clients apart from those among brokers. */
        public final boolean knowsListeners;

        /** Its setting {@code cluster.tag}; may be empty. */
        public final String clusterTag;

        public Self(int id, String folderId, String clusterName, boolean hasTopics) {
            this(id, folderId, clusterName, hasTopics, false);
        }

        public Self(int id, String folderId, String clusterName, boolean hasTopics, boolean knowsListeners) {
            this(id, folderId, clusterName, hasTopics, knowsListeners, "");
        }

        public Self(
                int id,
                String folderId,
                String clusterName,
                boolean hasTopics,
                boolean knowsListeners,
                String clusterTag) {
            this.clusterTag = clusterTag;
            this.knowsListeners = knowsListeners;
            this.id = id;
            this.folderId = folderId;
            this.clusterName = clusterName;
            this.hasTopics = hasTopics;
        }

        static Self read(JsonObject in) {
            return new Self(
                    in.int32("id"),
                    in.string("folderId"),
                    in.string("clusterName"),
                    in.bool("hasTopics", false),
                    in.bool("knowsListeners", false),
                    in.string("clusterTag", ""));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeStringField("folderId", folderId);
            out.writeStringField("clusterName", clusterName);
            out.writeBooleanField("hasTopics", hasTopics);
            out.writeBooleanField("knowsListeners", knowsListeners);
            if (!clusterTag.isEmpty()) {
                out.writeStringField("clusterTag", clusterTag);
            }
        }
    }

    public static final class Result implements ApiMessage {
        public static final int NO_CONTROLLER = -1;

        public final Self self;
        /** Empty while the broker looks for a cluster. */
        public final String clusterId;
        /** The broker id of the controller, or {@link #NO_CONTROLLER}. */
        public final int controller;
        /** The ids of the brokers that elect the controller; empty if the broker is none of them. */
        public final List<Integer> voters;
        /** How many more it will get. Until then it may have to wait for a broker that fails. */
        public final int missingVoters;

        /** Of the metadata that the broker has. */
        public final long version;

        public final List<Broker> brokers;
        /** Empty unless the request asks for it, and the controller has answered. */
        public final Optional<QuorumState> quorum;

        public Result(
                Self self,
                String clusterId,
                int controller,
                List<Integer> voters,
                int missingVoters,
                long version,
                List<Broker> brokers) {
            this.self = self;
            this.clusterId = clusterId;
            this.controller = controller;
            this.voters = List.copyOf(voters);
            this.missingVoters = missingVoters;
            this.version = version;
            this.brokers = List.copyOf(brokers);
            this.quorum = Optional.empty();
        }

        private Result(Result other, List<Broker> brokers, Optional<QuorumState> quorum) {
            this.self = other.self;
            this.clusterId = other.clusterId;
            this.controller = other.controller;
            this.voters = other.voters;
            this.missingVoters = other.missingVoters;
            this.version = other.version;
            this.brokers = List.copyOf(brokers);
            this.quorum = quorum;
        }

        public Result withBrokers(List<Broker> others) {
            return new Result(this, others, quorum);
        }

        public Result withQuorum(QuorumState state) {
            return new Result(this, brokers, Optional.of(state));
        }

        static Result read(JsonObject in) {
            Result result = new Result(
                    Self.read(in.object("self")),
                    in.string("clusterId"),
                    in.int32("controller"),
                    in.int32s("voters"),
                    in.int32("missingVoters", 0, Integer.MAX_VALUE, 0),
                    in.int64("version"),
                    in.list("brokers", Broker::read));
            return in.has("quorum") ? result.withQuorum(QuorumState.read(in.object("quorum"))) : result;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeFieldName("self");
            self.writeTo(out);
            out.writeStringField("clusterId", clusterId);
            out.writeNumberField("controller", controller);
            Lists.writeInts(out, "voters", voters);
            out.writeNumberField("missingVoters", missingVoters);
            out.writeNumberField("version", version);
            Lists.write(out, "brokers", brokers);
            if (quorum.isPresent()) {
                out.writeFieldName("quorum");
                quorum.get().writeTo(out);
            }
        }
    }
}
