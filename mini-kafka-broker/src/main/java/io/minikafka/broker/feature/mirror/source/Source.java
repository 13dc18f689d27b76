package io.minikafka.broker.feature.mirror.source;

import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.error.BrokerException;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster that a mirror copies. Nothing here changes it, and nothing is retried. Each future ends in bounded time; it fails
 * with a {@link BrokerException} (see {@link BrokerException#of}) whose message names cause and remedy, and no secret.
 *
 * <p>Threads: call it on its event loop, where the futures complete.
 */
public interface Source extends AutoCloseable {
    /** In place of a timestamp: the start of the log. */
    long EARLIEST = -2;
    /** In place of a timestamp: the high watermark. */
    long LATEST = -1;
    /** The longest response, and so about the largest batch that can be copied. */
    int MAX_RESPONSE_BYTES = 128 << 20;

    /** Connects at the first call. {@code loop} belongs to a group with Netty's NIO transport. */
    static Source open(SourceConfig config, EventLoop loop) {
        return new KafkaSource(new SourceBrokers(config, loop));
    }

    /** Throws the error that the source has returned for a part of a request. */
    static void throwIf(Optional<BrokerException> error) {
        if (error.isPresent()) {
            throw error.get();
        }
    }

    /** All topics that the user may describe. */
    CompletableFuture<Cluster> metadata();

    /** Those of {@code names} that the user may not describe, whether or not such a topic exists. Creates no topic. */
    CompletableFuture<Set<String>> deniedTopics(Collection<String> names);

    /** Has an entry for each of {@code partitions}. Finds their leaders by itself. */
    CompletableFuture<Map<TopicPartition, Offset>> offsets(Collection<TopicPartition> partitions, long timestamp);

    /**
     * Fetches records, including those of open transactions, on a connection to the leader that carries only fetches. The first
     * batch comes even if it exceeds the limits.
     *
     * @param leader a broker that {@link #metadata} has named
     * @param wanted the first ones are served first
     */
    CompletableFuture<Fetched> fetch(int leader, List<Wanted> wanted, int maxBytes, int maxWaitMs);

    /** Has an entry for each of {@code topics}. */
    CompletableFuture<Map<String, Configs>> configs(Collection<String> topics);

    /** The same, with {@link Configs#initialPartitions}. */
    CompletableFuture<Map<String, Configs>> configsWithGrowth(Collection<String> topics);

    /**
     * For each partition, the offset after the last record of a leader epoch or an earlier one. Finds the leaders by itself.
     *
     * @param epochs by partition
     */
    CompletableFuture<Map<TopicPartition, Offset>> epochEnds(Map<TopicPartition, Integer> epochs);

    /**
     * Reads the offsets in {@code topics} of the groups that the user may see. Kafka before 2.5 ignores {@code requireStable}.
     *
     * @param expected groups that are looked for even if no broker lists them, because a list does not prove that one is gone
     */
    CompletableFuture<Groups> groups(Collection<String> topics, Collection<String> expected, boolean requireStable);

    /** Lists the groups and topics that have configs, including groups that do not exist yet and topics that the user may not describe. */
    CompletableFuture<Configured> configured();

    /** Has an entry for each of {@code groups}. Only for a source that {@link #configured} has found to have such configs. */
    CompletableFuture<Map<String, Configs>> groupConfigs(Collection<String> groups);

    /** Reads all ACLs. A source without an authorizer has none. */
    CompletableFuture<Acls> acls();

    /** Reads {@code authorizer.class.name} of one broker. The result is empty if the source does not show it to the user. */
    CompletableFuture<Optional<String>> authorizer();

    /** Fails all open calls. */
    @Override
    void close();

    /** The source's topics by name. Its {@code id} is empty if it has none. */
    record Cluster(String id, Map<String, Topic> topics) {}

    /**
     * A topic of the source.
     *
     * @param id as Kafka shows it; empty if the source has none
     * @param leaders by partition; none while the topic is being created
     */
    record Topic(String name, String id, boolean internal, List<Leader> leaders) {}

    /** The leader of a partition. The id is -1 if there is no leader, and the epoch is -1 if it is unknown. */
    record Leader(int id, int epoch) {}

    /** The offset is -1 after an error, and if no record is as late as the timestamp. */
    record Offset(long offset, Optional<BrokerException> error) {
        public long orThrow() {
            throwIf(error);
            return offset;
        }
    }

    /** {@code topicId} and {@code leaderEpoch} are those of {@link #metadata}: the source refuses others. */
    record Wanted(TopicPartition partition, String topicId, int leaderEpoch, long offset, int maxBytes) {}

    /**
     * What a fetch has found in one partition.
     *
     * @param batches whole ones, unchecked; writable, and valid until {@link Fetched#close}
     * @param error with Kafka's code, such as OFFSET_OUT_OF_RANGE; the offsets may then be -1
     */
    record Part(
            TopicPartition partition,
            long startOffset,
            long highWatermark,
            ByteBuffer batches,
            Optional<BrokerException> error) {}

    /**
     * Must be closed once, on any thread.
     *
     * @param newConnection whether this is the first result of its connection, so that the leader may have restarted
     * @param parts may lack wanted partitions, as when the source throttles
     */
    record Fetched(boolean newConnection, List<Part> parts, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /** Where the value of a config is set. */
    enum Origin {
        /** For this topic or group. */
        OWN,
        BROKER,
        DEFAULT
    }

    record Config(String value, Origin origin) {}

    /** All configs of a topic or group that have a value; none after an error. */
    record Configs(Map<String, Config> values, Optional<BrokerException> error) {
        Configs with(Configs more) {
            Map<String, Config> all = new HashMap<>(values);
            all.putAll(more.values);
            return new Configs(all, error.or(more::error));
        }

        /** The number of partitions before the topic first grew; 0 if it has not grown, or if the source does not record that. */
        public int initialPartitions() {
            Config found = values.get(TopicImage.INITIAL_PARTITIONS);
            return found == null ? 0 : Math.max(0, Integer.parseInt(found.value()));
        }

        public boolean isCompacted() {
            return values.containsKey("cleanup.policy")
                    && values.get("cleanup.policy").value().contains("compact");
        }
    }

    /**
     * A group, as its coordinator describes it.
     *
     * @param hasMembers false if the source does not say, as before Kafka 2.6
     * @param offsets in the wanted topics. Those of a share group are its start offsets
     * @param lags of a share group: how many records were unfinished, where the source says so
     * @param lagsIncludeDeleted whether a lag counts from the start offset even if the log starts later, as in Apache Kafka
     * @param notBegun the partitions that a share group reads, and for which it has no start offset yet
     * @param readsOtherTopics whether it has offsets in further topics
     * @param isComplete false if some of its offsets cannot be read now
     */
    record Group(
            Type type,
            boolean hasMembers,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            Map<TopicPartition, Long> lags,
            boolean lagsIncludeDeleted,
            Set<TopicPartition> notBegun,
            boolean readsOtherTopics,
            boolean isComplete) {
        /** Classic groups count as consumer groups. So does a streams group that the source does not list. */
        public enum Type {
            CONSUMER,
            SHARE,
            STREAMS
        }

        public boolean isShare() {
            return type == Type.SHARE;
        }

        /**
         * How many records from {@code offset} on are known to be unfinished. Without a start offset, none is: Apache Kafka also
         * reports no start offset when its share coordinator has failed to read it.
         */
        public long minUnfinished(TopicPartition partition, long offset, long sourceLogStart) {
            if (!offsets.containsKey(partition)) {
                return 0;
            }
            long lagStart = Math.max(offsets.get(partition).offset(), lagsIncludeDeleted ? 0 : sourceLogStart);
            return Math.max(0, lags.getOrDefault(partition, 0L) - Math.max(0, offset - lagStart));
        }
    }

    /**
     * The groups of the source.
     *
     * @param byId those for which a coordinator has answered. An expected group that is gone has no offsets
     * @param missing a message for each part that cannot be read now, as during a transaction; a later call may have it
     * @param denied groups that the user may not describe
     * @param listsAll false if the user may not describe the cluster. The source then hides the denied groups
     */
    record Groups(Map<String, Group> byId, List<String> missing, Set<String> denied, boolean listsAll) {}

    /** Whether a source tells which groups and topics have configs. */
    enum Listing {
        /** Its groups have no configs, as before Kafka 4.0. */
        NO_GROUP_CONFIGS,
        /** Its groups have configs, but it has no list, as Kafka 4.0. */
        NOT_OFFERED,
        /** The user lacks DESCRIBE_CONFIGS on the cluster. */
        DENIED,
        LISTED
    }

    /** The names are empty unless they are {@link Listing#LISTED}. */
    record Configured(Listing listing, Set<String> groups, Set<String> topics) {}

    /** {@code unknown} describes each ACL whose resource type or operation does not exist here. */
    record Acls(boolean hasAuthorizer, List<Acl> acls, List<String> unknown) {}
}
