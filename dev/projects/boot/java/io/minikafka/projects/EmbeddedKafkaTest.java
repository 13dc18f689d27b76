package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.ContainerTestUtils;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@DirtiesContext
@EmbeddedKafka(
        topics = {"${shop.topic}", "bills"},
        brokerProperties = {"log.dir=/no/such/folder", "port=9092", "log.cleaner.enable=false"},
        brokerPropertiesLocation = "classpath:broker.properties",
        bootstrapServersProperty = "spring.kafka.bootstrap-servers")
class EmbeddedKafkaTest {
    @Autowired
    private EmbeddedKafkaBroker broker;

    @Test
    void theApplicationUsesTheBroker(@Autowired Shop shop, @Autowired KafkaListenerEndpointRegistry listeners)
            throws Exception {
        ContainerTestUtils.waitForAssignment(listeners.getListenerContainer("billing"), 2);

        assertThat(shop.order("one tea")).isEqualTo("one tea");
        assertThat(broker.getPartitionsPerTopic()).isEqualTo(2);
    }

    @Test
    void theAddressIsAPropertyOfTheContextAndOfTheSystem(@Value("${spring.embedded.kafka.brokers}") String servers) {
        assertThat(broker.getBrokersAsString())
                .isEqualTo(servers)
                .isEqualTo(System.getProperty("spring.embedded.kafka.brokers"))
                .isEqualTo(System.getProperty("spring.kafka.bootstrap-servers"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void recordsStayFromOneTestToTheNext(int earlier) throws Exception {
        Clients.send(broker.getBrokersAsString(), "bills");

        try (var all = consumer("all-" + earlier);
                var later = consumer("later-" + earlier)) {
            broker.consumeFromAnEmbeddedTopic(all, "bills");
            broker.consumeFromAnEmbeddedTopic(later, true, "bills");
            assertThat(KafkaTestUtils.getRecords(all)).hasSize(2 * earlier + 1);
            long offset = Clients.send(broker.getBrokersAsString(), "bills");
            assertThat(KafkaTestUtils.getSingleRecord(later, "bills").offset()).isEqualTo(offset);
            assertThatThrownBy(() -> broker.consumeFromAnEmbeddedTopic(all, "unknown")).hasMessageContaining("unknown");
        }
    }

    @Test
    void topicsCanBeAdded() throws Exception {
        broker.addTopics(new NewTopic("five", 5, (short) 1));

        assertThat(Clients.partitions(broker.getBrokersAsString(), "five")).hasSize(5);
        assertThat(broker.addTopicsWithResults("two", "five"))
                .containsEntry("two", null)
                .hasEntrySatisfying("five", failure -> assertThat(failure).hasCauseInstanceOf(TopicExistsException.class));
        assertThatThrownBy(() -> broker.addTopics("two")).isInstanceOf(KafkaException.class);
        assertThatThrownBy(() -> broker.addTopics(new NewTopic("copied", 1, (short) 2))).hasMessageContaining("replication factor 2");
        assertThat(broker.getTopics()).containsExactlyInAnyOrder("orders", "bills", "five", "two");
    }

    private Consumer<Integer, String> consumer(String group) {
        return new KafkaConsumer<>(KafkaTestUtils.consumerProps(broker.getBrokersAsString(), group, "false"));
    }
}
