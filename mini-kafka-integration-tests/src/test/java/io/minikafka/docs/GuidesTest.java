package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.StablePort;
import io.minikafka.examples.ProducerExample;
import io.minikafka.examples.TransactionExample;
import io.minikafka.it.ServedBroker;
import io.minikafka.it.clients.Clients;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands and programs in docs/guides do what is said there. */
@Timeout(600)
@Tag("black-box")
final class GuidesTest {
    private static final String JAVA_CLIENTS = "docs/guides/java-clients.md";
    private static final String HTTP = "docs/guides/http.md";
    private static final Pattern PROGRAM = Pattern.compile("public final class (\\w+)");
    private static final String EXAMPLES = "mini-kafka-integration-tests/src/test/java/io/minikafka/examples/";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ProducerExample", "ConsumerExample", "AdminExample"})
    void theJavaProgramsAreThoseOfTheExamples(String name) throws IOException {
        String program = Papers.read(EXAMPLES + name + ".java")
                .replaceFirst("package .*\n\n", "")
                .replaceFirst("/\\*\\*.*\n", "")
                .replace("\n    private " + name + "() {}\n", "");

        assertThat(Papers.blocks(JAVA_CLIENTS, "java")).contains(program);
    }

    @Test
    void theTransactionOfTheClientsPageWritesEachBillOnceAfterItHasFailed() throws Exception {
        assertThat(Papers.blocks(JAVA_CLIENTS, "java"))
                .filteredOn(block -> block.startsWith("producer.beginTransaction()"))
                .singleElement()
                .satisfies(block -> assertThat(Papers.read(EXAMPLES + "TransactionExample.java"))
                        .containsIgnoringWhitespaces(block));
        try (ServedBroker broker = ServedBroker.start(folder.resolve("transactions"));
                RawClient client = new RawClient(broker.address());
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            String address = broker.bootstrapServers();
            ProducerExample.main(new String[] {address});
            admin.createTopic(new NewTopic("bills", 1)).join();
            admin.alterConfigs("bills", ConfigChanges.NONE.set("max.message.bytes", "70"))
                    .join();

            CompletableFuture<Void> program =
                    CompletableFuture.runAsync(() -> TransactionExample.main(new String[] {address}));
            await("an abort has raised the epoch")
                    .forever()
                    .ignoreExceptions()
                    .until(() -> program.isDone()
                            || client.call("describeTransactions", "{transactionalIds:['biller-1']}")
                                    .result()
                                    .toString()
                                    .matches(".*\"producerEpoch\":[1-9].*"));
            admin.alterConfigs("bills", ConfigChanges.NONE.set("max.message.bytes", "1000"))
                    .join();
            program.get();

            try (MiniKafkaConsumer<String, String> reader =
                    new Clients(address).consumer("isolation.level", "read_committed")) {
                TopicPartition bills = new TopicPartition("bills", 0);
                reader.assign(List.of(bills));
                reader.seekToBeginning(List.of(bills));
                List<ConsumerRecord<String, String>> read = new ArrayList<>();
                while (read.size() < 3) { // a poll may find only the markers of the aborts
                    reader.poll(Duration.ofSeconds(30)).forEach(read::add);
                }
                assertThat(read)
                        .extracting(ConsumerRecord::value)
                        .containsOnly("3.50 for one coffee")
                        .hasSize(3);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {JAVA_CLIENTS, "docs/guides/queues.md"})
    void eachListenerHasItsDeserializers(String guide) throws IOException {
        assertThat(Papers.blocks(guide, "java"))
                .filteredOn(block -> block.contains("Listener.<"))
                .isNotEmpty()
                .allMatch(block -> block.contains(".deserializers("));
    }

    @Test
    @Tag("process")
    void theExactlyOnceListenerRunsAsItIsShown() throws Exception {
        String[] importsAndCode = Papers.blocks(JAVA_CLIENTS + "#Process records exactly once", "java")
                .getFirst()
                .split("\n\n", 2);
        Path source =
                Files.writeString(folder.resolve("Biller.java"), """
                import io.minikafka.common.serialization.*;
                import io.minikafka.consumer.listener.Listener;
                import io.minikafka.producer.ProducerRecord;
                %s

                void main(String[] args) throws Exception {
                    var properties = Map.of("bootstrap.servers", args[0], "group.id", "billing");
                    %s
                }
                """.formatted(importsAndCode[0], importsAndCode[1]));
        Path errors = folder.resolve("errors");
        List<String> bills = new ArrayList<>();
        try (ServedBroker broker = ServedBroker.start(folder.resolve("data"));
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            String address = broker.bootstrapServers();
            ProducerExample.main(new String[] {address});
            admin.createTopic(new NewTopic("bills", 1)).join();
            var words = List.of("-Xmx256m", "-cp", System.getProperty("java.class.path"), source.toString(), address);

            try (JavaProcess biller = JavaProcess.start(words, errors, _ -> {});
                    var reader = new Clients(address).consumer("isolation.level", "read_committed")) {
                reader.assign(List.of(new TopicPartition("bills", 0)));
                reader.seekToBeginning(reader.assignment());
                while (bills.size() < 3 && biller.isAlive()) {
                    reader.poll(Duration.ofSeconds(1)).forEach(bill -> bills.add(bill.key() + ": " + bill.value()));
                }
            }
        }

        assertThat(bills)
                .as("errors: %s", Files.readString(errors))
                .containsExactly("ann: 3.50 for one coffee", "bob: 3.50 for one coffee", "ann: 3.50 for one coffee");
    }

    @Test
    @Tag("process")
    void theJavaProgramsRunAsTheyAreShown() throws Exception {
        for (String block : Papers.blocks(JAVA_CLIENTS, "java")) {
            Matcher program = PROGRAM.matcher(block);
            if (program.find()) {
                Files.writeString(folder.resolve(program.group(1) + ".java"), block);
            }
        }

        runCommandsOf(JAVA_CLIENTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topics", "files", "queues", "schemas", "search", "setup", "http"})
    @Tag("process")
    void theCommandsWorkFromTopToBottom(String guide) throws Exception {
        assumeTrue(runs("curl", "--json", "{}", "--version"), "curl 7.82 or newer is not installed");

        runCommandsOf("docs/guides/" + guide + ".md");
    }

    @Test
    @Tag("process")
    void theRestoreDrillAndTheCommandsOfTieringWork() throws Exception {
        String bucket = folder.resolve("backup").toUri().toString();
        int port = StablePort.bind(0, address -> {
            new ServerSocket(address.getPort(), 1, address.getAddress()).close();
            return address.getPort();
        });
        ShownCommands.createLauncher(folder);
        try (ServedBroker broker = ServedBroker.start(folder.resolve("data/broker-1"), "bucket.url=" + bucket)) {
            new ShownCommands(folder, broker.bootstrapServers())
                    .replacing("file:///mnt/backup", bucket)
                    .replacing("9192", Integer.toString(port))
                    .run("docs/operate/backup.md");
            new ShownCommands(folder, broker.bootstrapServers()).run("docs/operate/tiered-storage.md");
        }
    }

    private void runCommandsOf(String guide) throws Exception {
        ShownCommands.createLauncher(folder);
        try (ServedBroker broker = ServedBroker.start(folder.resolve("data/broker-1"))) {
            new ShownCommands(folder, broker.bootstrapServers()).run(guide);
        }
    }

    @Test
    @Tag("foreign")
    void thePythonProgramTalksToABroker() throws IOException, InterruptedException {
        assumeTrue(runs("python3", "-c", "pass"), "python3 is not installed");
        List<String> blocks = Papers.blocks(HTTP, "python");

        assertThat(blocks).hasSize(1);
        try (ServedBroker broker = ServedBroker.start(folder.resolve("data"), "num.partitions=6")) {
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
