package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code export} and {@code apply} with topics, queues and quotas. */
final class ApplyTest extends CliTestBase {
    private static final String NOTHING = "topics: {}\nqueues: {}\nquotas: []\n";

    private static Ran apply(String file, String... options) {
        return ApplyRuns.withoutCluster(run(
                file,
                Terminals.NONE,
                Stream.concat(Stream.of("apply", "-"), Stream.of(options)).toArray(String[]::new)));
    }

    private static String export() {
        return ok(run("export", "--bootstrap-server", address())).out();
    }

    @AfterEach
    void pruneAll() {
        ok(apply(NOTHING, "--prune", "--yes"));
        assertThat(export()).isEqualTo(NOTHING);
    }

    @Test
    void showsDifferencesAndAppliesThemOnce() {
        create("shop", 3);
        String file = "topics: {shop: {partitions: 6, configs: {retention.ms: 30d}}}";

        assertThat(apply(file, "--dry-run")).isEqualTo(new Ran(ExitCode.DRIFT, """
                update topic shop
                  partitions: 3 -> 6
                update topic shop
                  retention.ms: 7d (default) -> 30d
                2 differences; nothing was changed
                """, ""));
        assertThat(ok(apply(file, "--json")).out())
                .hasLineCount(2)
                .contains("\"partitions\":{\"before\":\"3\",\"after\":\"6\"}");
        assertThat(ok(apply(file)).out()).isEqualTo("no differences\n");
    }

    @Test
    void anExportRebuildsTheSetup() {
        ok(run(
                "topics",
                "create",
                "007",
                "no",
                "null",
                "-c",
                "cleanup.policy=compact, delete",
                "-c",
                "segment.bytes=1024001024"));
        ok(run("queues", "create", "mailers", "jobs", "--backoff", "1s,1m", "--dead-letters", "none"));
        ok(run("configs", "unset", "--group", "mailers", "share.delay.enable"));
        ok(run("quotas", "set", "--client-id", "a: #ü\n", "--user", "*", "request_percentage=12.5"));
        String file = export();
        ok(apply(file, "--prune", "--dry-run"));
        ok(apply(ok(run("export", "--json")).out(), "--prune", "--dry-run"));
        pruneAll();

        ok(apply(file));

        assertThat(export())
                .isEqualTo(file)
                .contains("'007':", "backoff.ms: 1s,1m", "user: '*'")
                .doesNotContain("replication-factor");
    }

    @Test
    void aQueueGetsItsTopicsAndKeepsThemFromBeingPruned() {
        String both = "topics: {}\nqueues: {a: {topics: [work, more]}, b: {topics: work}}";
        ok(apply(both));
        assertThat(export())
                .contains("retention.consumed.by: a,b", "dlq.work:", "offset.reset: earliest", "topics: [more, work]");
        ok(apply(both, "--prune", "--dry-run"));
        ok(apply("topics: {}", "--prune", "--dry-run"));

        ok(apply("queues: {a: {topics: work}}", "--prune", "--yes"));

        assertThat(export())
                .contains("retention.consumed.by: a\n", "topics: [work]", "more:")
                .doesNotContain(" b:");
    }

    @Test
    void aQueueBeginsWhereItsConfigSays() {
        createWithoutRetention("past", 1);
        long yesterday = System.currentTimeMillis() - 86_400_000;
        ok(run(
                "{\"value\":\"old\",\"timestamp\":" + yesterday + "}\n{\"value\":\"new\"}\n",
                Terminals.NONE,
                "produce",
                "past",
                "--json"));

        ok(apply("""
                queues:
                  a: {topics: past}
                  b: {topics: [past, empty], configs: {share.auto.offset.reset: 'by_duration:PT1H'}}
                  c: {topics: past, configs: {share.auto.offset.reset: latest}}
                """));

        assertThat(ok(run("queues", "list", "--json")).out())
                .containsSubsequence("\"ready\":2", "\"ready\":1", "\"ready\":0");
    }

