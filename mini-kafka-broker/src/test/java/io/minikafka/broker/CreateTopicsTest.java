package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics.Spec;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The setting {@code create.topics}, and the variables of wurstmeister's image for it. */
final class CreateTopicsTest {
    private static final String TOPICS = "KAFKA_CREATE_TOPICS";
    private static final String SEPARATOR = "KAFKA_CREATE_TOPICS_SEPARATOR";

    @TempDir
    private Path folder;

    private CommandLineOptions parse(Map<String, String> variables) {
        return CommandLineOptions.parse(
                new String[] {"--broker-id", "1", "--port", "0", "--data-dir", folder.toString()}, variables);
    }

    private Broker start(String topics) throws IOException {
        return Broker.start(parse(Map.of(TOPICS, topics)).config());
    }

    static List<Map<String, String>> spellings() {
        return List.of(
                Map.of(TOPICS, "news:2:1,prices:1:3:compact"),
                Map.of(TOPICS, " news:2:1:, prices:1:3:compact,\n"),
                Map.of(TOPICS, "\"news:2:1,prices:1:3:compact\""),
                Map.of(TOPICS, "news:2:1 prices:1:3:compact", SEPARATOR, " "),
                Map.of(TOPICS, "news:2:1|prices:1:3:compact", SEPARATOR, "|"),
                Map.of(TOPICS, "news:2:1\r\nprices:1:3:compact\n", SEPARATOR, "$'\n'"),
                Map.of(TOPICS, "news:2:1\nprices:1:3:compact", SEPARATOR, "$'\\n'"));
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void theVariableIsReadAsPeopleWriteIt(Map<String, String> variables) {
        CommandLineOptions options = parse(variables);

        assertThat(options.config().initialTopics())
                .containsExactly(
                        new Spec("news", 2, 1, Map.of()),
                        new Spec("prices", 1, 3, Map.of("cleanup.policy", "compact")));
        assertThat(options.notes()).isEmpty();
    }

    @Test
    void aTopicMayLackNumbersAndHaveBothPoliciesAndFurtherConfigs() {
        Map<String, String> variables = Map.of(
                TOPICS, "a;b:2;c:1:1:compact,delete --config=retention.ms=-1 --config flush.ms=5", SEPARATOR, ";");

        assertThat(parse(variables).config().initialTopics())
                .containsExactly(
                        Spec.withDefaults("a"),
                        new Spec("b", 2, -1, Map.of()),
                        new Spec(
                                "c",
                                1,
                                1,
                                Map.of("cleanup.policy", "compact,delete", "retention.ms", "-1", "flush.ms", "5")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:one:1                | create.topics has "a:one:1"; allowed: NAME:PARTITIONS:REPLICAS
            a:1:1 b:1:1            | create.topics has "a:1:1 b:1:1"
            a:1:1:compact,delete   | needs another KAFKA_CREATE_TOPICS_SEPARATOR
            a:1:1 --config flush   | allowed: --config NAME=VALUE
            a:1:1:compacted        | cleanup.policy is "compacted"
            a:0:1                  | topic a with 0 partitions
            a/b:1:1                | a/b
            """)
    void aTopicThatCannotBeCreatedAsWrittenStopsTheStart(String topics, String message) {
        assertThatThrownBy(() -> start(topics).close())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void besideTheFileOfConfigTheVariableMayBelongToAnotherBroker() throws IOException {
        Path file = Files.writeString(folder.resolve("broker.properties"), "broker.id=1");

        CommandLineOptions options =
                CommandLineOptions.parse(new String[] {"--config", file.toString()}, Map.of(TOPICS, "a:1:1"));

        assertThat(options.config().initialTopics()).isEmpty();
        assertThat(options.notes()).singleElement().asString().contains("MINI_KAFKA_CREATE_TOPICS is one");
    }

    @Test
    void eachStartCreatesWhatIsMissingAndChangesNothingElse() throws IOException {
        start("news:2:1,prices:1:3:compact").close();

        try (Broker broker = start("news:5:1:compact,later:3:1")) {
            assertThat(broker.state().registry().partitionCount("news")).isEqualTo(2);
            assertThat(broker.state().registry().partitionCount("later")).isEqualTo(3);
            assertThat(isCompacted(broker, "news")).isFalse();
            assertThat(isCompacted(broker, "prices")).isTrue();
        }
    }

    @Test
    void theBrokersOfAClusterWaitForEnoughReplicasAndCreateATopicOnce() {
        Map<String, String> settings = Map.of("create.topics", "first:1:1;prices:2:3:compact");
        try (TestCluster cluster = new TestCluster(folder, 3, settings).foundedBy(1)) {
            var first = cluster.startLater(1);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.exists(cluster.dataFolder(1).resolve("first-0")));
            assertThat(first).isNotDone();

            cluster.start(2, 3);

            assertThat(isCompacted(first.join(), "prices")).isTrue();
            TopicImage prices = cluster.quorum().image().existing("prices");
            assertThat(prices.replicas())
                    .hasSize(2)
                    .allMatch(partition -> partition.replicas().size() == 3);
        }
    }

    private static boolean isCompacted(Broker broker, String topic) {
        return broker.state().configs().isOnlyCompacted(Access.BROKER, new TopicPartition(topic, 0));
    }
}
