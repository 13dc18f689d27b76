package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.ListConfigResourcesRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

/** Every version that is offered, because older clients use older ones. */
final class KafkaVersionsTest extends KafkaTestBase {
    /** Requests that succeed in this order, as often as they are sent. */
    private static Stream<AbstractRequest.Builder<?>> requests() {
        ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        return Stream.of(
                new CreateTopicsRequest.Builder(new CreateTopicsRequestData()
                        .setTopics(new CreateTopicsRequestData.CreatableTopicCollection(List.of(new CreatableTopic()
                                        .setName("orders")
                                        .setNumPartitions(1)
                                        .setReplicationFactor((short) 1))
                                .iterator()))),
                new CreatePartitionsRequest.Builder(new CreatePartitionsRequestData()
                        .setTopics(new CreatePartitionsRequestData.CreatePartitionsTopicCollection(
                                List.of(new CreatePartitionsTopic()
                                                .setName("orders")
                                                .setCount(2)
                                                .setAssignments(null))
                                        .iterator()))),
                new DeleteRecordsRequest.Builder(new DeleteRecordsRequestData()
                        .setTopics(List.of(new DeleteRecordsTopic()
                                .setName("orders")
                                .setPartitions(List.of(new DeleteRecordsPartition().setOffset(-1)))))),
                new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData()
                        .setIncludeSynonyms(true)
                        .setResources(List.of(
                                new DescribeConfigsResource()
                                        .setResourceType(orders.type().id())
                                        .setResourceName("orders")
                                        .setConfigurationKeys(null),
                                new DescribeConfigsResource()
                                        .setResourceType(ConfigResource.Type.BROKER.id())
                                        .setResourceName("1")
                                        .setConfigurationKeys(null)))),
                new AlterConfigsRequest.Builder(
                        Map.of(
                                orders,
                                new AlterConfigsRequest.Config(
                                        List.of(new AlterConfigsRequest.ConfigEntry("retention.ms", "5")))),
                        false),
                new IncrementalAlterConfigsRequest.Builder(
                        Map.of(orders, List.of(new AlterConfigOp(new ConfigEntry("segment.ms", "5"), OpType.SET))),
                        false),
                new DescribeLogDirsRequest.Builder(new DescribeLogDirsRequestData().setTopics(null)),
                new ListPartitionReassignmentsRequest.Builder(new ListPartitionReassignmentsRequestData()),
                new ListConfigResourcesRequest.Builder(new ListConfigResourcesRequestData()
                        .setResourceTypes(List.of(ConfigResource.Type.CLIENT_METRICS.id()))),
                new DescribeQuorumRequest.Builder(
                        DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0))),
                new DescribeClusterRequest.Builder(new DescribeClusterRequestData()),
                new DescribeTopicPartitionsRequest.Builder(List.of("orders")),
                new DescribeClientQuotasRequest.Builder(ClientQuotaFilter.all()),
                new DescribeAclsRequest.Builder(AclBindingFilter.ANY),
                new DeleteTopicsRequest.Builder(new DeleteTopicsRequestData().setTopicNames(List.of("orders"))));
    }

    @Test
    void everyVersionIsAnswered() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            for (int step = 0; step < 8; step++) {
                int version = step;
                for (AbstractRequest.Builder<?> builder : requests().toList()) {
                    short lowest = builder.oldestAllowedVersion();
                    short highest = builder.latestAllowedVersion();
                    AbstractRequest request = builder.build((short) Math.min(Math.max(version, lowest), highest));

                    Errors expected =
                            builder instanceof DescribeAclsRequest.Builder ? Errors.SECURITY_DISABLED : Errors.NONE;
                    assertThat(client.call(request).errorCounts())
                            .as("%s in version %d", request.apiKey(), request.version())
                            .allSatisfy((error, count) -> assertThat(error).isEqualTo(expected));
                }
            }
        }
    }

    /**
     * Some clients never ask which versions there are: each may be the first request. Most of these requests are refused,
     * since they name nothing, but the client has to be able to read that.
     */
    @Test
    void everyVersionMayComeFirstAndHasAnAnswerThatItsClientCanRead() throws IOException {
        ApiVersionsResponse offer;
        try (RawKafka client = new RawKafka(broker().address())) {
            offer = (ApiVersionsResponse) client.call(new ApiVersionsRequest.Builder().build());
        }
        for (ApiVersion offered : offer.data().apiKeys()) {
            ApiKeys api = ApiKeys.forId(offered.apiKey());
            short lowest = (short) Math.max(offered.minVersion(), api.oldestVersion()); // those below are not served
            for (short version = lowest; version <= offered.maxVersion(); version++) {
                ApiMessage request = ApiMessageType.fromApiKey(offered.apiKey()).newRequest();
                if (request instanceof ProduceRequestData produce) {
                    produce.setAcks((short) -1); // or there is no answer
                }
                RequestHeader header = new RequestHeader(api, version, "raw", version);
                try (RawKafka client = new RawKafka(broker().address())) {
                    client.send(RequestUtils.serialize(header.data(), header.headerVersion(), request, version));
                    assertThat(AbstractResponse.parseResponse(client.readFrame(), header)
                                    .errorCounts())
                            .as("%s in version %d", api, version)
                            .doesNotContainKey(Errors.UNKNOWN_SERVER_ERROR);
                }
            }
        }
    }
}
