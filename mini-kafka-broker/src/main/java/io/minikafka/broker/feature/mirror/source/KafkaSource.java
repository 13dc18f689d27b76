package io.minikafka.broker.feature.mirror.source;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.feature.mirror.source.SourceConnection.Reply;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.client.FetchRequest;
import io.minikafka.wire.client.FetchResponse;
import io.minikafka.wire.client.ListOffsetsRequest;
import io.minikafka.wire.client.MetadataResponse;
import io.minikafka.wire.client.OffsetForLeaderEpochRequest;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A source that speaks Kafka's protocol. */
record KafkaSource(SourceBrokers brokers) implements Source {
    private static final int LAST_FETCH_BY_NAME = 12;
    private static final Leader NO_LEADER = new Leader(-1, -1);

    @Override
    public CompletableFuture<Cluster> metadata() {
        return brokers.allMetadata().thenApply(response -> {
            Map<String, Topic> topics = new HashMap<>();
            for (var topic : response.topics) {
                String id = topic.topicId.equals(WireReader.ZERO_UUID) ? "" : TopicIds.text(topic.topicId);
                topics.put(topic.name, new Topic(topic.name, id, topic.isInternal, leaders(topic)));
            }
            return new Cluster(response.clusterId == null ? "" : response.clusterId, topics);
        });
    }

    @Override
    public CompletableFuture<Set<String>> deniedTopics(Collection<String> names) {
        return brokers.metadata(names)
                .thenApply(response -> response.topics.stream()
                        .filter(topic -> topic.errorCode == ErrorCode.TOPIC_AUTHORIZATION_FAILED.number())
                        .map(topic -> topic.name)
                        .collect(Collectors.toSet()));
    }

