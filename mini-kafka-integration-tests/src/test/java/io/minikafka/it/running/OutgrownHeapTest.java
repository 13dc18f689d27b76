package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The last release fills a directory with more than today's limits allow for a small heap. */
@Tag("process")
@Timeout(300)
@EnabledIfSystemProperty(named = OutgrownHeapTest.RELEASE, matches = ".+")
final class OutgrownHeapTest {
    static final String RELEASE = "minikafka.lastRelease";

    private static final int GROUPS = 35_000;
    private static final int PARTITIONS = 3_400;
    private static final int RECORDS = 100;
    private static final int AT_ONCE = 200;

    @TempDir
    private Path folder;

    @Test
    void itOpensWholeOrTheStartNamesAHeapInWhichItDoes() throws IOException {
        Path data = folder.resolve("data");
        String jar =
                Path.of(System.getProperty(RELEASE), "mini-kafka-broker.jar").toString();
        try (BrokerProcess old = BrokerProcess.start(List.of("-Xmx256m", "-jar", jar), data)) {
            fill(old);
            old.terminate();
        }

        String suggested;
        try (BrokerProcess tiny = BrokerProcess.launch(
                List.of(),
                current("-Xmx20m"),
                folder,
                List.of("--broker-id", "1", "--port", "0", "--data-dir", data.toString()))) {
            assertThat(tiny.awaitEnd()).isEqualTo(1);
            assertThat(tiny.err()).containsPattern("cannot start: the data in .* needs about \\d+ MB of heap for 3,4");
            suggested = tiny.err().replaceFirst("(?s).*(-Xmx\\d+m).*", "$1");
            System.out.println(tiny.err());
        }
        try (BrokerProcess small = BrokerProcess.start(current("-Xmx64m"), data)) {
            assertWhole(small);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(small.err())
                            .containsPattern("The heap may be too small: .* " + suggested)
                            .containsPattern("the budget groups is 1\\d\\d % used: .* -Xmx\\d+m")
                            .containsPattern("the budget partitions is 1\\d\\d % used: .* -Xmx\\d+m"));
            assertThat(CliTestBase.run("doctor", "--bootstrap-server", address(small))
                            .out())
                    .containsPattern("WARN +budgets +groups of broker 1 is 1\\d\\d % used.*\\s+-> .* -Xmx\\d+m");
            small.terminate();
        }
        try (BrokerProcess enough = BrokerProcess.start(current(suggested), data)) {
            assertWhole(enough);
            assertThat(enough.err()).doesNotContain("The heap may be too small");
        }
    }

    private static List<String> current(String heap) {
        return Stream.concat(Stream.of(heap), BrokerProcess.classPathAndMain().stream())
                .toList();
    }

    private static String address(BrokerProcess broker) {
        return "127.0.0.1:" + broker.address().getPort();
    }

    private static MiniKafkaAdmin admin(BrokerProcess broker) {
        return new MiniKafkaAdmin(Map.of("bootstrap.servers", address(broker)));
    }

    /** Each record has a segment of its own. */
    private static void fill(BrokerProcess broker) {
        command(
                broker,
                "",
                "topics",
                "create",
                "wide",
                "--partitions",
                Integer.toString(PARTITIONS),
                "--timeout",
                "2m");
        command(broker, "", "topics", "create", "orders", "-c", "segment.bytes=1024");
        records().forEach(record -> command(broker, record, "produce", "orders"));
        try (MiniKafkaAdmin admin = admin(broker)) {
            forEachGroup(group -> admin.rpc("offsetCommit", """
                    {"groupId": "group-%d", "partitions": [{"topic": "orders", "partition": 0, "offset": %d}]}""".formatted(group, group % RECORDS)));
        }
    }

    private static void assertWhole(BrokerProcess broker) {
        assertThat(command(broker, "", "consume", "orders").lines()).containsExactlyElementsOf(records());
        try (MiniKafkaAdmin admin = admin(broker)) {
            assertThat(admin.describeTopic("wide").join().partitions()).hasSize(PARTITIONS);
            forEachGroup(group -> admin.rpc("offsetFetch", "{\"groupId\": \"group-" + group + "\"}")
                    .thenAccept(result -> assertThat(result).contains("\"offset\":" + group % RECORDS + ",")));
        }
    }

    private static List<String> records() {
        return IntStream.range(0, RECORDS).mapToObj(i -> i + "x".repeat(600)).toList();
    }

    private static void forEachGroup(IntFunction<CompletableFuture<?>> request) {
        for (int first = 0; first < GROUPS; first += AT_ONCE) {
            IntStream.range(first, first + AT_ONCE).mapToObj(request).toList().forEach(CompletableFuture::join);
        }
    }

    private static String command(BrokerProcess broker, String input, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--bootstrap-server", address(broker)));
        return CliTestBase.ok(CliTestBase.run(input, Terminals.NONE, all.toArray(String[]::new)))
                .out();
    }
}
