package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.Admin;
import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.OffsetSpec;
import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code apply} says and refuses before it endangers records, and when it cannot finish. */
final class ApplyLossTest extends CliTestBase {
    private static final String THREE_TOPICS = "topics: {a: {}, b: {}, c: {}}";

    private static Ran apply(String file, String... options) {
        return ApplyRuns.withoutCluster(run(
                file,
                Terminals.NONE,
                Stream.concat(Stream.of("apply", "-"), Stream.of(options)).toArray(String[]::new)));
    }

    private static Ran declined(String file) throws IOException {
        Path path = Files.writeString(folder.resolve("setup.yaml"), file);
        Ran ran = run("n\n", PERSON, "apply", path.toString());
        assertThat(ran.status()).isEqualTo(ExitCode.DECLINED);
        return ran;
    }

    private static String export(String... options) {
        return ok(run(Stream.concat(Stream.of("export", "--bootstrap-server", address()), Stream.of(options))
                        .toArray(String[]::new)))
                .out();
    }

    @AfterEach
    void pruneAll() {
        ok(apply("topics: {}\nqueues: {}\nquotas: []", "--prune", "--yes"));
    }

    @Test
    void aQueueGetsACompactedTopicOnlyWithConsent() throws IOException {
        ok(run("topics", "create", "squeezed", "-c", "cleanup.policy=compact"));
        ok(run("queues", "create", "idlers", "idle"));

        for (Ran refused : List.of(
                apply("queues: {squeezers: {topics: [squeezed]}}"),
                apply("topics: {idle: {configs: {cleanup.policy: compact}}}"),
                run("configs", "set", "idle", "cleanup.policy=compact"),
                run("queues", "create", "squeezers", "squeezed"))) {
            assertThat(refused.status()).as("%s", refused).isEqualTo(2);
            assertThat(refused.out() + refused.err()).contains("can delete", "--yes");
        }
        assertThat(run("queues", "create", "squeezers", "squeezed", "--yes").out())
                .contains("was created");
    }

    @Test
    void aSectionWithoutAValuePrunesNothing() {
        ok(apply("queues: {q: {topics: work}}\ntopics: {kept: {}}\nquotas: [{user: a, request_percentage: 5}]"));
        String before = export();

        for (String section : List.of("topics", "queues", "quotas")) {
            String file = "# cut off\n" + section + ":\n";
            Ran refused = apply(file, "--prune", "--yes");
            assertThat(refused.err()).contains("standard input:2: " + section + " has no value");
            assertThat(refused.status()).isEqualTo(ExitCode.USAGE);
            Ran drift = apply(file, "--prune", "--dry-run");
            assertThat(drift.err()).startsWith("warning: without --dry-run, this is refused: " + section);
            assertThat(drift.status()).isEqualTo(ExitCode.DRIFT);
            ok(apply(file));
        }
        ok(apply("users:\nacls:", "--prune"));

        assertThat(export()).isEqualTo(before);
    }

