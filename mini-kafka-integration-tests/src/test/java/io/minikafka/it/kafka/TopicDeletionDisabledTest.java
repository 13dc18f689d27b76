package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.junit.jupiter.api.Test;

final class TopicDeletionDisabledTest extends KafkaTestBase {
    private static final String SETTING = "delete.topic.enable";

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of(SETTING, "false");
    }

    @Test
    void noProtocolDeletesATopic() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
                RawKafka old = new RawKafka(broker().address());
                RawClient rpc = new RawClient(broker().address());
                RawHttp http = new RawHttp(broker().address())) {
            Uuid id = admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .topicId("orders")
                    .get();

            for (TopicCollection topics :
                    List.of(TopicCollection.ofTopicNames(List.of("orders")), TopicCollection.ofTopicIds(List.of(id)))) {
                assertThatThrownBy(() -> admin.deleteTopics(topics).all().get())
                        .hasCauseInstanceOf(TopicDeletionDisabledException.class)
                        .hasMessageContaining(SETTING + "=false");
            }
            DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopicNames(List.of("orders"));
            assertThat(old.call(new DeleteTopicsRequest.Builder(request).build((short) 2))
                            .errorCounts())
                    .containsOnlyKeys(Errors.INVALID_REQUEST);
            String params = "{\"topics\":[\"orders\"]}";
            for (JsonNode result : List.of(
                    rpc.call("deleteTopics", params).result(),
                    http.rpc("deleteTopics", params).get("result"))) {
                assertThat(result.at("/topics/0/error/code").asInt()).isEqualTo(73);
            }

            assertThat(admin.listTopics().names().get()).contains("orders");
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            assertThat(admin.describeConfigs(List.of(broker))
                            .all()
                            .get()
                            .get(broker)
                            .get(SETTING)
                            .value())
                    .isEqualTo("false");
        }
    }
}
