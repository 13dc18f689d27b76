package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares docs/reference/metrics.md, the dashboard and the alerts with the metrics of a running broker. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MetricsDocTest {
    private static final String FILE = "docs/reference/metrics.md";
    private static final String ALERTS = "config/alerts.yml";
    private static final Pattern METRIC = Pattern.compile("\\b(?:minikafka|jvm|process|system)_[a-z_]+");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

    @TempDir
    static Path folder;

    private TestCluster cluster; // its brokers have all metrics
    private Broker broker;
    private Broker source; // of a mirror

    @BeforeAll
    void aBrokerWithSomethingToTell() throws Exception {
        cluster = new TestCluster(
                folder, 1, Map.of("bucket.url", folder.resolve("bucket").toUri().toString()));
        cluster.start(1);
        broker = cluster.broker(1);
        Clients clients = new Clients("127.0.0.1:" + broker.address().getPort());
        try (MiniKafkaProducer<String, String> producer = clients.producer();
                MiniKafkaConsumer<String, String> consumer = clients.consumer("group.id", "billing")) {
            producer.send(new ProducerRecord<>("orders", "k", "v")).get(30, TimeUnit.SECONDS);
            consumer.subscribe(List.of("orders"));
            await().until(() -> !consumer.poll(Duration.ofMillis(50)).isEmpty());
            consumer.commitSync();
        }
        aQueueAtItsLimit();
        aMirror();
        await().until(() -> scrape().contains("minikafka_bucket_requests_total{"));
        assertThat(broker.state().schemas().get()).isNotNull(); // the first use of the registry adds its metrics
    }

    private void aQueueAtItsLimit() throws Exception {
        try (RawHttp http = new RawHttp(broker.address())) {
            http.rpc(
                    "alterConfigs",
                    "{\"groups\":[{\"name\":\"mailers\",\"set\":{\"share.auto.offset.reset\":\"earliest\","
                            + "\"share.partition.max.record.locks\":\"1\",\"share.record.lock.duration.ms\":\"3600000\"}}]}");
            await().atMost(Duration.ofSeconds(40)).pollInSameThread().until(() -> {
                http.rpc("receive", "{\"group\":\"mailers\",\"topics\":[\"orders\"],\"maxWaitMs\":100}");
                return http.rpc("describeQueues", "{\"groups\":[\"mailers\"]}").findValue("setting") != null;
            });
        }
    }

    private void aMirror() throws Exception {
        source = TestBroker.start(folder.resolve("source"));
        try (RawHttp there = new RawHttp(source.address());
                RawHttp here = new RawHttp(broker.address())) {
            there.rpc("createTopics", "{topics:[{name:'carts',partitions:1}]}");
            there.rpc("produce", "{partitions:[{topic:'carts',partition:0,records:[{value:'a'}]}]}");
            here.rpc("createMirror", "{name:'move',source:'" + TestBroker.addressOf(source) + "'}");
        }
        await().atMost(Duration.ofSeconds(40))
                .until(() -> scrape().contains("minikafka_mirror_lag_records{mirror=\"move\",topic=\"carts\"} 0"));
    }

    @AfterAll
    void stop() {
        cluster.close();
        source.close();
    }

    private String scrape() throws Exception {
        return broker.metrics().scrape().get(30, TimeUnit.SECONDS);
    }

    @Test
    void theTableIsOfTheMetricsThatThereAre() throws Exception {
        Papers.assertGeneratedPart(FILE, table(scrape()));
    }

    private static String table(String scrape) {
        SortedMap<String, String> types = new TreeMap<>();
        Map<String, String> helps = new TreeMap<>();
        Map<String, Set<String>> labels = new TreeMap<>();
        scrape.lines().filter(line -> line.contains("minikafka_")).forEach(line -> {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# TYPE ")) {
                types.put(words[2], words[3]);
            } else if (line.startsWith("# HELP ")) {
                helps.put(words[2], words[3]);
            } else {
                String name = line.split("[{ ]", 2)[0].replaceFirst("_(bucket|sum|count)$", "");
                Matcher label = LABEL.matcher(line);
                Set<String> of = labels.computeIfAbsent(name, key -> new TreeSet<>());
                while (label.find()) {
                    of.add(label.group(1));
                }
            }
        });
        StringBuilder table = new StringBuilder();
        types.forEach((name, type) -> {
            Set<String> of = new TreeSet<>(labels.getOrDefault(name, Set.of()));
            of.remove("le");
            assertThat(type.equals("counter")).as("%s is a counter", name).isEqualTo(name.endsWith("_total"));
            table.append("- `" + name + (of.isEmpty() ? "" : "{" + String.join(",", of) + "}") + "`"
                    + (type.matches("counter|gauge") ? "" : " (" + type + ")") + ": " + helps.get(name) + "\n");
        });
        return table.toString();
    }

    @Test
    void eachEquivalentOfAKafkaMetricExists() throws Exception {
        List<String> rows = Papers.read(FILE)
                .lines()
                .dropWhile(line -> !line.startsWith("| Kafka MBean |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        String scrape = scrape();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            String equivalent = row.split("\\|", -1)[2].strip();
            assertThat(equivalent).matches("none|`minikafka_[a-z_]+(\\{.+})?`");
            Set<String> missing = new TreeSet<>();
            addMetrics(row, missing);
            missing.removeIf(name -> scrape.contains("# TYPE " + name + " "));
            assertThat(missing).as("unknown metrics").isEmpty();
            if (equivalent.contains("{")) {
                assertThat(scrape).contains("\n" + equivalent.replace("`", "") + " ");
            }
        });
    }

    @Test
    void theDashboardShowsOnlyWhatThereIsAndAllThatThereIs() throws Exception {
        Set<String> shown = new TreeSet<>();
        JsonNode dashboard = new ObjectMapper().readTree(Papers.read("config/grafana-dashboard.json"));
        dashboard.findValuesAsText("expr").forEach(expression -> addMetrics(expression, shown));
        dashboard.path("templating").findValuesAsText("definition").forEach(query -> addMetrics(query, shown));
        assertThat(shown).hasSizeGreaterThan(30);

        scrape();
        System.gc(); // pauses are counted from the first scrape on
        await().untilAsserted(() -> assertThat(names(scrape())).containsAll(shown));

        Set<String> families = new TreeSet<>();
        scrape().lines()
                .filter(line -> line.startsWith("# TYPE minikafka_"))
                .forEach(line -> families.add(line.split(" ", -1)[2]));
        families.removeIf(family -> shown.stream().anyMatch(name -> name.startsWith(family)));
        assertThat(families).as("not on the dashboard").containsExactly("minikafka_metrics_left_out");
    }

    @Test
    void theAlertsUseMetricsThatExist() throws Exception {
        Set<String> used = new TreeSet<>();
        addMetrics(Papers.read(ALERTS), used);
        String scrape = scrape();

        used.removeIf(name -> scrape.contains("# TYPE " + name + " "));

        assertThat(used)
                .as("absent from a broker without TLS")
                .containsExactly("minikafka_certificate_remaining_seconds");
    }

    @Test
    @Tag("foreign")
    @Tag("representative")
    void eachAlertFiresOnlyBeyondItsThreshold() throws Exception {
        Prerequisite.require(isThere("promtool"), "promtool is not installed");
        Path cases = Papers.file("mini-kafka-integration-tests/src/test/resources/alerts-test.yml");

        Process promtool = new ProcessBuilder("promtool", "test", "rules", cases.toString())
                .redirectErrorStream(true)
                .start();

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(said).isZero();
        assertThat(Files.readString(cases))
                .contains(Pattern.compile("alert: (\\w+)")
                        .matcher(Papers.read(ALERTS))
                        .results()
                        .map(alert -> '"' + alert.group(1) + '"')
                        .toList());
    }

    private static void addMetrics(String expression, Set<String> to) {
        Matcher metric = METRIC.matcher(expression);
        while (metric.find()) {
            to.add(metric.group());
        }
    }

    private static Set<String> names(String scrape) {
        Set<String> names = new TreeSet<>();
        scrape.lines().filter(line -> !line.startsWith("#")).forEach(line -> names.add(line.split("[{ ]", 2)[0]));
        return names;
    }

    /** Debian has it in the package {@code prometheus}; without it this is skipped, unless tools are required. */
    @Test
    @Tag("foreign")
    void promtoolFindsNothingWrong() throws Exception {
        Prerequisite.require(isThere("promtool"), "promtool is not installed");
        Path text = Files.writeString(folder.resolve("metrics.txt"), scrape());

        Process promtool = new ProcessBuilder("promtool", "check", "metrics")
                .redirectInput(text.toFile())
                .redirectErrorStream(true)
                .start();

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(promtool.exitValue()).as(said).isZero();
        assertThat(said.lines().filter(line -> line.startsWith("minikafka_"))).isEmpty();
    }

    private static boolean isThere(String program) throws InterruptedException {
        try {
            Process asked = new ProcessBuilder(program, "--version")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return asked.waitFor(30, TimeUnit.SECONDS) && asked.exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
