package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.AlterClientQuotasResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that name a thing twice. Kafka's own admin client sends none, but other clients do. */
final class KafkaRepeatedNamesTest extends KafkaTestBase {
    private static final short OK = 0;
    private static final short INVALID = Errors.INVALID_REQUEST.code();

    private RawKafka client;

    @BeforeEach
    void createTopics() throws IOException {
        client = new RawKafka(broker().address());
        create("a", "b", "c", "d");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
    }

    private CreateTopicsResponse create(String... names) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (String name : names) {
            request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1));
        }
        return (CreateTopicsResponse) client.call(new CreateTopicsRequest.Builder(request).build());
    }

    private Stream<Integer> partitionsOf(String... topics) {
        return Stream.of(topics).map(broker().state().registry()::partitionCount);
    }

    private DeleteTopicState byId(String topic) {
        return new DeleteTopicState()
                .setTopicId(Uuid.fromString(
                        broker().state().registry().topicId(topic).orElseThrow()));
    }

    private static DeleteTopicState byName(String topic) {
        return new DeleteTopicState().setName(topic);
    }

    @Test
    void aTopicThatIsNamedTwiceIsNotCreated() throws IOException {
        assertThat(create("x", "y", "x").data().topics())
                .map(topic -> tuple(topic.name(), topic.errorCode()))
                .containsExactly(tuple("x", INVALID), tuple("y", OK));
        assertThat(partitionsOf("x", "y")).containsExactly(0, 1);
    }

    @Test
    void aTopicThatIsNamedTwiceGetsNoPartitions() throws IOException {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        for (String name : List.of("a", "b", "a")) {
            request.topics()
                    .add(new CreatePartitionsTopic().setName(name).setCount(2).setAssignments(null));
        }

        var response = (CreatePartitionsResponse) client.call(new CreatePartitionsRequest.Builder(request).build());

        assertThat(response.data().results())
                .map(topic -> tuple(topic.name(), topic.errorCode()))
                .containsExactly(tuple("a", INVALID), tuple("b", OK));
        assertThat(partitionsOf("a", "b")).containsExactly(1, 2);
    }

    @Test
    void aTopicThatIsNamedTwiceByNameOrIdIsNotDeleted() throws IOException {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                .setTopics(
                        List.of(byName("a"), byName("a"), byId("b"), byId("b"), byName("c"), byId("c"), byName("d")));

        var response = (DeleteTopicsResponse) client.call(new DeleteTopicsRequest.Builder(request).build());

        assertThat(response.data().responses())
                .map(topic -> topic.errorCode())
                .containsExactly(INVALID, INVALID, INVALID, INVALID, OK);
        assertThat(partitionsOf("a", "b", "c", "d")).containsExactly(1, 1, 1, 0);
    }

    @Test
    void aClientThatIsNamedTwiceGetsNoQuota() throws IOException {
        List<ClientQuotaAlteration> changes = Stream.of("x", "y", "x")
                .map(id -> new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, id)),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0))))
                .toList();

        var response =
                (AlterClientQuotasResponse) client.call(new AlterClientQuotasRequest.Builder(changes, false).build());

        assertThat(response.data().entries()).map(entry -> entry.errorCode()).containsExactly(INVALID, OK);
        var quotas = (DescribeClientQuotasResponse)
                client.call(new DescribeClientQuotasRequest.Builder(ClientQuotaFilter.all()).build());
        assertThat(quotas.data().entries())
                .map(entry -> entry.entity().get(0).entityName())
                .containsExactly("y");
    }

    @Test
    void theLastOffsetCountsIfRecordsOfAPartitionAreDeletedTwice() throws IOException {
        SimpleRecord record = new SimpleRecord(new byte[1]);
        client.produce(
                "a",
                MemoryRecords.withRecords(Compression.NONE, record, record, record)
                        .buffer());
        DeleteRecordsRequestData request = new DeleteRecordsRequestData()
                .setTopics(List.of(new DeleteRecordsTopic()
                        .setName("a")
                        .setPartitions(List.of(
                                new DeleteRecordsPartition().setOffset(3),
                                new DeleteRecordsPartition().setOffset(1)))));

        var response = (DeleteRecordsResponse) client.call(new DeleteRecordsRequest.Builder(request).build());

        assertThat(response.data().topics().find("a").partitions())
                .map(partition -> partition.lowWatermark())
                .containsExactly(1L);
    }

    @Test
    void aPartitionThatIsNamedTwiceGetsNoOffset() throws IOException {
        List<ListOffsetsTopic> topics = Stream.of("a", "b", "a")
                .map(name -> new ListOffsetsTopic()
                        .setName(name)
                        .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1))))
                .toList();

        var response = (ListOffsetsResponse)
                client.call(ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                        .setTargetTimes(topics)
                        .build());

        assertThat(response.topics())
                .map(topic -> topic.partitions().get(0).errorCode())
                .containsExactly(INVALID, OK, INVALID);
    }
}
