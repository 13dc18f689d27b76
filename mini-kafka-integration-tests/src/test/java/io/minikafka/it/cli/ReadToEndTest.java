package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A command that reads to the end has everything or fails. The topic has a record, an open transaction, and another record. */
final class ReadToEndTest extends CliTestBase {
    private static final String ALL = "first\nundecided\nlast\n";

    /** The commands, and a part of what they print after a commit. */
    private static final Map<String, String> COMMANDS = Map.ofEntries(
            Map.entry("consume TOPIC", ALL),
            Map.entry("consume TOPIC --count", "3\n"),
            Map.entry("consume TOPIC --json", "\"last\""),
            Map.entry("consume TOPIC --search last", "last\n"),
            Map.entry("consume TOPIC --last 1", "last\n"),
            Map.entry("consume TOPIC --from 2", "last\n"),
            Map.entry("consume TOPIC --from 1h --max 3", ALL),
            Map.entry("consume TOPIC --until 3", ALL),
            Map.entry("consume TOPIC --max 9", ALL),
            Map.entry("consume TOPIC --group TOPIC-all", ALL),
            Map.entry("consume TOPIC --group TOPIC-some --max 9", ALL),
            Map.entry("topics copy TOPIC TOPIC-2", "3 records copied"),
            Map.entry("topics copy TOPIC TOPIC-3 --dry-run", "3 records would be copied"),
            Map.entry("perf consume TOPIC --json", "\"records\":3,"));

    private static MiniKafkaProducer<String, String> openTransactionIn(String topic) {
        produce(topic, "first", "--create");
        var producer = new Clients(address()).producer("transactional.id", topic, "transaction.timeout.ms", "600000");
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "undecided")).join();
        produce(topic, "last");
        return producer;
    }

    private static CompletableFuture<Ran> start(Supplier<Ran> command) {
        return CompletableFuture.supplyAsync(command, Thread::startVirtualThread);
    }

    /** A busy broker may not answer within so short a timeout. */
    private static Ran impatiently(String command) {
        return await().forever()
                .until(() -> run((command + " --timeout 1").split(" ")), ran -> ran.status() != ExitCode.UNREACHABLE);
    }

    @Test
    @Tag("long")
    void eachCommandFailsIfATransactionOutlastsItsTimeout() {
        try (var producer = openTransactionIn("stuck")) {
            for (String command : COMMANDS.keySet()) {
                if (command.contains("--group") && command.contains("--max")) {
                    continue; // joining may take longer than the timeout
                }
                Ran ran = impatiently(command.replace("TOPIC", "stuck"));

                assertThat(ran.status()).as(command).isEqualTo(ExitCode.FAILED);
                assertThat(ran.err()).as(command).contains("would be incomplete", "transactions abort stuck ends it");
                assertThat(ran.out()).as(command).isEqualTo(command.endsWith("--max 9") ? "first\n" : "");
            }
            assertThat(run("topics", "describe", "stuck-2").status()).isEqualTo(ExitCode.NOT_FOUND);
            producer.abortTransaction();
        }

        assertThat(run("consume", "stuck").out()).isEqualTo("first\nlast\n");
    }

    @Test
    void eachCommandWaitsForATransactionAndThenHasEverything() {
        Map<String, CompletableFuture<Ran>> running = new LinkedHashMap<>();
        Map<String, ByteArrayOutputStream> errors = new LinkedHashMap<>();
        try (var producer = openTransactionIn("slow")) {
            for (String command : COMMANDS.keySet()) {
                String[] words = (command.replace("TOPIC", "slow") + " --timeout 100 -b " + address()).split(" ");
                ByteArrayOutputStream err = new ByteArrayOutputStream();
                errors.put(command, err);
                running.put(command, start(() -> runAsIs("", Terminals.NONE, new Interrupts(), err, words)));
            }
            errors.forEach((command, err) -> await().forever()
                    .until(() -> running.get(command).isDone()
                            || err.toString(UTF_8).contains("wait for the open transaction of slow")));

            producer.commitTransaction();
        }

        COMMANDS.forEach((command, expected) -> {
            Ran ran = running.get(command).join();
            assertThat(ran.out()).as(command + ": " + ran.err()).contains(expected);
            assertThat(ran.status()).as(command).isZero();
        });
    }

    @Test
    void aCommandThatEndsBeforeTheTransactionDoesNotWait() {
        try (var producer = openTransactionIn("early")) {
            for (List<String> end : List.of(List.of("--max", "1"), List.of("--until", "1"))) {
                assertThat(ok(run("consume", "early", end.get(0), end.get(1))).out())
                        .isEqualTo("first\n");
            }
            assertThat(ok(run("consume", "early", "--isolation-level", "read_uncommitted"))
                            .out())
                    .isEqualTo(ALL);
            assertThat(run("topics", "copy", "early", "early-2", "--until", "1").out())
                    .contains("1 record copied");
            producer.abortTransaction();
        }
    }

    @Test
    void theDeadLettersAreNotCutShortEither() {
        assertThat(run("queues", "create", "mailers", "mails").status()).isZero();
        try (var producer = openTransactionIn("dlq.mails")) {
            for (String command : List.of("dead-letters mailers", "redrive mailers")) {
                Ran ran = impatiently("queues " + command);

                assertThat(ran.err()).contains("an open transaction holds back the records of dlq.mails-0");
                assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
            }
            producer.abortTransaction();
        }

        ok(run("queues", "dead-letters", "mailers"));
    }
}
