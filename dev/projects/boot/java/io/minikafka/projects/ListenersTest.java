package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

class ListenersTest {
    private final List<EmbeddedKafkaBroker> started = new ArrayList<>();

    @AfterEach
    void destroy() {
        started.forEach(EmbeddedKafkaBroker::destroy);
    }

    @Test
    void aFixedPortIsObeyedUnlessItIsTaken() throws Exception {
        String address = "localhost:" + Clients.freePort();
        Map<String, String> settings = Map.of("listeners", "PLAINTEXT://" + address + ",CONTROLLER://localhost:9093");

        assertThat(start(settings)).isEqualTo(address);
        Clients.send(address, "orders");
        assertThat(Clients.partitions(address, "orders")).hasSize(3);
        assertThat(Clients.send(start(settings), "orders")).isZero();
    }

    @Test
    void theListenerOfKraftCanHaveUsers() throws Exception {
        String servers = start(Map.of(
                "listener.security.protocol.map", "EXTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.controller.plain.sasl.jaas.config", Clients.PLAIN + "user_node=key;",
                "listener.name.external.plain.sasl.jaas.config", Clients.PLAIN + "user_ann=secret;"));

        assertThat(Clients.sendAsAnn(servers, "secret")).isZero();
        assertThatThrownBy(() -> Clients.sendAsAnn(servers, "guess")).hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    private String start(Map<String, String> settings) {
        EmbeddedKafkaBroker broker = new EmbeddedKafkaKraftBroker(1, 3).brokerProperties(settings);
        started.add(broker);
        broker.afterPropertiesSet();
        return broker.getBrokersAsString();
    }
}