    @Test
    void thePlanNamesTheClusterAndWhatWouldBeLost() {
        ok(apply("queues: {mailers: {topics: jobs}}\ntopics: {orders: {partitions: 2}}"));
        produce("orders", "a\nb\nc\n");
        produce("jobs", "x\ny\n");
        String clusterId = ok(run("rpc", "apiVersions", "--json"))
                .json()
                .get(0)
                .get("clusterId")
                .asText();
        Map<String, String> settings = Map.of("bootstrap.servers", address(), "group.id", "billing");

        try (MiniKafkaConsumer<byte[], byte[]> consumer =
                new MiniKafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(10));
                return !consumer.assignment().isEmpty();
            });

            assertThat(apply("topics: {}\nqueues: {}", "--prune", "--dry-run").out())
                    .isEqualTo("""
                            delete queue mailers
                              ! this abandons 2 unfinished jobs
                            delete topic dlq.jobs
                              ! this deletes all its records (0)
                            delete topic jobs
                              ! this deletes all its records (up to 2)
                              ! queue mailers has 2 unfinished jobs in it
                              ! %1$s
                            delete topic orders
                              ! this deletes all its records (up to 3)
                              ! group billing is reading it with 1 member
                              ! %1$s
                            4 differences; nothing was changed
                            """.formatted(LossWarningsTest.COMES_BACK));
        }
        String cluster = "cluster " + clusterId + " at " + address() + "\n";
        assertThat(run(THREE_TOPICS, Terminals.NONE, "apply", "-", "--dry-run").err())
                .isEqualTo(cluster);
        assertThat(run(THREE_TOPICS, PERSON, "apply", "-", "--dry-run").out()).startsWith(cluster);
        assertThat(apply("queues: {mailers: {topics: other}}", "--prune", "--dry-run", "--json")
                        .out())
                .contains("\"this abandons 2 unfinished jobs\"", "\"clusterId\":\"" + clusterId + "\"");
    }

    @Test
    void aShorterRetentionCountsTheRecordsThatAreTooOld() {
        ok(apply("queues: {mailers: {topics: jobs}}"));
        long oldMs = System.currentTimeMillis() - Duration.ofDays(9).toMillis();
        produce("jobs", "{\"value\":\"old\",\"timestamp\":" + oldMs + "}\n{\"value\":\"new\"}\n", "--json");

        Ran ran = apply("topics: {jobs: {}}", "--prune");

        assertThat(ran.out())
                .contains(
                        "! the topic has up to 2 records, and each expires at an age of 7d; at least 1 of its offsets is that old already\n",
                        "! queue mailers has 2 unfinished jobs in it\n");
        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aQueueWhoseJobsCanExpireNeedsConsent() throws IOException {
        ok(apply("topics: {inherits: {partitions: 1}}\nqueues: {safe: {topics: [inherits]}}"));
        String file = "topics: {jobs: {configs: {retention.ms: 7d}}}\nqueues: {mailers: {topics: [jobs]}}";
        assertThat(declined(file).err()).contains("of which 1 can let jobs expire?");

        assertThat(apply(file).status()).isEqualTo(ExitCode.USAGE);

        assertThat(ok(apply(file, "--yes")).out()).contains("topic jobs has retention.ms=7d");
        assertThat(run("doctor", "--timeout", "60").out())
                .containsPattern("WARN +queues +mailers reads jobs, whose retention.ms=7d can delete unfinished");
        ok(apply(file));
        ok(apply("topics: {jobs: {configs: {retention.ms: -1}}}\nqueues: {second: {topics: jobs}}"));
        assertThat(run("doctor", "--timeout", "60").out()).doesNotContain("can delete unfinished");
        assertThat(apply("""
                        topics: {dlq.new: {configs: {errors.deadletterqueue.group.enable: true}}}
                        queues: {third: {topics: new}}
                        """, "--yes").out())
                .contains("topic dlq.new has retention.ms=7d, which can delete dead letters");
    }

    @Test
    void aPlainShareGroupMayReadATopicWithARetention() {
        create("clicks", 1);
        try (Admin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address()))) {
            Map<TopicPartition, OffsetSpec> start = Map.of(new TopicPartition("clicks", 0), OffsetSpec.earliest());
            admin.alterShareGroupOffsets("plain", start, Execution.APPLY).all().join();
        }

        assertThat(run("doctor", "--timeout", "60").out())
                .containsPattern("(?m)^ok +queues ")
                .doesNotContain("can delete unfinished");
    }

    @Test
    void morePartitionsOfACompactedTopicWithRecordsNeedConsent() throws IOException {
        ok(apply("topics: {state: {partitions: 1, configs: {cleanup.policy: compact}}}"));
        ok(run("topics", "create", "unused", "-p", "1", "-c", "cleanup.policy=compact"));
        ok(run("topics", "grow", "unused", "-p", "2"));
        ok(apply("topics: {state: {partitions: 2}}"));
        produce("state", "{\"key\":\"k\",\"value\":\"v\"}\n", "--json");
        String file = "topics: {state: {partitions: 3}}";

        assertThat(declined(file).err()).contains("of which 1 can move keys to other partitions?");
        assertThat(apply(file).status()).isEqualTo(ExitCode.USAGE);

        assertThat(ok(apply(file, "--yes")).out()).contains("the topic is compacted and has 1 record");
        assertThat(run("n\n", PERSON, "topics", "grow", "state", "-p", "4").status())
                .isEqualTo(ExitCode.DECLINED);
        Ran grown = run("topics", "grow", "state", "-p", "4", "--yes");
        assertThat(grown.err()).startsWith("warning: topic state is compacted");
        assertThat(grown.status()).isZero();
    }

    @Test
    void aScopeLimitsWhatIsPruned() {
        ok(apply("""
                topics: {shop.old: {}, shop.connect-offsets: {}, shop.shared: {configs: {retention.ms: -1}}, other: {}}
                queues: {shop.gone: {topics: shop.jobs}, foreign: {topics: shop.shared}}
                quotas: [{user: shop.app, request_percentage: 5}, {user: '*', request_percentage: 5}]
                """));
        String scope = "scope: {prefixes: ['shop.*'], exclude-topics: ['*connect-*']}\n";

        Ran ran = ok(apply(scope + "topics: {}\nqueues: {}\nquotas: []", "--prune", "--yes"));

        assertThat(ran.out().lines().filter(line -> line.startsWith("delete")))
                .containsExactly(
                        "delete quota user=shop.app",
                        "delete queue shop.gone",
                        "delete topic dlq.shop.jobs",
                        "delete topic shop.jobs",
                        "delete topic shop.old");
        String exported = export("--prefix", "shop.", "--exclude-topic", "*connect-*");
        assertThat(exported)
                .startsWith("scope:\n  prefixes: [shop.]\n  exclude-topics: ['*connect-*']\n")
                .contains("shop.shared:")
                .doesNotContain("other", "foreign", "connect-offsets", "request_percentage");
        ok(apply(exported, "--prune", "--dry-run"));
    }

    @Test
    void aFileChangesNothingOutsideItsScope() {
        ok(apply("queues: {foreign: {topics: theirs}}"));
        String before = export();

        Ran ran = apply("scope: {prefixes: shop}\nqueues: {shop: {topics: [theirs, missing]}}");

        assertThat(ran.err()).contains(":2: a queue needs to change topic theirs", "to change topic missing");
        assertThat(export()).isEqualTo(before);
    }

    @Test
    void anInterruptSaysHowManyChangesWereApplied() {
        Interrupts interrupts = new Interrupts();
        OutputStream interrupting = new OutputStream() {
            @Override
            public void write(int ignored) {
                if (!interrupts.happened()) {
                    Thread shutdown = new Thread(() -> signal(interrupts));
                    shutdown.start();
                    await().until(() -> interrupts.happened() || !shutdown.isAlive());
                }
            }
        };

        Ran ran = runWith(interrupting, interrupts, "apply", "-", "--json");

        assertFails(ran, ExitCode.INTERRUPTED, "apply: interrupted; 1 of 3 changes were applied, and another run");
        assertThat(ok(apply(THREE_TOPICS)).out()).endsWith("2 changes applied\n");
    }

    @Test
    void aFullDiskFailsAndSaysWhatWasApplied() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int ignored) throws IOException {
                throw new IOException("No space left on device");
            }
        };

        assertFails(runWith(full, new Interrupts(), "export"), ExitCode.FAILED, "export: standard output cannot");
        assertThat(runWith(full, new Interrupts(), "apply", "-").err()).contains("No space", "nothing was changed");
        Ran ran = runWith(full, new Interrupts(), "apply", "-", "--json");

        assertThat(ran.err()).contains("No space", "1 of 3 changes were applied");
        assertThat(ran.status()).isEqualTo(ExitCode.FAILED);
    }

    private static void signal(Interrupts interrupts) {
        try {
            interrupts.shutDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Ran runWith(OutputStream out, Interrupts interrupts, String... args) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(
                new ByteArrayInputStream(THREE_TOPICS.getBytes(UTF_8)),
                new Output(out, false),
                new PrintStream(err, true, UTF_8),
                Terminals.NONE,
                interrupts);
        int status = new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar"))
                .run(Stream.concat(Stream.of(args), Stream.of("-b", address())).toArray(String[]::new));
        interrupts.ended(status);
        return new Ran(status, "", err.toString(UTF_8));
    }
}
