package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.FetchSession;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.Messages.Setter;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.records.OffsetSearch;
import io.minikafka.broker.records.ReaderEpochs;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.ListOffsetsRequest;
import io.minikafka.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.minikafka.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.minikafka.wire.message.ListOffsetsResponse;
import io.minikafka.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.minikafka.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.minikafka.wire.message.OffsetForLeaderEpochRequest;
import io.minikafka.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.minikafka.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.minikafka.wire.message.OffsetForLeaderEpochResponse;
import io.minikafka.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.minikafka.wire.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.OptionalLong;
import java.util.Set;

/** ListOffsets and OffsetForLeaderEpoch: finds offsets by time, by place and by leader epoch. */
record OffsetApi(TopicRegistry topics) {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    /** By the timestamp without its sign: the first version of ListOffsets in which a client may ask for it. */
    private static final int[] FIRST_VERSION = {0, 1, 1, 7, 8, 9, 11};

    /** From this version of ListOffsets on the answer has them. */
    private static final int LEADER_EPOCHS = 4;

    private static final TimestampOffset NOTHING = new TimestampOffset(-1, -1);

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                ListOffsetsRequest.API,
                this::listOffsets,
                (request, call, failure) ->
                        listed(request, (topic, asked, answer) -> answer.errorCode = call.code(failure.code())));
        handlers.add(
                OffsetForLeaderEpochRequest.API,
                (request, call) -> call.run(call.cost(), () -> findEpochEnds(request, call)),
                (request, call, failure) ->
                        epochEnds(request, (topic, asked, answer) -> answer.errorCode = call.code(failure.code())));
    }

    private void listOffsets(ListOffsetsRequest request, KafkaCall<ListOffsetsResponse> call) {
        boolean searches = request.topics.stream()
                .flatMap(topic -> topic.partitions.stream())
                .anyMatch(asked -> asked.timestamp >= 0 || asked.timestamp == MAX_TIMESTAMP);
        OffsetSearch search = new OffsetSearch("ListOffsets");
        call.run(searches ? Cost.FEW_RECORDS : call.cost(), () -> find(request, call, search));
    }

    private void find(ListOffsetsRequest request, KafkaCall<ListOffsetsResponse> call, OffsetSearch search) {
        search.beginSlice(call.client().mayTakeLong());
        IsolationLevel isolation = FetchSession.isolation(request.isolationLevel);
        Set<TopicPartition> repeated = Elements.repeated(request.topics.stream()
                .flatMap(topic ->
                        topic.partitions.stream().map(asked -> new TopicPartition(topic.name, asked.partitionIndex))));
        ListOffsetsResponse response = listed(request, (topic, asked, answer) -> {
            try {
                TopicPartition id = new TopicPartition(topic.name, asked.partitionIndex);
                if (repeated.contains(id)) {
                    throw Elements.namedTwice("partition " + id);
                }
                Partition partition = partition(call, id, asked.currentLeaderEpoch);
                checkTimestamp(asked.timestamp, call.version());
                TimestampOffset found = find(partition, asked.timestamp, isolation, search);
                if (call.version() >= LEADER_EPOCHS && found.offset() >= 0) {
                    answer.leaderEpoch = partition.leaderEpochAt(found.offset());
                }
                answer.offset = found.offset();
                answer.timestamp = found.timestamp();
            } catch (BrokerException e) {
                answer.errorCode = call.code(e.code());
            } catch (YieldException e) {
                search.defer(e);
            }
        });
        search.yieldIfDeferred();
        call.reply(response);
    }

    private Partition partition(KafkaCall<?> call, TopicPartition id, int currentLeaderEpoch) {
        Partition partition = topics.partition(call.client().access(), AclOperation.DESCRIBE, id);
        partition.requireInService();
        ReaderEpochs.check(partition, currentLeaderEpoch);
        return partition;
    }

    /** Negative timestamps stand for certain offsets. */
    private static void checkTimestamp(long timestamp, int version) {
        if (timestamp < 0 && (timestamp <= -FIRST_VERSION.length || version < FIRST_VERSION[(int) -timestamp])) {
            throw BrokerException.ofElement(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "timestamp " + timestamp + " in version " + version + " of ListOffsets");
        }
    }

    private static TimestampOffset find(
            Partition partition, long timestamp, IsolationLevel isolation, OffsetSearch search) {
        if (timestamp == LATEST) {
            return new TimestampOffset(-1, partition.latestOffset(isolation));
        }
        if (timestamp == EARLIEST) {
            return new TimestampOffset(-1, partition.records().earliestOffset());
        }
        if (timestamp == EARLIEST_LOCAL) {
            return new TimestampOffset(-1, partition.log().logStartOffset());
        }
        if (timestamp == LATEST_TIERED) {
            OptionalLong end = partition.records().endOfRemoteSegments();
            return end.isEmpty() ? NOTHING : new TimestampOffset(-1, end.getAsLong() - 1);
        }
        if (timestamp == EARLIEST_PENDING_UPLOAD) {
            long pending = partition.records().endOfRemoteSegments().orElseGet(partition.records()::earliestOffset);
            return partition.records().isTiered() && pending < partition.latestOffset(isolation)
                    ? new TimestampOffset(-1, pending)
                    : NOTHING;
        }
        return (timestamp == MAX_TIMESTAMP ? search.latest(partition) : search.firstAt(partition, timestamp, isolation))
                .orElse(NOTHING);
    }

    private static ListOffsetsResponse listed(
            ListOffsetsRequest request,
            Setter<ListOffsetsTopic, ListOffsetsPartition, ListOffsetsPartitionResponse> outcome) {
        return new ListOffsetsResponse(each(request.topics, ListOffsetsTopicResponse::new, (topic, answer) -> {
            answer.name = topic.name;
            answer.partitions = each(topic.partitions, ListOffsetsPartitionResponse::new, (asked, partition) -> {
                partition.partitionIndex = asked.partitionIndex;
                outcome.set(topic, asked, partition);
            });
        }));
    }

    private static OffsetForLeaderEpochResponse epochEnds(
            OffsetForLeaderEpochRequest request,
            Setter<OffsetForLeaderTopic, OffsetForLeaderPartition, EpochEndOffset> outcome) {
        return new OffsetForLeaderEpochResponse(each(
                request.topics, OffsetForLeaderTopicResult::new, (topic, answer) -> {
                    answer.topic = topic.topic;
                    answer.partitions = each(topic.partitions, EpochEndOffset::new, (asked, partition) -> {
                        partition.partition = asked.partition;
                        outcome.set(topic, asked, partition);
                    });
                }));
    }

    private void findEpochEnds(OffsetForLeaderEpochRequest request, KafkaCall<OffsetForLeaderEpochResponse> call) {
        call.reply(epochEnds(request, (topic, asked, answer) -> {
            try {
                TopicPartition id = new TopicPartition(topic.topic, asked.partition);
                Partition partition = partition(call, id, asked.currentLeaderEpoch);
                if (asked.leaderEpoch == partition.leaderEpoch()) {
                    answer.leaderEpoch = asked.leaderEpoch;
                    answer.endOffset = partition.highWatermark();
                } else if (asked.leaderEpoch >= 0 && asked.leaderEpoch < partition.leaderEpoch()) {
                    EpochEnd end = partition.log().epochs().endOf(asked.leaderEpoch);
                    answer.leaderEpoch = end.epoch();
                    answer.endOffset = end.endOffset();
                }
            } catch (BrokerException e) {
                answer.errorCode = call.code(e.code());
            }
        }));
    }
}
