package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code metadata}: the brokers, the topics, and the leader of each partition. */
public final class Metadata {
    private Metadata() {}

    /** The leader of a partition that has none. */
    public static final int NO_LEADER = -1;

    private static List<Integer> readInts(JsonObject in, String name) {
        return in.has(name) ? in.int32s(name) : List.of();
    }

    /** The names of the topics; empty means all topics. */
    public static final class Request implements ApiRequest<Result> {
        public final Optional<List<String>> topics;
        /** Whether the broker creates missing topics. It also needs the setting {@code auto.create.topics.enable}. */
        public final boolean autoCreate;

        public Request(Optional<List<String>> topics, boolean autoCreate) {
            this.topics = topics.map(names -> Lists.distinct("params.topics", names));
            this.autoCreate = autoCreate;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.has("topics") ? Optional.of(in.strings("topics")) : Optional.empty(),
                    in.bool("autoCreate", false));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.METADATA;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (topics.isPresent()) {
                Lists.writeStrings(out, "topics", topics.get());
            }
            out.writeBooleanField("autoCreate", autoCreate);
        }
    }

    /** A broker, with the address that this client can use to connect to it. */
    public static final class Broker implements ApiMessage {
        public final int id;
        public final String host;
        public final int port;
        /** Where it is; empty if it does not say. */
        public final String rack;

        public Broker(int id, String host, int port) {
            this(id, host, port, "");
        }

        public Broker(int id, String host, int port, String rack) {
            this.id = id;
            this.host = host;
            this.port = port;
            this.rack = rack;
        }

        static Broker read(JsonObject in) {
            return new Broker(in.int32("id"), in.string("host"), in.int32("port"), in.string("rack", ""));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeStringField("host", host);
            out.writeNumberField("port", port);
            if (!rack.isEmpty()) {
                out.writeStringField("rack", rack);
            }
        }
    }

    /** Replicas in a special role. There are none of them in a cluster that is well, and in most answers. */
    public static final class SpecialReplicas {
        public static final SpecialReplicas NONE = new SpecialReplicas(List.of(), List.of(), List.of(), List.of());

        /** Not in the ISR, but they have all committed records, and can become leader. */
        public final List<Integer> eligibleLeaders;
        /** The last ones that had all committed records, if no replica can become leader. */
        public final List<Integer> lastEligibleLeaders;
        /** The partition moves to these. */
        public final List<Integer> adding;
        /** It leaves these when the others have caught up. */
        public final List<Integer> removing;

        public SpecialReplicas(
                List<Integer> eligibleLeaders,
                List<Integer> lastEligibleLeaders,
                List<Integer> adding,
                List<Integer> removing) {
            this.eligibleLeaders = List.copyOf(eligibleLeaders);
            this.lastEligibleLeaders = List.copyOf(lastEligibleLeaders);
            this.adding = List.copyOf(adding);
            this.removing = List.copyOf(removing);
        }

        static SpecialReplicas read(JsonObject in) {
            return new SpecialReplicas(
                    readInts(in, "eligibleLeaders"),
                    readInts(in, "lastEligibleLeaders"),
                    readInts(in, "adding"),
                    readInts(in, "removing"));
        }

        void writeInto(JsonGenerator out) throws IOException {
            writeIfAny(out, "eligibleLeaders", eligibleLeaders);
            writeIfAny(out, "lastEligibleLeaders", lastEligibleLeaders);
            writeIfAny(out, "adding", adding);
            writeIfAny(out, "removing", removing);
        }

        private static void writeIfAny(JsonGenerator out, String name, List<Integer> numbers) throws IOException {
            if (!numbers.isEmpty()) {
                Lists.writeInts(out, name, numbers);
            }
        }
    }

    /** One partition. */
    public static final class Partition implements ApiMessage {
        public final int partition;
        /** {@link #NO_LEADER} if there is none now. */
        public final int leader;

        public final int leaderEpoch;
        public final List<Integer> replicas;
        public final List<Integer> isr;
        /**
         * The replicas that are out of service: their broker is not there, their disk failed, or something else changed their
         * files.
         */
        public final List<Integer> offlineReplicas;

        public final SpecialReplicas special;

        public Partition(
                int partition,
                int leader,
                int leaderEpoch,
                List<Integer> replicas,
                List<Integer> isr,
                List<Integer> offlineReplicas) {
            this.partition = partition;
            this.leader = leader;
            this.leaderEpoch = leaderEpoch;
            this.replicas = List.copyOf(replicas);
            this.isr = List.copyOf(isr);
            this.offlineReplicas = List.copyOf(offlineReplicas);
            this.special = SpecialReplicas.NONE;
        }

        private Partition(Partition other, SpecialReplicas special) {
            this.partition = other.partition;
            this.leader = other.leader;
            this.leaderEpoch = other.leaderEpoch;
            this.replicas = other.replicas;
            this.isr = other.isr;
            this.offlineReplicas = other.offlineReplicas;
            this.special = special;
        }

        public Partition with(SpecialReplicas newSpecial) {
            return new Partition(this, newSpecial);
        }

        static Partition read(JsonObject in) {
            return new Partition(
                            in.int32("partition"),
                            in.int32("leader"),
                            in.int32("leaderEpoch"),
                            in.int32s("replicas"),
                            in.int32s("isr"),
                            readInts(in, "offlineReplicas"))
                    .with(SpecialReplicas.read(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("partition", partition);
            out.writeNumberField("leader", leader);
            out.writeNumberField("leaderEpoch", leaderEpoch);
            Lists.writeInts(out, "replicas", replicas);
            Lists.writeInts(out, "isr", isr);
            Lists.writeInts(out, "offlineReplicas", offlineReplicas);
            special.writeInto(out);
        }
    }

    /** A topic. If it has an error, it has neither an id nor partitions. */
    public static final class Topic implements ApiMessage {
        public final String name;
        public final Optional<String> topicId;
        public final boolean internal;
        /** The requested number of replicas of each partition. A cluster with fewer brokers has fewer replicas. */
        public final int replicationFactor;

        public final List<Partition> partitions;
        public final Optional<RpcError> error;
        /** The mirror that copies the topic. Clients cannot write to it meanwhile. */
        public final Optional<String> mirror;

        public Topic(
                String name,
                Optional<String> topicId,
                boolean internal,
                int replicationFactor,
                List<Partition> partitions,
                Optional<RpcError> error) {
            this(name, topicId, internal, replicationFactor, partitions, error, Optional.empty());
        }

        public Topic(
                String name,
                Optional<String> topicId,
                boolean internal,
                int replicationFactor,
                List<Partition> partitions,
                Optional<RpcError> error,
                Optional<String> mirror) {
            this.name = name;
            this.topicId = topicId;
            this.internal = internal;
            this.replicationFactor = replicationFactor;
            this.partitions = List.copyOf(partitions);
            this.error = error;
            this.mirror = mirror;
        }

        static Topic read(JsonObject in) {
            return new Topic(
                    in.string("name"),
                    Optional.ofNullable(in.string("topicId", null)),
                    in.bool("internal", false),
                    in.int32("replicationFactor", 1, Integer.MAX_VALUE, 1),
                    in.listOrEmpty("partitions", Partition::read),
                    RpcError.readFrom(in),
                    Optional.ofNullable(in.string("mirror", null)));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            out.writeStringField("topicId", topicId.orElse(null));
            out.writeBooleanField("internal", internal);
            out.writeNumberField("replicationFactor", replicationFactor);
            if (mirror.isPresent()) {
                out.writeStringField("mirror", mirror.get());
            }
            Lists.write(out, "partitions", partitions);
            RpcError.writeInto(out, error);
        }
    }

    /** The state of the cluster as this broker knows it. */
    public static final class Result implements ApiMessage {
        public final String clusterId;
        /** -1 while the cluster elects one. */
        public final int controllerId;

        public final List<Broker> brokers;
        public final List<Topic> topics;
        /** Whether the schema registry has stored anything. If not, a client need not ask it. */
        public final boolean hasSchemas;

        public Result(String clusterId, int controllerId, List<Broker> brokers, List<Topic> topics) {
            this(clusterId, controllerId, brokers, topics, false);
        }

        public Result(
                String clusterId, int controllerId, List<Broker> brokers, List<Topic> topics, boolean hasSchemas) {
            this.clusterId = clusterId;
            this.controllerId = controllerId;
            this.brokers = List.copyOf(brokers);
            this.topics = List.copyOf(topics);
            this.hasSchemas = hasSchemas;
        }

        static Result read(JsonObject in) {
            return new Result(
                    in.string("clusterId"),
                    in.int32("controllerId"),
                    in.list("brokers", Broker::read),
                    in.list("topics", Topic::read),
                    in.bool("hasSchemas", false));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(topics, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("clusterId", clusterId);
            out.writeNumberField("controllerId", controllerId);
            Lists.write(out, "brokers", brokers);
            Lists.write(out, "topics", topics);
            if (hasSchemas) {
                out.writeBooleanField("hasSchemas", true);
            }
        }
    }
}
