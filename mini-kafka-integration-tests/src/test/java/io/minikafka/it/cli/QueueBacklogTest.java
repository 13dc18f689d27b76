package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
