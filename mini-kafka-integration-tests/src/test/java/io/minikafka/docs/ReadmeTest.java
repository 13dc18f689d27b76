package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.broker.Broker;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.examples.ProducerExample;
import io.minikafka.examples.TransactionExample;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands and programs of README.md, docs/tour.md, docs/guides/queues.md, docs/guides/schemas.md and docs/guides/testing.md do what is said there. */
@Timeout(180)
final class ReadmeTest {
    private static final String README = "README.md";
    private static final String TOUR = "docs/tour.md";
    private static final String EXAMPLES = "mini-kafka-integration-tests/src/test/java/io/minikafka/examples/";

    @TempDir
    Path folder;

    @Test
    void theJavaCodeIsThatOfTheExamples() throws IOException {
        List<String> blocks = new ArrayList<>(Papers.blocks(README, "java"));
        blocks.addAll(Papers.blocks(TOUR, "java"));

        assertThat(blocks).hasSize(3);
        assertThat(unindented(Papers.read(EXAMPLES + "ProducerExample.java"))).contains(unindented(blocks.get(0)));
        assertThat(unindented(Papers.read(EXAMPLES + "ConsumerExample.java"))).contains(unindented(blocks.get(1)));
        assertThat(unindented(Papers.read(EXAMPLES + "AdminExample.java"))).contains(unindented(blocks.get(2)));
    }

    @Test
    void theTransactionOfTheClientsPageWritesEachBillOnce() throws Exception {
        String shown = Papers.blocks("docs/guides/java-clients.md", "java").stream()
                .filter(block -> block.contains("beginTransaction"))
                .findFirst()
                .orElseThrow();
        assertThat(unindented(Papers.read(EXAMPLES + "TransactionExample.java")))
                .contains(unindented(shown));
        try (Broker broker = TestBroker.start(folder.resolve("transactions"))) {
            String address = "127.0.0.1:" + broker.address().getPort();
            ProducerExample.main(new String[] {address});

            TransactionExample.main(new String[] {address});

            try (MiniKafkaConsumer<String, String> reader =
                    new Clients(address).consumer("isolation.level", "read_committed")) {
                TopicPartition bills = new TopicPartition("bills", 0);
                reader.assign(List.of(bills));
                reader.seekToBeginning(List.of(bills));
                assertThat(reader.poll(Duration.ofSeconds(30)))
                        .extracting(ConsumerRecord::value)
                        .containsOnly("3.50 for one coffee")
                        .hasSize(3);
            }
        }
    }

    @Test
    void theResourceForQuarkusIsThatOfTheSample() throws IOException {
        List<String> blocks = Papers.blocks("docs/guides/testing.md", "java");

        assertThat(unindented(Papers.read("samples/junit/java/io/minikafka/sample/KafkaResource.java")))
                .contains(unindented(blocks.get(blocks.size() - 1)));
    }

    private static String unindented(String code) {
        return code.replaceAll("(?m)^ +", "");
    }

    @Test
    @Tag("slow")
    void theCommandsWorkFromTopToBottom() throws Exception {
        assumeTrue(runs("curl", "--version"), "curl is not installed");
        try (Broker broker = TestBroker.start(folder.resolve("data/broker-1"))) {
            ShownCommands commands = new ShownCommands(folder, broker.address());
            commands.of(README);
            commands.of(TOUR);
            commands.run();
        }
    }

    @Test
    @Tag("slow")
    void theCommandsOfQueuesWorkFromTopToBottom() throws Exception {
        assumeTrue(runs("curl", "--json", "{}", "--version"), "curl 7.82 or newer is not installed");
        try (Broker broker = TestBroker.start(folder.resolve("data/broker-1"))) {
            ShownCommands commands = new ShownCommands(folder, broker.address());
            commands.of("docs/guides/queues.md");
            commands.run();
        }
    }

    @Test
    @Tag("slow")
    void theCommandsOfSchemasWorkFromTopToBottom() throws Exception {
        assumeTrue(runs("curl", "--version"), "curl is not installed");
        try (Broker broker = TestBroker.start(folder.resolve("data/broker-1"))) {
            ShownCommands commands = new ShownCommands(folder, broker.address());
            commands.of("docs/guides/schemas.md");
            commands.run();
        }
    }

    @Test
    void thePageStaysShort() throws IOException {
        assertThat(Papers.read(README).lines()).hasSizeLessThan(130);
    }

    @Test
    @Tag("slow")
    void thePythonProgramTalksToABroker() throws IOException, InterruptedException {
        assumeTrue(runs("python3", "-c", "pass"), "python3 is not installed");
        List<String> blocks = Papers.blocks(TOUR, "python");

        assertThat(blocks).hasSize(1);
        try (Broker broker = TestBroker.start(folder.resolve("data"), "num.partitions=6")) {
            Path program = folder.resolve("client.py");
            String port = Integer.toString(broker.address().getPort());
            Files.writeString(program, blocks.get(0).replace("9092", port));
            Path output = folder.resolve("output");
            Process process = new ProcessBuilder("python3", program.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();

            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(output)).contains("'baseOffset': 0", "'value': 'hello'");
            assertThat(process.exitValue()).isZero();
        }
    }

    private static boolean runs(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