    /** The partitions come in any order. */
    private List<Leader> leaders(MetadataResponse.MetadataResponseTopic topic) {
        Map<Integer, Leader> leaders = new HashMap<>();
        topic.partitions.forEach(each -> leaders.put(
                each.partitionIndex, new Leader(each.leaderId, brokers.hasLeaderEpochs() ? each.leaderEpoch : -1)));
        return IntStream.range(0, leaders.size())
                .mapToObj(index -> leaders.getOrDefault(index, NO_LEADER))
                .toList();
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Offset>> offsets(
            Collection<TopicPartition> partitions, long timestamp) {
        return fromLeaders(partitions, (link, led) -> listOffsets(link, led, timestamp));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Offset>> epochEnds(Map<TopicPartition, Integer> epochs) {
        return fromLeaders(epochs.keySet(), (link, led) -> epochEnds(link, led, epochs));
    }

    /** Asks one leader for an offset of each of its partitions, which are given by topic. */
    private interface Question {
        CompletableFuture<Map<TopicPartition, Offset>> ask(
                SourceLink leader, Map<String, List<TopicPartition>> partitions);
    }

    private CompletableFuture<Map<TopicPartition, Offset>> fromLeaders(
            Collection<TopicPartition> partitions, Question question) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<String, List<TopicPartition>> byTopic =
                partitions.stream().distinct().collect(Collectors.groupingBy(TopicPartition::topic));
        return brokers.metadata(byTopic.keySet()).thenCompose(metadata -> {
            Map<TopicPartition, Offset> offsets = new HashMap<>();
            Map<Integer, List<TopicPartition>> byLeader = new HashMap<>();
            partitions.forEach(partition ->
                    offsets.put(partition, offset(partition, (short) ErrorCode.LEADER_NOT_AVAILABLE.number(), -1)));
            for (var topic : metadata.topics) {
                List<Leader> leaders = leaders(topic);
                for (TopicPartition partition : byTopic.getOrDefault(topic.name, List.of())) {
                    if (topic.errorCode != 0) {
                        offsets.put(partition, offset(partition, topic.errorCode, -1));
                    } else if (partition.partition() >= leaders.size()) {
                        offsets.put(
                                partition,
                                offset(partition, (short) ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.number(), -1));
                    } else if (leaders.get(partition.partition()).id() >= 0) {
                        byLeader.computeIfAbsent(
                                        leaders.get(partition.partition()).id(), id -> new ArrayList<>())
                                .add(partition);
                    }
                }
            }
            return CompletableFuture.allOf(byLeader.entrySet().stream()
                            .map(led -> ask(led.getKey(), led.getValue(), question, offsets))
                            .toArray(CompletableFuture[]::new))
                    .thenApply(done -> offsets);
        });
    }

    private CompletableFuture<?> ask(
            int leader, List<TopicPartition> partitions, Question question, Map<TopicPartition, Offset> offsets) {
        return brokers.of(
                        leader,
                        link -> question.ask(
                                link, partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic))))
                .thenAccept(found -> found.forEach(offsets::replace))
                .exceptionally(failure -> {
                    partitions.forEach(partition ->
                            offsets.put(partition, new Offset(-1, Optional.of(BrokerException.of(failure)))));
                    return null;
                });
    }

    private CompletableFuture<Map<TopicPartition, Offset>> listOffsets(
            SourceLink link, Map<String, List<TopicPartition>> byTopic, long timestamp) {
        ListOffsetsRequest request = new ListOffsetsRequest();
        request.replicaId = -1;
        request.timeoutMs = brokers.config.requestTimeoutMs;
        request.topics = each(byTopic, ListOffsetsRequest.ListOffsetsTopic::new, (name, partitions, topic) -> {
            topic.name = name;
            topic.partitions = each(partitions, ListOffsetsRequest.ListOffsetsPartition::new, (partition, asked) -> {
                asked.partitionIndex = partition.partition();
                asked.timestamp = timestamp;
            });
        });
        return link.ask(ListOffsetsRequest.API, request).thenApply(response -> {
            Map<TopicPartition, Offset> found = new HashMap<>();
            response.topics.forEach(topic -> topic.partitions.forEach(each -> {
                TopicPartition partition = new TopicPartition(topic.name, each.partitionIndex);
                found.put(partition, offset(partition, each.errorCode, each.offset));
            }));
            return found;
        });
    }

    private static CompletableFuture<Map<TopicPartition, Offset>> epochEnds(
            SourceLink link, Map<String, List<TopicPartition>> byTopic, Map<TopicPartition, Integer> epochs) {
        OffsetForLeaderEpochRequest request = new OffsetForLeaderEpochRequest();
        request.topics =
                each(byTopic, OffsetForLeaderEpochRequest.OffsetForLeaderTopic::new, (name, partitions, topic) -> {
                    topic.topic = name;
                    topic.partitions = each(
                            partitions,
                            OffsetForLeaderEpochRequest.OffsetForLeaderPartition::new,
                            (partition, asked) -> {
                                asked.partition = partition.partition();
                                asked.leaderEpoch = epochs.get(partition);
                            });
                });
        return link.ask(OffsetForLeaderEpochRequest.API, request).thenApply(response -> {
            Map<TopicPartition, Offset> found = new HashMap<>();
            response.topics.forEach(topic -> topic.partitions.forEach(each -> {
                TopicPartition partition = new TopicPartition(topic.topic, each.partition);
                found.put(partition, offset(partition, each.errorCode, each.endOffset));
            }));
            return found;
        });
    }

    private static Offset offset(TopicPartition partition, short error, long offset) {
        return new Offset(
                error == 0 ? offset : -1,
                SourceErrors.of(error, "name the offsets of", partition, "DESCRIBE on the topic"));
    }

    @Override
    public CompletableFuture<Fetched> fetch(int leader, List<Wanted> wanted, int maxBytes, int maxWaitMs) {
        FetchRequest request = new FetchRequest();
        request.maxWaitMs = maxWaitMs;
        request.minBytes = 1;
        request.maxBytes = maxBytes;
        request.topics = new ArrayList<>();
        Map<UUID, String> names = new HashMap<>();
        FetchRequest.FetchTopic topic = null;
        for (Wanted each : wanted) {
            if (topic == null || !topic.topic.equals(each.partition().topic())) {
                topic = new FetchRequest.FetchTopic();
                topic.topic = each.partition().topic();
                topic.topicId = each.topicId().isEmpty() ? WireReader.ZERO_UUID : TopicIds.uuid(each.topicId());
                topic.partitions = new ArrayList<>();
                request.topics.add(topic);
                names.put(topic.topicId, topic.topic);
            }
            var partition = new FetchRequest.FetchPartition();
            partition.partition = each.partition().partition();
            partition.currentLeaderEpoch = each.leaderEpoch();
            partition.fetchOffset = each.offset();
            partition.partitionMaxBytes = each.maxBytes();
            topic.partitions.add(partition);
        }
        int highest = names.containsKey(WireReader.ZERO_UUID) ? LAST_FETCH_BY_NAME : FetchRequest.API.highestVersion();
        return brokers.forFetches(
                leader,
                link -> link.call(FetchRequest.API, highest, maxWaitMs, version -> request)
                        .thenApply(reply -> {
                            try {
                                return fetched(reply, names);
                            } catch (RuntimeException e) {
                                reply.frame().release();
                                link.disconnect(); // so that the next result says that its connection is new
                                throw e;
                            }
                        }));
    }

    private static Fetched fetched(Reply<FetchResponse> reply, Map<UUID, String> names) {
        SourceErrors.check(reply.response().errorCode, "send", "records", "READ on the topics");
        List<Part> parts = new ArrayList<>();
        for (var topic : reply.response().responses) {
            String name = topic.topic.isEmpty() ? names.getOrDefault(topic.topicId, "") : topic.topic;
            for (var each : topic.partitions) {
                TopicPartition partition = new TopicPartition(name, each.partitionIndex);
                parts.add(new Part(
                        partition,
                        each.logStartOffset,
                        each.highWatermark,
                        wholeBatches(each.records),
                        SourceErrors.of(each.errorCode, "send the records of", partition, "READ on the topic")));
            }
        }
        return new Fetched(reply.newConnection(), parts, reply.frame()::release);
    }

    /** Drops the partial batch that Kafka sends at the size limit. An invalid length is kept, so that batch validation reports it. */
    private static ByteBuffer wholeBatches(ByteBuf records) {
        ByteBuffer batches =
                records == null ? ByteBuffer.allocate(0) : records.nioBuffer().slice();
        int end = 0;
        while (batches.limit() - end >= RecordBatch.LOG_OVERHEAD) {
            int length = batches.getInt(end + RecordBatch.LENGTH_AT);
            if (length <= 0) {
                return batches;
            }
            if (length > batches.limit() - end - RecordBatch.LOG_OVERHEAD) {
                break;
            }
            end += RecordBatch.LOG_OVERHEAD + length;
        }
        return batches.limit(end);
    }

    @Override
    public CompletableFuture<Map<String, Configs>> configs(Collection<String> topics) {
        return SourceSettings.configs(brokers, SourceSettings.Resource.TOPIC, List.copyOf(topics), null);
    }

    @Override
    public CompletableFuture<Groups> groups(
            Collection<String> topics, Collection<String> expected, boolean requireStable) {
        return new SourceGroups(topics, expected, requireStable).read(brokers);
    }

    @Override
    public CompletableFuture<Configured> configured() {
        return SourceSettings.configured(brokers);
    }

    @Override
    public CompletableFuture<Map<String, Configs>> configsWithGrowth(Collection<String> topics) {
        return SourceSettings.configsWith(
                brokers, SourceSettings.Resource.TOPIC, List.copyOf(topics), List.of(TopicImage.INITIAL_PARTITIONS));
    }

    @Override
    public CompletableFuture<Map<String, Configs>> groupConfigs(Collection<String> groups) {
        return SourceSettings.configsWith(
                brokers, SourceSettings.Resource.GROUP, List.copyOf(groups), GroupConfigs.DEAD_LETTER_CONFIGS);
    }

    @Override
    public CompletableFuture<Acls> acls() {
        return SourceSettings.acls(brokers);
    }

    @Override
    public CompletableFuture<Optional<String>> authorizer() {
        return SourceSettings.authorizer(brokers);
    }

    @Override
    public void close() {
        brokers.close();
    }
}
