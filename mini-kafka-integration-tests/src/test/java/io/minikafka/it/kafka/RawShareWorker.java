package io.minikafka.it.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareFetchRequest;

/** A member of a share group on one connection, which sends the requests that a test gives it. */
public final class RawShareWorker implements AutoCloseable {
    public static final int LONG_WAIT_MS = 40_000;
    private static final short VERSION = 2;

    private final RawKafka connection;
    private final String group;
    private final String member;
    private final Uuid topicId;

    public RawShareWorker(InetSocketAddress broker, String group, String member, Uuid topicId) throws IOException {
        this.connection = new RawKafka(broker);
        this.group = group;
        this.member = member;
        this.topicId = topicId;
    }

    /** A fetch that adds these partitions to the session, and does not wait. */
    public ShareFetchRequestData fetching(int epoch, int... partitions) {
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        IntStream.of(partitions)
                .forEach(index -> topic.partitions().add(new FetchPartition().setPartitionIndex(index)));
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch)
                .setMaxRecords(100)
                .setBatchSize(100);
        request.topics().add(topic);
        return request;
    }

    /** A fetch that gives the records from {@code first} to {@code last} of partition 0 this type. */
    public ShareFetchRequestData acknowledging(int epoch, long first, long last, int type) {
        ShareFetchRequestData request = fetching(epoch, 0);
        request.topics()
                .find(topicId)
                .partitions()
                .find(0)
                .setAcknowledgementBatches(List.of(new ShareFetchRequestData.AcknowledgementBatch()
                        .setFirstOffset(first)
                        .setLastOffset(last)
                        .setAcknowledgeTypes(List.of((byte) type))));
        return request;
    }

    public ShareFetchResponseData fetch(ShareFetchRequestData request) throws IOException {
        return (ShareFetchResponseData)
                connection.call(new ShareFetchRequest(request, VERSION)).data();
    }

    /** The error of the whole request. */
    public Errors error(ShareFetchRequestData request) throws IOException {
        return Errors.forCode(fetch(request).errorCode());
    }

    /** Waits for records of partition 0, and returns their ranges as {@code FIRST-LAST#DELIVERY_COUNT}. */
    public List<String> acquire(int epoch) throws IOException {
        return acquire(fetching(epoch, 0));
    }

    public List<String> acquire(ShareFetchRequestData request) throws IOException {
        return partition(fetch(request.setMaxWaitMs(LONG_WAIT_MS))).acquiredRecords().stream()
                .map(range -> range.firstOffset() + "-" + range.lastOffset() + "#" + range.deliveryCount())
                .toList();
    }

    public static ShareFetchResponseData.PartitionData partition(ShareFetchResponseData response) {
        return response.responses().iterator().next().partitions().get(0);
    }

    public static AcknowledgementBatch batch(long first, long last, int... types) {
        List<Byte> bytes = new ArrayList<>();
        IntStream.of(types).forEach(type -> bytes.add((byte) type));
        return new AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(bytes);
    }

    /** Of partition 0. */
    public ShareAcknowledgeResponseData send(int epoch, AcknowledgementBatch... batches) throws IOException {
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(topicId);
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(batches)));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch);
        request.topics().add(topic);
        return (ShareAcknowledgeResponseData)
                connection.call(new ShareAcknowledgeRequest(request, VERSION)).data();
    }

    /** The error of the whole request, or else that of the partition. */
    public Errors acknowledge(int epoch, AcknowledgementBatch... batches) throws IOException {
        ShareAcknowledgeResponseData response = send(epoch, batches);
        return Errors.forCode(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.responses().find(topicId).partitions().get(0).errorCode());
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
