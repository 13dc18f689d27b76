package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a client notices of topics that it may not use, or not any more. */
@Timeout(60)
final class HiddenTopicsTest {
    private static final int REFUSED = 29;

    @TempDir
    private Path data;

    private final Hiding hiding = new Hiding();
    private Broker broker;
    private RawClient client;

    /** Allows everything but what begins with {@code prefix}; and that can be written, if it is {@code writable}. */
    private static final class Hiding implements Authorizer {
        private final AtomicLong version = new AtomicLong();
        private volatile String prefix = "nothing";
        private volatile boolean writable = true;

        void hide(String next) {
            prefix = next;
            version.incrementAndGet();
        }

        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            return !name.startsWith(prefix) || (writable && operation == AclOperation.WRITE);
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            return version.get();
        }
    }

    @BeforeEach
    void startBroker() throws IOException {
        broker = Broker.start(
                BrokerConfig.of(Map.of("broker.id", "1", "port", "0", "data.dir", data.toString())),
                FileSystem.local(),
                BrokerClock.system(),
                Optional.empty(),
                new LoginPolicy(hiding, false, false));
        client = new RawClient(broker.address());
        client.call("createTopics", "{topics:[{name:'orders'},{name:'secret'}]}")
                .result();
    }

    @AfterEach
    void stopBroker() throws IOException {
        client.close();
        broker.close();
    }

    private JsonNode produce(String topic) throws IOException {
        return client.call("produce", "{partitions:[{topic:'" + topic + "',records:[{value:'1'}]}]}")
                .result();
    }

    @Test
    void aRefusedElementFailsAlone() throws IOException {
        hiding.writable = false;
        hiding.hide("secret");

        JsonNode written = client.call(
                        "produce",
                        "{partitions:[{topic:'secret',records:[{value:'1'}]},{topic:'orders',records:[{value:'1'}]}]}")
                .result()
                .get("partitions");
        JsonNode committed = client.call(
                        "offsetCommit",
                        "{groupId:'g',partitions:[{topic:'secret',partition:0,offset:0},"
                                + "{topic:'orders',partition:0,offset:1}]}")
                .result()
                .get("partitions");

        for (JsonNode elements : List.of(written, committed)) {
            assertThat(elements.get(0).path("error").path("code").asInt()).isEqualTo(REFUSED);
            assertThat(elements.get(1).has("error")).isFalse();
        }
    }

    @Test
    void nobodyLearnsWhetherAHiddenTopicExists() throws IOException {
        hiding.hide("secret");

        JsonNode all = client.call("metadata", "{}").result().get("topics");
        JsonNode named = client.call("metadata", "{topics:['secret','secret2'],autoCreate:true}")
                .result()
                .get("topics");

        assertThat(all.findValuesAsText("name")).contains("orders").doesNotContain("secret");
        assertThat(named.get(1).toString().replace("secret2", "secret"))
                .isEqualTo(named.get(0).toString())
                .contains("\"code\":" + REFUSED);
        assertThat(broker.state().registry().partitionCount("secret2")).isZero();
    }

    @Test
    void aGroupDoesNotTellTheNamesOfHiddenTopics() throws IOException {
        client.call("offsetCommit", "{groupId:'g',partitions:[{topic:'secret',partition:0,offset:0}]}")
                .result();
        hiding.hide("secret");

        String group = client.call("describeGroups", "{groups:['g']}").result().toString();

        assertThat(group).contains("\"code\":" + REFUSED).doesNotContain("secret");
    }

    @Test
    void aFetchThatWaitsAsksAgainWhenPermissionsHaveChanged() throws IOException {
        long waiting = client.send("fetch", "{maxWaitMs:30000,partitions:[{topic:'secret',partition:0,offset:0}]}");
        client.call("apiVersions", "{}").result(); // served after the fetch, which waits now
        hiding.hide("secret");

        produce("secret");

        assertThat(client.await(waiting).result().toString()).contains("\"code\":" + REFUSED);
    }

    @Test
    void aStreamEndsWhenItsTopicIsHidden() throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send(http.head("GET", "/topics/secret/stream?from=earliest") + "\r\n");
            assertThat(http.readHead().status()).isEqualTo(200);
            produce("secret");
            assertThat(http.readRecord().data()).contains("\"offset\":0");

            hiding.hide("secret");
            produce("secret");

            assertThat(http.readEvent().data()).contains("\"code\":" + REFUSED);
        }
    }

    @Test
    void aConsumerOfKafkaLosesATopicThatIsHidden() throws IOException {
        try (KafkaConsumer<String, String> consumer = consumer(Map.of())) {
            TopicPartition secret = new TopicPartition("secret", 0);
            consumer.assign(List.of(secret));
            consumer.seekToBeginning(List.of(secret));
            produce("secret");
            await().until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            hiding.hide("secret"); // though nothing new comes in its fetch session

            assertThatThrownBy(() -> {
                        while (true) {
                            consumer.poll(Duration.ofMillis(100));
                        }
                    })
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aRegularExpressionDoesNotFindHiddenTopics() {
        hiding.hide("secret");
        try (KafkaConsumer<String, String> consumer =
                consumer(Map.of("group.id", "readers", "group.protocol", "consumer"))) {
            consumer.subscribe(new SubscriptionPattern(".*"));

            await().until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return !consumer.assignment().isEmpty();
            });

            assertThat(consumer.assignment()).containsExactly(new TopicPartition("orders", 0));
        }
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", TestBroker.addressOf(broker));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
