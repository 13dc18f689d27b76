package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Terminals;
import org.junit.jupiter.api.Test;

/** What the commands say about a topic with several readers. */
final class SharedQueueTopicTest extends CliTestBase {
    @Test
    void describeNamesWhatHoldsTheOldestRecord() {
        ok(run("queues", "create", "mailers", "jobs"));
        produce("jobs", "first\n");
        ok(run("groups", "reset-offsets", "audit", "--topic", "jobs", "--to", "earliest", "--yes"));
        create("events", 1);
        createWithoutRetention("archive", 1);
        produce("events", "a\n");
        produce("archive", "a\n");

        assertThat(ok(run("topics", "describe", "jobs")).out())
                .contains("OLDEST HELD BY", "queue mailers, group audit");
        assertThat(ok(run("topics", "describe", "events")).out()).containsPattern("(?m)1  retention$");
        assertThat(ok(run("topics", "describe", "archive")).out()).contains("unlimited retention");

        ok(run("queues", "work", "mailers", "--max", "1", "--exec", "cat"));

        assertThat(ok(run("topics", "describe", "jobs", "--json")).json().get(0).at("/partitions/0/heldBy"))
                .hasToString("[{\"reason\":\"group\",\"groupId\":\"audit\"}]");
    }

    @Test
    void aQueueThatApplyAddsHoldsItsJobsWithoutBeingListed() {
        String setup = """
                topics: {bills: {configs: {retention.ms: -1, retention.consumed.by: payers}}}
                queues: {payers: {topics: [bills]}, counters: {topics: [bills]}}
                """;

        Ran applied = run(setup, Terminals.NONE, "apply", "-");
        produce("bills", "one\n");
        ok(run("queues", "work", "payers", "--max", "1", "--exec", "cat"));

        assertThat(applied.status()).isZero();
        assertThat(applied.out() + applied.err()).doesNotContain("warning");
        assertThat(ok(run("topics", "describe", "bills")).out()).containsPattern("(?m)1  queue counters$");
    }
}
