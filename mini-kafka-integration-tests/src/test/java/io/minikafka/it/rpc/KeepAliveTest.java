package io.minikafka.it.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.Firewall;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The notifications by which clients tell a slow request from a dead connection. */
@Timeout(120)
final class KeepAliveTest {
    private static final String HOUR = "3600000";

    @TempDir
    Path data;

    @Test
    void onlyAClientThatHasAskedAndWaitsGetsThemAndAnIdleOneIsStillClosed() throws Exception {
        try (Broker broker = TestBroker.start(data, "connections.max.idle.ms=1500");
                RawClient asking = new RawClient(broker.address());
                RawClient other = new RawClient(broker.address());
                RawClient idle = new RawClient(broker.address())) {
            asking.call("apiVersions", "{'keepAlive':true}");
            idle.call("apiVersions", "{'keepAlive':true}");
            other.call("createTopics", "{'topics':[{'name':'orders','partitions':1}]}")
                    .result();
            String poll = "{'maxWaitMs':" + HOUR
                    + ",'minBytes':1,'partitions':[{'topic':'orders','partition':0,'offset':0}]}";

            other.send("fetch", poll);
            asking.send("fetch", poll);

            assertThat(RawClient.Answer.of(asking.readFrame()).envelope().toString())
                    .contains("\"method\":\"keepAlive\"");
            assertThat(other.hasUnread()).isFalse();
            assertThat(idle.notifications).hasSize(1);
            assertThat(idle.isAtEnd()).isTrue();
        }
    }

    /** The timeouts are an hour long, so they are not what ends the connections. */
    @Test
    @Tag("process")
    void clientsReplaceConnectionsThatAFirewallHasForgotten() throws Exception {
        Broker[] broker = new Broker[1];
        try (Firewall firewall = new Firewall(() -> broker[0].address());
                Broker started =
                        TestBroker.start(data, "advertised.host=127.0.0.1", "advertised.port=" + firewall.port())) {
            broker[0] = started;
            Clients clients = new Clients(firewall.address());
            try (MiniKafkaProducer<String, String> producer =
                            clients.producer("request.timeout.ms", HOUR, "delivery.timeout.ms", HOUR + "0");
                    MiniKafkaConsumer<String, String> consumer = clients.consumer(
                            "group.id", "billing", "request.timeout.ms", HOUR, "fetch.max.wait.ms", "600000")) {
                producer.send(new ProducerRecord<>("orders", "before")).get();
                consumer.subscribe(List.of("orders"));
                assertThat(next(consumer)).containsExactly("before");

                firewall.forget();

                producer.send(new ProducerRecord<>("orders", "after")).get();
                assertThat(next(consumer)).containsExactly("after");
                consumer.commitSync();
            }
        }
    }

    private static List<String> next(MiniKafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        while (values.isEmpty()) {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
        }
        return values;
    }
}
