package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;
import static io.minikafka.broker.kafka.Messages.partitions;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.OffsetFetchRequest;
import io.minikafka.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.minikafka.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.minikafka.wire.message.OffsetFetchResponse;
import io.minikafka.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.minikafka.wire.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.minikafka.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.minikafka.wire.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.minikafka.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** OffsetFetch: the committed offsets of one group, or of several. */
record OffsetFetchApi(GroupCoordinator groups, TopicRegistry topics) {
    /** From this version on topics have ids instead of names. */
    private static final int TOPIC_IDS = 10;

    /** From this version on a request names several groups. */
    private static final int SEVERAL_GROUPS = 8;

    /** From this version on there is an error for the whole group. */
    private static final int GROUP_ERROR = 2;

    void addTo(KafkaHandlers handlers) {
        handlers.add(OffsetFetchRequest.API, this::fetch, OffsetFetchApi::notFetched);
    }

    private void fetch(OffsetFetchRequest request, KafkaCall<OffsetFetchResponse> call) {
        if (call.version() < SEVERAL_GROUPS) {
            Optional<List<TopicPartition>> asked = Optional.ofNullable(request.topics)
                    .map(asIs -> partitions(asIs, topic -> topic.name, topic -> topic.partitionIndexes));
            OffsetFetch.Request fetch = new OffsetFetch.Request(request.groupId, asked, request.requireStable);
            call.replyOffloadedWith(groups.fetch(call.client().access(), fetch), result -> fetched(result, call));
            return;
        }
        Map<String, OffsetFetchRequestGroup> once = new LinkedHashMap<>();
        request.groups.forEach(group -> once.putIfAbsent(group.groupId, group));
        List<OffsetFetchRequestGroup> groupsOnce = List.copyOf(once.values());
        call.replyOffloadedWith(
                EachElement.all(groupsOnce, group -> fetch(group, request.requireStable, call)), fetched -> {
                    OffsetFetchResponse answer = new OffsetFetchResponse();
                    answer.groups = fetched.stream().map(Supplier::get).toList();
                    return answer;
                });
    }

    private static OffsetFetchResponse fetched(OffsetFetch.Result result, KafkaCall<?> call) {
        OffsetFetchResponse answer = new OffsetFetchResponse();
        answer.topics = each(
                byTopic(result.partitions, offset -> offset.partition),
                OffsetFetchResponseTopic::new,
                (name, committed, topic) -> {
                    topic.name = name;
                    topic.partitions = each(committed, OffsetFetchResponsePartition::new, (offset, partition) -> {
                        partition.partitionIndex = offset.partition.partition();
                        partition.committedOffset = offset.offset;
                        partition.committedLeaderEpoch = offset.leaderEpoch;
                        partition.metadata = offset.metadata;
                        partition.errorCode = call.code(offset.error);
                    });
                });
        return answer;
    }

    /** The offsets of one of several groups, which fails for itself. Returns what makes the answer, which may be long. */
    private CompletableFuture<Supplier<OffsetFetchResponseGroup>> fetch(
            OffsetFetchRequestGroup group, boolean requireStable, KafkaCall<?> call) {
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        Optional<List<TopicPartition>> asked = Optional.ofNullable(group.topics).map(asIs -> {
            List<TopicPartition> partitions = new ArrayList<>();
            for (OffsetFetchRequestTopics topic : asIs) {
                Optional<String> name =
                        call.version() >= TOPIC_IDS ? topics.topicName(topic.topicId) : Optional.of(topic.name);
                if (name.isEmpty()) {
                    unknown.add(unknown(topic, call));
                    continue;
                }
                for (int index : topic.partitionIndexes) {
                    partitions.add(new TopicPartition(name.get(), index));
                }
            }
            return partitions;
        });
        CompletableFuture<OffsetFetch.Result> offsets = groups.fetch(
                call.client().access(),
                new OffsetFetch.Request(group.groupId, asked, requireStable),
                Optional.ofNullable(group.memberId),
                group.memberEpoch);
        return offsets.handle((result, failure) -> () -> {
            OffsetFetchResponseGroup answer = new OffsetFetchResponseGroup();
            answer.groupId = group.groupId;
            if (failure != null) {
                answer.errorCode = call.code(BrokerException.of(failure).code());
                return answer;
            }
            answer.topics = new ArrayList<>();
            byTopic(result.partitions, offset -> offset.partition)
                    .forEach((name, committed) -> answer.topics.add(topic(name, committed, call)));
            answer.topics.addAll(unknown);
            return answer;
        });
    }

    private static OffsetFetchResponseTopics unknown(OffsetFetchRequestTopics asked, KafkaCall<?> call) {
        OffsetFetchResponseTopics topic = new OffsetFetchResponseTopics();
        topic.topicId = asked.topicId;
        topic.partitions = each(asked.partitionIndexes, OffsetFetchResponsePartitions::new, (index, partition) -> {
            partition.partitionIndex = index;
            partition.committedOffset = -1;
            partition.errorCode = call.code(ErrorCode.UNKNOWN_TOPIC_ID);
        });
        return topic;
    }

    private OffsetFetchResponseTopics topic(String name, List<OffsetFetch.Committed> committed, KafkaCall<?> call) {
        OffsetFetchResponseTopics topic = new OffsetFetchResponseTopics();
        topic.name = name;
        topic.topicId = topics.topicUuid(name).orElse(WireReader.ZERO_UUID);
        topic.partitions = each(committed, OffsetFetchResponsePartitions::new, (offset, partition) -> {
            partition.partitionIndex = offset.partition.partition();
            partition.committedOffset = offset.offset;
            partition.committedLeaderEpoch = offset.leaderEpoch;
            partition.metadata = offset.metadata;
            partition.errorCode = call.code(offset.error);
        });
        return topic;
    }

    /**
     * Below version 2 there is no error for the whole group: it stands with each partition. Without it the client would take
     * the answer for "no offsets", and begin at the start.
     */
    private static OffsetFetchResponse notFetched(
            OffsetFetchRequest request, KafkaCall<OffsetFetchResponse> call, BrokerException failure) {
        OffsetFetchResponse answer = new OffsetFetchResponse();
        short code = call.code(failure.code());
        if (call.version() >= SEVERAL_GROUPS) {
            answer.groups = each(request.groups, OffsetFetchResponseGroup::new, (asked, group) -> {
                group.groupId = asked.groupId;
                group.errorCode = code;
            });
        } else if (call.version() >= GROUP_ERROR) {
            answer.errorCode = code;
        } else {
            List<OffsetFetch.Committed> none =
                    partitions(request.topics, topic -> topic.name, topic -> topic.partitionIndexes).stream()
                            .map(partition -> new OffsetFetch.Committed(
                                    partition, Optional.empty(), -1, "", Optional.of(RpcError.of(failure))))
                            .toList();
            return fetched(new OffsetFetch.Result(none), call);
        }
        return answer;
    }
}
