package io.minikafka.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.clients.Clients;
import io.minikafka.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the outbox of docs/guides/databases.md, and kills the relay before each of its two commits. */
@Tag("databases")
@Timeout(600)
final class OutboxRecipeTest {
    private static final String RECIPE = "docs/guides/databases.md#Publish events through an outbox";

    /** Keeps the events to expect, and holds up the relay's commit while {@code slow} has a row. */
    private static final String WATCH = """
            CREATE TABLE expected (LIKE outbox);
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                INSERT INTO expected VALUES (NEW.*); RETURN NULL;
            END $$;
            CREATE TRIGGER note AFTER INSERT ON outbox FOR EACH ROW EXECUTE FUNCTION note();
            CREATE TABLE slow ();
            CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                PERFORM pg_sleep(600) FROM slow; RETURN NULL;
            END $$;
            CREATE CONSTRAINT TRIGGER hold AFTER DELETE ON outbox INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION hold();
            """;

    private final List<AutoCloseable> started = new ArrayList<>();

    @TempDir
    Path folder;

    @TempDir
    Path postgresHome;

    private Postgres postgres;
    private BrokerProcess broker;
    private String address;

    @BeforeEach
    void createOutbox() throws Exception {
        postgres = new Postgres(
                DatabasesGuideTest.installed("MINI_KAFKA_TEST_POSTGRES"),
                postgresHome,
                FreePorts.choose(1).get(0));
        started.add(postgres::crash);
        postgres.create();
        broker = BrokerProcess.start(folder.resolve("data"));
        started.add(broker);
        address = "127.0.0.1:" + broker.address().getPort();
        ShownCommands.createLauncher(folder);
        new ShownCommands(folder, address)
                .replacing("psql shop", String.join(" ", postgres.psql()))
                .run(RECIPE);
        postgres.query(WATCH);
    }

    @AfterEach
    void stopEverything() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    @Test
    void eachCommittedEventArrivesInOrderAndIsRepeatedOnlyAfterAKillBetweenTheCommits() throws Exception {
        postgres.query("BEGIN; " + insert(5) + "; ROLLBACK");
        String reserved = postgres.query("SELECT nextval('outbox_id_seq')").get(0);
        postgres.query(insert(1200));
        JavaProcess relay = startRelay();
        awaitEmptyOutbox();

        broker.pause();
        postgres.query(insert(30));
        patiently(() -> postgres.count("(SELECT FROM outbox WHERE xmax::text = '0') untaken") == 0);
        relay.kill();
        broker.resume();
        postgres.query("INSERT INTO slow DEFAULT VALUES");
        relay = startRelay();
        patiently(() -> postgres.count("pg_stat_activity WHERE wait_event = 'PgSleep'") == 1);
        relay.kill();
        postgres.query("DELETE FROM slow");
        postgres.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
        startRelay();
        awaitEmptyOutbox();
        List<String> expected = new ArrayList<>(postgres.query("SELECT id, key, value FROM expected ORDER BY id"));
        expected.addAll(List.copyOf(expected.subList(1200, 1230)));

        postgres.query("INSERT INTO outbox VALUES (" + reserved + ", 'orders', 'late', 'commit')");
        expected.add(reserved + "|late|commit");
        awaitEmptyOutbox();

        assertThat(eventsUpTo(expected.getLast())).isEqualTo(expected);
    }

    private static String insert(int events) {
        return "INSERT INTO outbox (topic, key, value) SELECT 'orders', 'k' || n % 7, 'event ' || n FROM generate_series(1, "
                + events + ") n";
    }

    private List<String> eventsUpTo(String last) {
        List<String> events = new ArrayList<>();
        try (var consumer = new Clients(address).consumer()) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            patiently(() -> {
                for (var event : consumer.poll(Duration.ofSeconds(1))) {
                    String id =
                            new String(event.headers().lastHeader("outbox-id").value(), UTF_8);
                    events.add(id + "|" + event.key() + "|" + event.value());
                }
                return events.contains(last);
            });
        }
        return events;
    }

    private JavaProcess startRelay() throws IOException {
        Path driver =
                DatabasesGuideTest.installed("MINI_KAFKA_TEST_CONNECT").resolve("plugins/debezium-connector-postgres");
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + driver + "/*";
        String program = Papers.blocks(RECIPE, "java").get(0).replace("127.0.0.1:9092", address);
        String source = Files.writeString(folder.resolve("Relay.java"), program).toString();
        List<String> words = List.of("-Xmx256m", "-cp", classPath, source, postgres.jdbcUrl());
        JavaProcess relay = JavaProcess.start(words, folder.resolve("relay.log"), line -> {});
        started.add(relay);
        return relay;
    }

    private void awaitEmptyOutbox() {
        patiently(() -> postgres.count("outbox") == 0);
    }

    private static void patiently(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(300))
                .pollInSameThread()
                .until(condition);
    }
}
