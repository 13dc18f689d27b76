package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TxnOffsetCommit 6 names topics by id, and has errors of its own for a missing group and a stale member. */
final class KafkaTxnOffsetCommitTest extends KafkaTestBase {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";

    private Admin admin;
    private RawKafka client;
    private Uuid topicId;
    private TxnOffsetCommitRequestData request;

    @BeforeEach
    void startProducer() throws Exception {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
        client = new RawKafka(broker().address());
        topicId = createTopic();
        var producer = admin.fenceProducers(List.of("till"));
        request = new TxnOffsetCommitRequestData()
                .setTransactionalId("till")
                .setProducerId(producer.producerId("till").get())
                .setProducerEpoch(producer.epochId("till").get())
                .setGroupId(GROUP);
    }

    @AfterEach
    void closeClients() throws IOException {
        client.close();
        admin.close();
    }

    @Test
    void theIdOfADeletedTopicCommitsNothingForItsSuccessor() throws Exception {
        admin.deleteTopics(List.of(TOPIC)).all().get();
        Uuid successor = createTopic();

        Map<Uuid, Errors> errors = commit(6, topic(topicId, 0), topic(successor, 1), topic(Uuid.ZERO_UUID, 0));
        commitTransaction();

        assertThat(errors)
                .containsExactly(
                        entry(topicId, Errors.UNKNOWN_TOPIC_ID),
                        entry(successor, Errors.NONE),
                        entry(Uuid.ZERO_UUID, Errors.UNKNOWN_TOPIC_ID));
        assertThat(admin.listConsumerGroupOffsets(GROUP)
                        .partitionsToOffsetAndMetadata()
                        .get())
                .containsExactly(entry(new TopicPartition(TOPIC, 1), new OffsetAndMetadata(7)));
    }

    @ParameterizedTest
    @CsvSource({"5, ILLEGAL_GENERATION", "6, GROUP_ID_NOT_FOUND"})
    void aMemberOfAMissingGroupGetsTheErrorOfItsVersion(int version, Errors expected) throws IOException {
        request.setMemberId("a").setGenerationIdOrMemberEpoch(1);

        assertThat(commit(version, topic(topicId, 0)).values()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, ILLEGAL_GENERATION", "6, STALE_MEMBER_EPOCH"})
    void aMemberWithAWrongEpochGetsTheErrorOfItsVersion(int version, Errors expected) throws IOException {
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("a")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
        var joined = (ConsumerGroupHeartbeatResponseData)
                client.call(new ConsumerGroupHeartbeatRequest.Builder(join).build())
                        .data();
        request.setMemberId("a").setGenerationIdOrMemberEpoch(joined.memberEpoch() + 1);

        assertThat(commit(version, topic(topicId, 0)).values()).containsExactly(expected);
    }

    private Uuid createTopic() throws Exception {
        return admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1)))
                .topicId(TOPIC)
                .get();
    }

    private static TxnOffsetCommitRequestTopic topic(Uuid id, int partition) {
        return new TxnOffsetCommitRequestTopic()
                .setName(TOPIC)
                .setTopicId(id)
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(7)));
    }

    /** The error of each topic's partition, by the id in the response. */
    private Map<Uuid, Errors> commit(int version, TxnOffsetCommitRequestTopic... topics) throws IOException {
        request.setTopics(List.of(topics));
        var response = (TxnOffsetCommitResponseData) client.call(new TxnOffsetCommitRequest(request, (short) version))
                .data();
        Map<Uuid, Errors> errors = new LinkedHashMap<>();
        response.topics()
                .forEach(topic -> errors.put(
                        topic.topicId(),
                        Errors.forCode(topic.partitions().get(0).errorCode())));
        return errors;
    }

    private void commitTransaction() throws Exception {
        var end = new EndTxnRequestData()
                .setTransactionalId(request.transactionalId())
                .setProducerId(request.producerId())
                .setProducerEpoch(request.producerEpoch())
                .setCommitted(true);
        assertThat(client.call(new EndTxnRequest.Builder(end, true).build()).errorCounts())
                .containsOnlyKeys(Errors.NONE);
        await().until(() -> !admin.listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get()
                .isEmpty());
    }
}
