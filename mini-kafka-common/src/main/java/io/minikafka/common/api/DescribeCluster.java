package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code describeCluster}: what a broker knows about its cluster. Brokers ask it of each other to find or form one. */
public final class DescribeCluster {
    private DescribeCluster() {}

    public static final class Request implements ApiRequest<Result> {
        static Request read(JsonObject in) {
            return new Request();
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
        public void writeFields(JsonGenerator out) {}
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

        /** A broker without a rack. */
        public Broker(int id, String host, int port, String state, boolean leaving) {
            this(id, host, port, state, leaving, "");
        }

        public Broker(int id, String host, int port, String state, boolean leaving, String rack) {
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
                    in.string("rack", ""));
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

        public Self(int id, String folderId, String clusterName, boolean hasTopics) {
            this.id = id;
            this.folderId = folderId;
            this.clusterName = clusterName;
            this.hasTopics = hasTopics;
        }

        static Self read(JsonObject in) {
            return new Self(
                    in.int32("id"), in.string("folderId"), in.string("clusterName"), in.bool("hasTopics", false));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeStringField("folderId", folderId);
            out.writeStringField("clusterName", clusterName);
            out.writeBooleanField("hasTopics", hasTopics);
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
        }

        static Result read(JsonObject in) {
            return new Result(
                    Self.read(in.object("self")),
                    in.string("clusterId"),
                    in.int32("controller"),
                    in.int32s("voters"),
                    in.int32("missingVoters", 0, Integer.MAX_VALUE, 0),
                    in.int64("version"),
                    in.list("brokers", Broker::read));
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
        }
    }
}
