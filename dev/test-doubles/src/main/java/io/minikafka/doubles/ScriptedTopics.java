package io.minikafka.doubles;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Which topics there are, and what clients are told of them. On the thread of the {@link ScriptedServer}. */
public final class ScriptedTopics {
    private final ScriptedServer server;
    private final Map<String, Integer> partitions = new TreeMap<>();
    private final Map<String, Integer> creations = new HashMap<>();
    private boolean hasIds = true;
    private int newTopicPartitions;
    private int maxBatchBytes = 1 << 20;
    private Function<String, Optional<ErrorCode>> errors = topic -> Optional.empty();

    /** Topics whose metadata {@code server} gives out. */
    public ScriptedTopics(ScriptedServer server) {
        this.server = server;
        server.answer(ApiMethod.METADATA, Metadata.Request.class, this::metadata);
    }

    /** Creates a topic, or gives one more partitions. */
    public void create(String name, int count) {
        if (partitions.put(name, count) == null) {
            creations.merge(name, 1, Integer::sum);
        }
    }

    public void delete(String name) {
        partitions.remove(name);
    }

    /** Topics that producers ask for get so many partitions; 0: are not created. */
    public void autoCreate(int count) {
        newTopicPartitions = count;
    }

    /** Tells nobody of topic ids, as an older broker does not. */
    public void withoutIds() {
        hasIds = false;
    }

    /** Metadata of the topics for which this names a code fail with it. */
    public void fail(Function<String, Optional<ErrorCode>> newErrors) {
        errors = newErrors;
    }

    /** Of the topic that has the name now. */
    public Optional<String> id(String name) {
        return partitions.containsKey(name) && hasIds
                ? Optional.of(name + "-" + creations.get(name))
                : Optional.empty();
    }

    public List<TopicPartition> partitionsOf(String name) {
        List<TopicPartition> all = new ArrayList<>();
        for (int i = 0; i < partitions.getOrDefault(name, 0); i++) {
            all.add(new TopicPartition(name, i));
        }
        return all;
    }

    /** Throws where there is no such partition, or not of the topic with this id. */
    public void check(TopicPartition partition, Optional<String> topicId) {
        if (partition.partition() >= partitions.getOrDefault(partition.topic(), 0)) {
            throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, partition + " does not exist");
        }
        checkId(partition, topicId);
    }

    /** Throws where the topic has another id than this. */
    public void checkId(TopicPartition partition, Optional<String> topicId) {
        Optional<String> now = id(partition.topic());
        if (topicId.isPresent() && now.isPresent() && !topicId.equals(now)) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_TOPIC_ID, partition + " has the id " + now + ", not " + topicId);
        }
    }

    private Metadata.Result metadata(Metadata.Request request) {
        List<Metadata.Topic> told = new ArrayList<>();
        for (String name : request.topics.orElse(List.copyOf(partitions.keySet()))) {
            Optional<ErrorCode> error = errors.apply(name);
            if (error.isEmpty() && !partitions.containsKey(name)) {
                if (request.autoCreate && newTopicPartitions > 0) {
                    create(name, newTopicPartitions);
                } else {
                    error = Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                }
            }
            told.add(topic(name, error.map(code -> new RpcError(code, "scripted for " + name))));
        }
        Metadata.Broker broker = new Metadata.Broker(1, "127.0.0.1", server.port());
        return new Metadata.Result("test", 1, List.of(broker), told);
    }

    /** Sets the size up to which producers let their batches grow. */
    public void maxBatchBytes(int bytes) {
        maxBatchBytes = bytes;
    }

    private Metadata.Topic topic(String name, Optional<RpcError> error) {
        List<Metadata.Partition> all = error.isPresent()
                ? List.of()
                : partitionsOf(name).stream()
                        .map(p -> new Metadata.Partition(p.partition(), 1, 0, List.of(1), List.of(1), List.of()))
                        .toList();
        return new Metadata.Topic(name, id(name), name.startsWith("__"), 1, all, error)
                .withMaxBatchBytes(maxBatchBytes);
    }
}
