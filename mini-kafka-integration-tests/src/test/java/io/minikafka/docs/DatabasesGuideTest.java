package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/databases.md, and crashes each part while the table changes. A trigger records the changes to expect. */
@Tag("databases")
@Timeout(900)
final class DatabasesGuideTest {
    private static final String GUIDE = "docs/guides/databases.md";
    private static final String SHOP = """
            CREATE TABLE orders (id serial PRIMARY KEY, customer text, total numeric(12, 2));
            INSERT INTO orders (customer, total) SELECT 'Zoë "' || n || '"', n / 7.0 FROM generate_series(1, 500) n;
            INSERT INTO orders (customer, total) SELECT string_agg(md5(n::text), ''), 0 FROM generate_series(1, 500) n;
            CREATE TABLE expected AS SELECT 'r' AS op, * FROM orders;
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                INSERT INTO expected VALUES (translate(left(TG_OP, 1), 'IUD', 'cud'), coalesce(NEW.id, OLD.id), NEW.customer, NEW.total);
                RETURN NULL;
            END $$;
            CREATE TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION note();
            CREATE PROCEDURE trade() LANGUAGE sql AS $$
                INSERT INTO orders (customer, total) SELECT 'Ann', n + 0.01 FROM generate_series(1, 3) n;
                UPDATE orders SET total = total + 1 WHERE id = (SELECT max(id) FROM orders);
                DELETE FROM orders WHERE id = (SELECT min(id) FROM orders);
            $$;
            """;

    private final List<Integer> ports = FreePorts.choose(3);
    private final String address = "127.0.0.1:" + ports.get(0);
    private final String connectAddress = "127.0.0.1:" + ports.get(1);
    private final List<AutoCloseable> started = new ArrayList<>();

    @TempDir
    Path folder;

    @TempDir
    Path postgresHome;

    private Path connectHome;
    private Postgres postgres;
    private JavaProcess sink;

    @BeforeEach
    void createShop() throws Exception {
        connectHome = installed("MINI_KAFKA_TEST_CONNECT");
        postgres = new Postgres(installed("MINI_KAFKA_TEST_POSTGRES"), postgresHome, ports.get(2));
        started.add(postgres::crash);
        postgres.create();
        Postgres.run(folder, postgres.psql("-v", "ON_ERROR_STOP=1", "-f", write("shop.sql", SHOP)));
        ShownCommands.createLauncher(folder);
    }

    @AfterEach
    void stopEverything() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    @Test
    void eachChangeReachesTheTableAndTheFileOnce() throws Exception {
        BrokerProcess broker = startBroker();
        follow("Prepare PostgreSQL");
        postgres.crash();
        postgres.start();
        JavaProcess connect = startConnect();
        write("shop.json", block("json"));
        follow("Capture the changes");
        follow("Write a topic into a table exactly once");
        sink = startSink("history");
        awaitChanges();
        postgres.query("UPDATE orders SET total = 1 WHERE length(customer) > 10000"); // stored outside its row

        Process trade = startTrade();
        connect.kill();
        startConnect();
        awaitChanges();
        broker.kill();
        startBroker();
        awaitChanges();
        sink.kill();
        awaitChanges();
        postgres.crash();
        trade.waitFor();
        postgres.start();
        postgres.query("CALL trade()");
        awaitChanges();
        awaitNoLag("history");
        startSink("without-commits"); // receives every record again
        awaitNoLag("without-commits");
        follow("Export a topic as Parquet");

        List<String> expected = postgres.query("SELECT * FROM expected");
        System.out.println("Comparing " + expected.size() + " changes");
        assertThat(expected).map(row -> row.charAt(0)).contains('r', 'c', 'u', 'd');
        String fromTable = """
                SELECT change->>'op', coalesce(change#>>'{after,id}', change#>>'{before,id}'),
                    change#>>'{after,customer}', change#>>'{after,total}' FROM history""";
        String fromFile = """
                SELECT op, coalesce(after.id, before.id), after.customer, after.total FROM 'changes.parquet'""";
        assertThat(sorted(postgres.query(fromTable))).isEqualTo(sorted(expected));
        assertThat(sorted(Postgres.run(
                        folder, List.of("duckdb", "-list", "-noheader", "-nullvalue", "", "-c", fromFile))))
                .isEqualTo(sorted(expected));
    }

