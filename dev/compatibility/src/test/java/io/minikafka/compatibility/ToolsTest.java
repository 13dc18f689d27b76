package io.minikafka.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.KafkaTool;
import io.minikafka.it.compatibility.SharedBroker;
import java.util.stream.Stream;
import org.apache.kafka.tools.ClientCompatibilityTest;
import org.apache.kafka.tools.ConfigCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Those of Kafka's tools that need the jar of its broker, or that take long. */
@ExtendWith(SharedBroker.class)
@Timeout(120)
final class ToolsTest {
    private final KafkaClients clients;

    ToolsTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void kafkaConfigsDescribesAndAlters() throws Exception {
        String topic = clients.topic("configs", 1);

        assertThat(configs(
                        "--alter", "--entity-type", "topics", "--entity-name", topic, "--add-config", "retention.ms=9"))
                .contains("Completed updating config for topic " + topic);
        assertThat(configs("--describe", "--entity-type", "topics", "--entity-name", topic))
                .contains("retention.ms=9");
        assertThat(configs("--describe", "--entity-type", "brokers", "--entity-name", "1", "--all"))
                .contains("num.partitions=1");
        assertThat(configs("--describe", "--entity-type", "users")).doesNotContain("exit");
    }

    @Test
    void kafkaConfigsLimitsClients() {
        String[] slow = {"--entity-type", "clients", "--entity-name", "slow"};

        assertThat(configs(with(slow, "--alter", "--add-config", "producer_byte_rate=1024")))
                .contains("Completed updating config for client slow");
        assertThat(configs(with(slow, "--describe"))).contains("producer_byte_rate=1024.0");
        assertThat(configs(with(slow, "--alter", "--delete-config", "producer_byte_rate")))
                .doesNotContain("exit");
    }

    @Test
    void kafkaConfigsSetsUpAShareGroup() {
        String[] group = {"--entity-type", "groups", "--entity-name", "mailers"};

        assertThat(configs(with(group, "--alter", "--add-config", "share.redelivery.backoff.ms=[1000,5000]")))
                .contains("Completed updating config for group mailers");
        assertThat(configs(with(group, "--describe"))).contains("share.redelivery.backoff.ms=1000,5000");
        assertThat(configs("--describe", "--entity-type", "groups")).contains("group mailers");
        assertThat(configs(with(group, "--describe", "--all"))).contains("share.delivery.count.limit=5");
        assertThat(configs(with(group, "--alter", "--delete-config", "share.redelivery.backoff.ms")))
                .doesNotContain("exit");
    }

    private static String[] with(String[] entity, String... options) {
        return Stream.of(options, entity).flatMap(Stream::of).toArray(String[]::new);
    }

    private String configs(String... args) {
        String[] all = new String[args.length + 2];
        all[0] = "--bootstrap-server";
        all[1] = clients.address();
        System.arraycopy(args, 0, all, 2, args.length);
        return KafkaTool.run(ConfigCommand::main, all);
    }

    @Test
    void kafkasTestOfOldClientsAgainstNewBrokersFindsWhatItExpects() throws Exception {
        String output = KafkaTool.run(
                ClientCompatibilityTest::main,
                "--bootstrap-server=" + clients.address(),
                "--topic=" + clients.topic("features", 1),
                "--num-cluster-nodes=1",
                "--offsets-for-times-supported=true",
                "--cluster-id-supported=true",
                "--expect-record-too-large-exception=false",
                "--create-topics-supported=true",
                "--describe-acls-supported=true",
                "--describe-configs-supported=true",
                "--idempotent-producer-supported=true");

        assertThat(output).contains("SUCCESS").doesNotContain("exit");
    }
}