    @Test
    void whatDeletesRecordsNeedsConfirmation() {
        ok(apply("topics: {kept: {configs: {retention.ms: -1}}}"));
        String before = export();

        ok(run("record\n", Terminals.NONE, "produce", "kept"));
        for (String config : new String[] {
            "retention.ms: 900d",
            "retention.bytes: 1GB",
            "cleanup.policy: [delete, compact]",
            "retention.consumed.by: q"
        }) {
            Ran ran = apply("topics: {first: {}, kept: {configs: {" + config + "}}}");
            assertFails(ran, ExitCode.USAGE, "apply: nobody can be asked");
            assertThat(ran.out()).contains("can delete records");
        }
        for (String file : new String[] {"topics: {}", "topics: {kept: {}}"}) {
            ok(apply(file, "--yes"));
            assertFails(apply(file, "--prune"), ExitCode.USAGE, "apply: nobody can be asked");
        }
        ok(apply("quotas: []", "--prune", "--yes"));

        assertThat(export()).isEqualTo(before);
    }

    @Test
    void aTopicThatWasCreatedAgainDuringTheQuestionStays() throws IOException {
        create("again", 1);
        Path file = Files.writeString(folder.resolve("empty.yaml"), NOTHING);

        Ran ran = runWithYesAfter(
                () -> {
                    ok(run("topics", "delete", "again", "--yes"));
                    create("again", 1);
                },
                "apply",
                file.toString(),
                "--prune");

        assertThat(ran.err()).contains("cannot delete topic again", "0 of 1 changes were applied");
        assertThat(export()).contains("again:");
    }

    @Test
    void reportsAllThatTheBrokerRefusesAndChangesNothing() throws IOException {
        create("wide", 2);
        String before = export();
        Path secret = Files.writeString(folder.resolve("secret"), "long enough to be one");

        Ran ran = apply("""
                topics:
                  good:
                  wide:
                    partitions: 1
                    replication-factor: 3
                    configs:
                      retention.ms: soon
                  typo:
                    configs:
                      retension.ms: 1d
                  a.b:
                  a_b:
                queues:
                  q:
                    topics: good
                    configs:
                      share.ordering: random
                quotas:
                  - {user: ann, producer_byte_rate: 0}
                acls:
                  - {user: ann, allow: read, topic: good}
                users:
                  ann: {password: '${file:%s}'}
                """.formatted(secret), "--yes");

        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
        assertThat(ran.err()
                        .lines()
                        .filter(line -> line.startsWith("standard input:"))
                        .map(line -> line.split(":", -1)[1]))
                .as(ran.err())
                .containsExactly("4", "5", "7", "10", "12", "17", "19", "21", "23");
        assertThat(export()).isEqualTo(before);
    }

    @Test
    void aClosedOutputDoesNotFakeSuccess() throws IOException {
        assertThat(withClosedOutput("apply", "-", "--dry-run", "-b", address())).isEqualTo(ExitCode.DRIFT);
        assertThat(withClosedOutput("export", "-b", address())).isEqualTo(ExitCode.FAILED);
        assertThat(withClosedOutput("apply", "-", "-b", address())).isZero();
        assertThat(export()).contains("unseen:");
    }

    private static int withClosedOutput(String... args) throws IOException {
        OutputStream closed = new OutputStream() {
            @Override
            public void write(int next) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        Streams streams = new Streams(
                new ByteArrayInputStream("topics: {unseen: {}}".getBytes(UTF_8)),
                new Output(closed, false),
                new PrintStream(closed, true, UTF_8),
                Terminals.NONE,
                new Interrupts());
        return new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar")).run(args);
    }

    @Test
    void createIfNotExistsNamesTheDifferences() {
        create("shop", 3);

        Ran ran = run("topics", "create", "shop", "-p", "6", "-c", "retention.ms=1d", "--if-not-exists");

        assertThat(ran.status()).isZero();
        assertThat(ran.err()).contains("3 partitions instead of 6, retention.ms=7d instead of 1d");
        ok(run("topics", "create", "shop", "-p", "3", "-c", "retention.ms=7d", "--if-not-exists"));
    }
}