    /** Waits until the table has all changes so far. Restarts the sink whenever it exits, as the guide says. */
    private void awaitChanges() throws Exception {
        long count = postgres.count("expected");
        patiently().untilAsserted(() -> {
            if (!sink.isAlive()) {
                sink = startSink("history");
            }
            assertThat(postgres.count("history"))
                    .as(() -> "rows; the connector is " + connectorStatus())
                    .isGreaterThanOrEqualTo(count);
        });
    }

    private String connectorStatus() {
        try {
            return Postgres.run(folder, List.of("curl", "-s", "http://" + connectAddress + "/connectors/shop/status"))
                    + "; the sink says " + Files.readString(folder.resolve("sink.log"));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitNoLag(String group) {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address))) {
            patiently()
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(admin.describeGroup(group).join().partitions())
                                    .hasSize(3)
                                    .allMatch(partition -> partition.lag() == 0));
        }
    }

    /** Changes the table until PostgreSQL ends, and returns when the first changes have arrived. */
    private Process startTrade() throws Exception {
        long before = postgres.count("history");
        Process trade = new ProcessBuilder(postgres.psql("-f", write("trade.sql", "CALL trade() \\watch 0.1\n")))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("trade.log").toFile())
                .start();
        started.add(trade::destroyForcibly);
        patiently().until(() -> postgres.count("history") > before);
        return trade;
    }

    private BrokerProcess startBroker() throws IOException {
        BrokerProcess broker = BrokerProcess.start(
                folder.resolve("data"),
                "--port",
                ports.get(0).toString(),
                "--set",
                "group.consumer.session.timeout.ms=10000"); // for which the killed sink keeps its partitions
        started.add(broker);
        return broker;
    }

    /** Runs the class that Kafka's script runs. */
    private JavaProcess startConnect() throws IOException {
        String settings = block("properties").replace("=plugins", "=" + connectHome.resolve("plugins"));
        JavaProcess connect = java(
                "connect.log",
                connectHome.resolve("libs") + "/*",
                "org.apache.kafka.connect.cli.ConnectDistributed",
                write("connect.properties", settings));
        List<String> health = List.of("curl", "-sf", "http://" + connectAddress + "/health");
        patiently().untilAsserted(() -> Postgres.run(folder, health));
        return connect;
    }

    private JavaProcess startSink(String group) throws IOException {
        String classPath = System.getProperty("java.class.path")
                + File.pathSeparator
                + connectHome.resolve("plugins/debezium-connector-postgres")
                + "/*";
        String program = block("java").replace("\"history\"", "\"" + group + "\"");
        return java("sink.log", classPath, write("Sink.java", program), postgres.jdbcUrl());
    }

    private JavaProcess java(String log, String classPath, String program, String argument) {
        List<String> words = List.of("-da", "-Xmx512m", "-cp", classPath, program, argument);
        JavaProcess process = JavaProcess.start(words, folder.resolve(log), line -> {});
        started.add(process);
        return process;
    }

    private void follow(String section) throws Exception {
        new ShownCommands(folder, address)
                .replacing("psql shop", String.join(" ", postgres.psql()))
                .replacing("127.0.0.1:8083", connectAddress)
                .run(GUIDE + "#" + section);
    }

    private String block(String language) throws IOException {
        return Papers.blocks(GUIDE, language)
                .get(0)
                .replace("\"5432\"", "\"" + ports.get(2) + "\"")
                .replace("127.0.0.1:9092", address)
                .replace("127.0.0.1:8083", connectAddress);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static List<String> sorted(List<String> rows) {
        return rows.stream().sorted().toList();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread();
    }

    static Path installed(String variable) {
        Prerequisite.require(System.getenv(variable) != null, variable + " is not set; .ci/run databases sets it");
        return Path.of(System.getenv(variable));
    }
}
