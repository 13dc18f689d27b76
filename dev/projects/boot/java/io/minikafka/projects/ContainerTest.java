package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.KafkaContainer;

class ContainerTest {
    private final KafkaContainer kafka = new KafkaContainer("apache/kafka:4.3.1");

    @AfterEach
    void stop() {
        kafka.stop();
    }

    @Test
    void itStartsEmptyAtAFixedPort() throws Exception {
        int port = Clients.freePort();
        kafka.setPortBindings(List.of(port + ":9092"));

        for (int run = 0; run < 2; run++) {
            assertThat(kafka.isRunning()).isFalse();
            kafka.start();
            assertThat(kafka.getFirstMappedPort()).isEqualTo(port);
            assertThat(Clients.send(kafka.getHost() + ":" + port, "orders")).isZero();
            kafka.stop();
        }
    }

    @Test
    void itStopsIfTheSetUpOfASubclassFails() {
        KafkaContainer own = new KafkaContainer("apache/kafka:4.3.1") {
            @Override
            protected void containerIsStarted(InspectContainerResponse info) {
                throw new IllegalStateException("no topics");
            }
        };

        assertThatThrownBy(own::start).hasMessage("no topics");
        assertThat(own.isRunning()).isFalse();
    }

    @Test
    void variablesGiveItUsers() throws Exception {
        kafka.withEnv("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:SASL_PLAINTEXT,BROKER:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .withEnv("KAFKA_LISTENER_NAME_PLAINTEXT_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_LISTENER_NAME_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG", Clients.PLAIN + "user_ann=secret;")
                .withEnv("KAFKA_LISTENER_NAME_BROKER_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_HEAP_OPTS", "-Xmx1G")
                .start();

        assertThat(Clients.sendAsAnn(kafka.getBootstrapServers(), "secret")).isZero();
        assertThatThrownBy(() -> Clients.sendAsAnn(kafka.getBootstrapServers(), "guess"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void whatItIgnoresIsAWarning() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.minikafka.test");
        logger.setFilter(record -> warnings.add(record.getMessage()));
        try {
            kafka.withCreateContainerCmdModifier(command -> command.withName("kafka"))
                    .withEnv("KAFKA_ADVERTISED_LISTENERS", "DOCKER://kafka:29092")
                    .start();
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings)
                .anyMatch(text -> text.contains("ignores KAFKA_ADVERTISED_LISTENERS, withCreateContainerCmdModifier."));
    }

    @Test
    void whatNeedsDockerFailsWithTheRemedy() {
        kafka.start();

        assertThatThrownBy(() -> kafka.execInContainer("ls")).hasMessageContaining("cannot pause it, run commands in it");
        assertThatThrownBy(kafka::getLogs).hasMessageContaining("read its log");
        assertThatThrownBy(() -> kafka.withListener("kafka:19092")).hasMessageContaining("Remove withListener");
        assertThatThrownBy(() -> kafka.withCopyToContainer(Transferable.of(""), "/etc/kafka/jaas.conf"))
                .hasMessageContaining("files cannot be copied");
        assertThatThrownBy(new KafkaContainer("apache/kafka:4.3.1").withNetwork(Network.newNetwork())::start)
                .hasMessageContainingAll("other containers cannot reach it", "Testcontainers' own Kafka module");
    }
}
