package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Counts and drops the jobs of a queue. */
final class QueueBacklogTest extends CliTestBase {
    private static long ready(String queue) {
        return ok(run("queues", "describe", queue, "--json"))
                .json()
                .get(0)
                .at("/partitions/0/ready")
                .asLong(-1);
    }

    @Test
    void onlyWhatAWorkerWouldGetIsReady() {
        ok(run("queues", "create", "payers", "bills"));
        TopicsCopyTest.writeTransactions("bills");

        await().untilAsserted(() -> assertThat(ready("payers")).isEqualTo(3));
        ok(run("configs", "set", "--group", "payers", "share.isolation.level=read_uncommitted"));
        await().untilAsserted(() -> assertThat(ready("payers")).isEqualTo(4));
    }

    @Test
    void jobsBehindAnOpenTransactionAreNotReady() {
        ok(run("queues", "create", "packers", "parcels"));
        produce("parcels", "before\n", "-p", "0");
        StringSerializer text = new StringSerializer();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address(), "transactional.id", "open", "transaction.timeout.ms", 900_000),
                text,
                text)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("parcels", 0, null, "open"));
            producer.flush();
            produce("parcels", "after\n", "-p", "0");

            await().untilAsserted(() -> assertThat(
                            ok(run("queues", "describe", "packers")).out())
                    .containsPattern("parcels +0 +0 +3 +1 ")
                    .contains("2 records at most behind an open transaction"));
            await().untilAsserted(() -> assertThat(ok(run("queues", "list")).out())
                    .containsPattern("packers\\s+parcels\\s+0\\s+1\\s+0\\s+2\\s"));
            producer.commitTransaction();
        }

        await().untilAsserted(() -> assertThat(
                        ok(run("queues", "describe", "packers")).out())
                .containsPattern("parcels +0 +0 +4 +3 ")
                .doesNotContain("transaction"));
    }

    @Test
    void aPurgeDropsTheJobsOnlyAfterConsent() {
        ok(run("queues", "create", "mailers", "mails"));
        produce("mails", "a\nb\n", "-p", "0");

        assertFails(run("queues", "purge", "mailers"), 2, "queues purge: nobody can be asked");
        assertThat(ok(run("queues", "purge", "mailers", "--dry-run")).out()).containsPattern("mailers +mails +0 +2\n");
        assertThat(ready("mailers")).isEqualTo(2);
        ok(run("queues", "purge", "mailers", "--yes"));

        assertThat(ready("mailers")).isZero();
        ok(run("queues", "redrive", "mailers", "--yes"));
    }
}
