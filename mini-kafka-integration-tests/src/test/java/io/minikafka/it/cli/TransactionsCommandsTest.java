package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TransactionsCommandsTest extends CliTestBase {
    private static MiniKafkaProducer<String, String> producer(String transactionalId) {
        StringSerializer text = new StringSerializer();
        MiniKafkaProducer<String, String> producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", address(), "transactional.id", transactionalId), text, text);
        producer.initTransactions();
        return producer;
    }

    private static void write(MiniKafkaProducer<String, String> producer, String topic, String value) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value)).join();
    }

    /** A transaction is complete after the sync of its markers, for which no response waits. */
    private static void awaitState(String transactionalId, String state) {
        await().untilAsserted(() -> assertThat(ok(run("transactions", "list")).out())
                .containsPattern("(?m)^" + transactionalId + " +" + state + " +- "));
    }

    @Test
    void openTransactionsAreListedAndDescribed() {
        create("bills", 1);
        try (MiniKafkaProducer<String, String> producer = producer("biller")) {
            write(producer, "bills", "a");

            assertThat(ok(run("transactions", "list")).out())
                    .containsPattern("(?m)^biller +ongoing +[0-9.]+ m?s +\\d+$");
            assertThat(ok(run("transactions", "list", "--open-for", "1h")).out())
                    .contains("no transaction has been open");
            assertThat(ok(run("transactions", "describe", "biller")).out())
                    .startsWith("biller: ongoing, open for ")
                    .contains("timeout 1 min")
                    .containsPattern("(?m)^bills +0$");
            JsonNode known = ok(run("transactions", "producers", "bills-0", "--json"))
                    .json()
                    .get(0);
            assertThat(known.get("currentTxnStartOffset").asLong()).isZero();
            producer.commitTransaction();
        }

        awaitState("biller", "completeCommit");
        assertThat(ok(run("transactions", "producers", "bills-0")).out()).containsPattern(" - *$");
    }

    @Test
    void anAbortAsksFirstAndFencesTheProducer() {
        create("aborts", 1);
        try (MiniKafkaProducer<String, String> producer = producer("hanging")) {
            write(producer, "aborts", "a");

            assertThat(ok(run("transactions", "abort", "hanging", "--dry-run")).out())
                    .contains("nothing was changed");
            assertFails(run("transactions", "abort", "hanging"), 2, "transactions abort: nobody can be asked here");
            assertThat(run("y\n", PERSON, "transactions", "abort", "hanging").out())
                    .startsWith("aborted the transaction of hanging, open for ");

            assertThat(catchThrowable(producer::commitTransaction)).isInstanceOf(BrokerException.class);
        }
        awaitState("hanging", "completeAbort");
        assertFails(
                run("transactions", "abort", "hanging", "--yes"),
                1,
                "transactions abort: transactional id hanging has no open transaction, its state is completeAbort");
        assertFails(
                run("transactions", "abort", "--producer-id", "7", "aborts-0", "--yes"),
                1,
                "transactions abort: producer 7 has no open transaction in aborts-0");
    }

    private static Ran committed(String topic, List<String> options) {
        List<String> command = new ArrayList<>(List.of("consume", topic, "--isolation-level", "read_committed"));
        command.addAll(options);
        return run(command.toArray(new String[0]));
    }

    @Test
    void committedReadersSeeOnlyWholeTransactions() {
        create("mixed", 1);
        try (MiniKafkaProducer<String, String> producer = producer("mixer")) {
            write(producer, "mixed", "aborted");
            producer.abortTransaction();
            write(producer, "mixed", "committed");
            producer.commitTransaction();
            write(producer, "mixed", "open");

            assertThat(ok(run("consume", "mixed", "--isolation-level", "read_uncommitted"))
                            .out())
                    .isEqualTo("aborted\ncommitted\nopen\n");
            assertThat(ok(committed("mixed", List.of("--group", "careful", "--max", "1")))
                            .out())
                    .isEqualTo("committed\n");
            run("groups", "reset-offsets", "careful", "--to", "4", "--yes");
            assertThat(ok(run("groups", "describe", "careful")).out())
                    .contains("read up to an open transaction: mixed-0");
            producer.commitTransaction();
            ok(committed("mixed", List.of("--group", "careful")));
            assertThat(ok(run("groups", "describe", "careful")).out()).containsPattern("(?m)^mixed +0 +6 +6 +0 ");
        }
    }

    @Test
    void whatDoesNotExistIsNamed() {
        producer("shipper").close();

        assertFails(
                run("transactions", "describe", "shiper"),
                4,
                "transactions describe: there is no transactional id shiper");
        assertThat(run("transactions", "describe", "shiper").err()).contains("shipper");
        assertFails(run("transactions", "producers", "bills"), 2, "transactions producers: 'bills' is no partition");
        assertFails(run("transactions", "producers", "nowhere-0"), 4, "transactions producers: ");
        assertFails(run("transactions", "list", "--open-for", "long"), 2, "transactions list: --open-for is 'long'");
    }

    @Test
    void theDoctorTakesAnFsyncOfEachRecordForThePolicyCommit() {
        create("synced", 1);
        ok(run("configs", "set", "--broker", "log.flush.policy=os"));
        ok(run("configs", "set", "synced", "flush.messages=1"));
        try (MiniKafkaProducer<String, String> producer = producer("careful")) {
            write(producer, "synced", "a");

            assertThat(run("doctor", "--timeout", "60").out()).contains("than the broker (os): synced (commit)");
            producer.commitTransaction();
        } finally {
            ok(run("configs", "unset", "--broker", "log.flush.policy"));
        }
        ok(run("topics", "delete", "synced", "--yes"));
    }

    @Test
    void theDoctorLooksAtTransactions() {
        producer("patient").close();

        assertThat(run("doctor", "--timeout", "9").out()).contains("transactions");
    }
}
