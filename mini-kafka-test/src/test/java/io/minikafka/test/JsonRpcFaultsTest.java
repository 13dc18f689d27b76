package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** The same faults for clients that speak JSON-RPC. */
@MiniKafkaTest(topics = {"orders", "bills"})
final class JsonRpcFaultsTest {
    private static final String PRODUCE = "{partitions:[{topic:'orders',records:[{value:'v'}]}]}";

    private final MiniKafka kafka;

    JsonRpcFaultsTest(MiniKafka kafka) {
        this.kafka = kafka;
    }

    private RawClient connect() throws IOException {
        String[] address = kafka.bootstrapServers().split(":", 2);
        return new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    }

    private static int code(RawClient.Answer answer, String element) {
        return answer.result().at(element + "/error/code").asInt();
    }

    private int written() throws IOException {
        try (RawClient client = connect()) {
            return client.call("listOffsets", "{partitions:[{topic:'orders',partition:0,timestamp:'latest'}]}")
                    .result()
                    .at("/partitions/0/offset")
                    .asInt();
        }
    }

    @Test
    void aFetchIsServedThoughItsClassesHaveConstants() throws IOException {
        kafka.send("orders", "ann", "one coffee");
        try (RawClient client = connect()) {
            RawClient.Answer fetched =
                    client.call("fetch", "{partitions:[{topic:'orders',partition:0,offset:" + (written() - 1) + "}]}");

            assertThat(fetched.result().at("/partitions/0/highWatermark").asInt())
                    .isPositive();
        }
    }

    @Test
    void anErrorIsThatOfEachElement() throws IOException {
        kafka.faults().on("Produce").topic("orders").fail(KafkaError.NOT_ENOUGH_REPLICAS);
        kafka.faults().on("Metadata").topic("orders").fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);
        kafka.faults().on("InitProducerId").fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
        try (RawClient client = connect()) {
            assertThat(code(client.call("produce", PRODUCE), "/partitions/0"))
                    .isEqualTo(KafkaError.NOT_ENOUGH_REPLICAS.code());
            assertThat(code(client.call("metadata", "{topics:['orders']}"), "/topics/0"))
                    .isEqualTo(KafkaError.TOPIC_AUTHORIZATION_FAILED.code());
            assertThat(client.call("initProducerId", "{}").code())
                    .isEqualTo(KafkaError.CLUSTER_AUTHORIZATION_FAILED.code());
            assertThat(client.call("produce", PRODUCE.replace("orders", "bills"))
                            .result())
                    .isNotNull();
        }
    }

    @Test
    void aRequestIsServedTwiceOrItsAnswerIsLost() throws IOException {
        int before = written();
        kafka.faults().on("Produce").times(1).repeat();
        kafka.faults().on("Produce").times(1).loseAnswer();
        kafka.faults().on("Produce").times(1).disconnect();
        try (RawClient client = connect()) {
            client.call("produce", PRODUCE).result();
            assertThat(written()).isEqualTo(before + 2);
            assertThatThrownBy(() -> client.call("produce", PRODUCE)).isInstanceOf(IOException.class);
        }
        assertThat(written()).isEqualTo(before + 3);
        try (RawClient client = connect()) {
            assertThatThrownBy(() -> client.call("produce", PRODUCE)).isInstanceOf(IOException.class);
        }
        assertThat(written()).isEqualTo(before + 3);
    }

    @Test
    void aMovedLeaderAnswersAgainAfterARequestForMetadata() throws IOException {
        try (RawClient client = connect()) {
            kafka.faults().moveLeader("orders", 0);

            assertThat(code(client.call("produce", PRODUCE), "/partitions/0"))
                    .isEqualTo(KafkaError.NOT_LEADER_OR_FOLLOWER.code());
            assertThat(client.call("metadata", "{topics:['orders']}")
                            .result()
                            .at("/topics/0/partitions/0/leaderEpoch")
                            .asInt())
                    .isPositive();
            client.call("produce", PRODUCE).result();
        }
    }

    @Test
    void aClientKeepsItsIdWhenItAsksForVersionsAgain() throws IOException {
        kafka.faults().on("InitProducerId").client("me").fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);

        try (RawClient client = connect()) {
            client.call("apiVersions", "{client:{name:'mini-kafka-java (me)'}}").result();
            client.call("apiVersions", "{}").result();

            assertThat(client.call("initProducerId", "{}").code())
                    .isEqualTo(KafkaError.CLUSTER_AUTHORIZATION_FAILED.code());
        }
    }
}
