package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.api.AlterQuotas;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.ChangeSchemas;
import io.minikafka.common.api.DeleteTopics;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code apply} and {@code schemas import} need few fsyncs for many changes, and say what a failure has left. */
@Timeout(300)
final class BulkCommandsTest implements RequestHook {
    private final FaultyDisk disk = new FaultyDisk();
    private final AtomicInteger servedSchemaBatches = new AtomicInteger(Integer.MAX_VALUE);
    private volatile ErrorCode afterThose = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    private volatile String refusedClientId = "";
    private volatile Predicate<Object> isRefused = request -> false;
    private volatile ErrorCode refusal = ErrorCode.INVALID_PARAMS;
    private Broker broker;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        Map<String, String> settings = Map.of(
                "broker.id", "1",
                "port", "0",
                "data.dir", data.toString(),
                "offsets.topic.num.partitions", "1",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true");
        broker = Broker.start(BrokerConfig.of(settings), disk, BrokerClock.system(), Optional.of(this));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (request instanceof ChangeSchemas.Request && servedSchemaBatches.getAndDecrement() <= 0) {
            exchange.fail(new BrokerException(afterThose, "not served"));
        } else if (request instanceof AlterQuotas.Request quotas
                && !quotas.validateOnly
                && quotas.changes.stream().anyMatch(one -> one.clientId.equals(Optional.of(refusedClientId)))) {
            exchange.fail(new BrokerException(ErrorCode.INVALID_PARAMS, "not served"));
        } else if (isRefused.test(request)) {
            exchange.fail(new BrokerException(refusal, "not served"));
        } else {
            handler.accept(exchange);
        }
    }

    /** With the long timeout, batches do not shrink on a busy machine. */
    private Ran run(String input, String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(List.of("--timeout", "4m", "--bootstrap-server", TestBroker.addressOf(broker)));
        return CliTestBase.run(input, Terminals.NONE, words.toArray(String[]::new));
    }

    /** Returns the names of the files that were synced. */
    private List<String> fsyncsOf(String input, String command) {
        disk.takeForced();
        Ran ran = run(input, command);
        assertThat(ran.status()).as(ran.err()).isZero();
        return disk.takeForced();
    }

    private static List<String> writesOf(String file, List<String> fsyncs) {
        return fsyncs.stream().filter(name -> name.startsWith(file)).toList();
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(joining("\n", "", "\n"));
    }

    private static String topics(int count, String entry) {
        return "topics:\n" + lines(count, i -> "  t-" + (10_000 + i) + ": " + entry);
    }

    private void assertNoDifferences(String file) {
        assertThat(run(file, "apply - --dry-run --prune").out()).isEqualTo("no differences\n");
    }

    @Test
    @Tag("process")
    void fiveThousandTopicsTakeAtMostTwoHundredFsyncs() {
        String file = topics(5000, "{partitions: 1, configs: {retention.ms: 3d}}");

        assertThat(fsyncsOf(file, "apply -")).hasSizeLessThanOrEqualTo(200);

        assertNoDifferences(file);
    }

    @Test
    void topicsAreCreatedChangedAndDeletedInBatches() {
        String changed = topics(111, "{partitions: 2, configs: {retention.ms: 30d}}");

        assertThat(writesOf("topics.json", fsyncsOf(topics(111, "{partitions: 1}"), "apply -")))
                .hasSizeBetween(3, 40);
        assertThat(writesOf("topics.json", fsyncsOf(changed, "apply - --yes"))).hasSizeBetween(6, 80);
        assertNoDifferences(changed);
        assertThat(writesOf("topics.json", fsyncsOf("topics: {}", "apply - --prune --yes")))
                .hasSizeBetween(3, 40);
        assertNoDifferences("topics: {}");
    }

    @Test
    void aclsQuotasAndQueuesAreChangedInBatches() {
        String acls = "acls:\n" + lines(131, i -> "  - {user: ann, topic: t" + i + ", allow: read}");
        String quotas = "quotas:\n" + lines(131, i -> "  - {client-id: c" + i + ", producer_byte_rate: 1MiB}");
        String queues = "queues:\n" + lines(21, i -> "  q" + i + ": {topics: [jobs]}");

        assertThat(writesOf("topics.json", fsyncsOf(queues, "apply - --yes"))).hasSizeBetween(3, 12);
        assertThat(writesOf("security.json", fsyncsOf(quotas, "apply -"))).hasSizeBetween(4, 65);
        assertThat(writesOf("security.json", fsyncsOf(acls, "apply - --yes"))).hasSize(4);
        assertNoDifferences(acls + quotas + queues);
        assertThat(writesOf("security.json", fsyncsOf("acls: []", "apply - --prune --yes")))
                .hasSize(4);
        assertNoDifferences("acls: []");
    }

    @Test
    void aFailureInsideABatchCountsTheOthersOfItAndSendsNoFurtherOne() {
        String file = topics(20, "{partitions: 1}");
        disk.failOpen(path -> path.toString().contains("t-10005-"));

        Ran ran = run(file, "apply - --json");

        assertThat(ran.err()).contains("cannot create topic t-10005", "at least 10 of 20 changes were applied");
        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.json())
                .map(change -> change.get("name").asText())
                .hasSize(10)
                .containsExactlyElementsOf(ok(run("", "topics list --json")).json().stream()
                        .map(topic -> topic.get("name").asText())
                        .toList());
        disk.failOpen(path -> false);
        assertThat(run(file, "apply -").out()).endsWith("10 changes applied\n");
    }

    @Test
    void aRequestThatFailsAsAWholeIsRepeatedUntilItsCauseIsFound() {
        String quotas = "quotas:\n" + lines(11, i -> "  - {client-id: c" + i + ", producer_byte_rate: 1MiB}");
        refusedClientId = "c5";

        Ran ran = run(quotas, "apply -");

        assertThat(ran.err())
                .containsPattern("cannot create quota \\S*c5: not served")
                .contains("at least 5 of 11");
    }

    @Test
    void aDeletionIsRepeatedAfterAPassingError() {
        assertThat(run(topics(3, "{partitions: 1}"), "apply -").status()).isZero();
        AtomicInteger deletions = new AtomicInteger();
        refusal = ErrorCode.COORDINATOR_NOT_AVAILABLE;
        isRefused = request -> request instanceof DeleteTopics.Request some
                && some.validate.isEmpty()
                && deletions.incrementAndGet() == 1;

        assertThat(run("topics: {}", "apply - --prune --yes").out()).endsWith("3 changes applied\n");

        assertNoDifferences("topics: {}");
    }

    /** Each subject has three versions. The second refers to the first, and the third is soft-deleted. */
    private static String version(int i) {
        String type = i % 3 == 1
                ? "{'type':'array','items':'F" + (i - 1) + "'}"
                : "{'type':'fixed','name':'F" + i + "','size':4}";
        return ("{'subject':'s" + i / 3 + "','version':" + (i % 3 + 1) + ",'id':" + (i + 1) + ",'deleted':"
                        + (i % 3 == 2)
                        + (i % 3 == 1 ? ",'references':[{'name':'f','subject':'s" + i / 3 + "','version':1}]" : "")
                        + ",'schema':'" + type.replace("'", "\\'") + "'}")
                .replace('\'', '"');
    }

    private static String registry(int versions) {
        return lines(versions, BulkCommandsTest::version)
                + lines(
                        versions / 3,
                        i -> "{\"subject\":\"s" + i + "\",\"compatibility\":\"NONE\",\"mode\":\"READONLY\"}");
    }

    private long storedVersions() {
        return ok(run("", "schemas export"))
                .out()
                .lines()
                .filter(line -> line.contains("\"version\""))
                .count();
    }

    private void assertImported(int versions) {
        assertThat(ok(run(registry(versions), "schemas import -")).out())
                .matches("0 versions imported, [\\d,]+ already there\n");
    }

    @Test
    @Tag("process")
    void threeThousandVersionsTakeAtMostTwoHundredFsyncs() {
        assertThat(fsyncsOf(registry(3000), "schemas import -")).hasSizeLessThanOrEqualTo(200);

        assertImported(3000);
    }

    @Test
    void versionsDeletionsAndSettingsAreImportedInBatches() {
        assertThat(fsyncsOf(registry(150), "schemas import -")).hasSizeLessThan(75);

        assertImported(150);
    }

    @Test
    void aUserWhoIsDeniedBatchesSendsEachStepByItself() {
        servedSchemaBatches.set(0);

        ok(run(registry(12), "schemas import -"));

        assertThat(servedSchemaBatches).hasValue(-1);
        assertImported(12);
    }

    @Test
    void aRefusalInsideABatchIsNamedAndTheOtherStepsAreTaken() {
        String export = lines(30, i -> i == 15 ? version(i).replace("fixed", "nothing") : version(i));

        Ran ran = run(export, "schemas import -");

        assertThat(ran.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("s5:1 (id 16): invalid AVRO schema"),
                        line -> assertThat(line).startsWith("s5:2 (id 17): its reference"),
                        line -> assertThat(line).contains("2 versions of 30 could not be imported"));
        assertThat(storedVersions()).isEqualTo(28);
    }

    @Test
    void aBatchThatFailsNamesTheFirstVersionThatIsMissing() {
        String export = lines(40, i -> version(3 * i));
        servedSchemaBatches.set(2);
        afterThose = ErrorCode.KAFKA_STORAGE_ERROR;

        Ran ran = run(export, "schemas import -");

        long stored = storedVersions();
        assertThat(stored).isBetween(2L, 20L);
        assertThat(ran.err()).contains("import: s" + stored + ":1 ", "what came before it is imported");
        assertThat(ran.status()).isEqualTo(1);
    }

    @Test
    void aReadOnlySubjectGetsItsVersionsAndDeletionsAndKeepsItsMode() {
        ok(run("", "schemas set s0 --mode readonly"));

        ok(run(lines(6, BulkCommandsTest::version), "schemas import -"));

        assertThat(ok(run("", "schemas export")).out())
                .containsOnlyOnce("\"mode\":\"READONLY\"")
                .doesNotContain("IMPORT");
        assertThat(ok(run(lines(6, BulkCommandsTest::version), "schemas import -"))
                        .out())
                .isEqualTo("0 versions imported, 6 already there\n");
    }

    @Test
    void anImportSaysIfItCannotRestoreTheModeOfASubject() {
        ok(run("", "schemas set s0 --mode readonly"));
        isRefused = request -> request instanceof AlterSubjects.Request alter && alter.has(SchemaOption.RESET_MODE);

        Ran ran = run(lines(3, BulkCommandsTest::version), "schemas import -");

        assertThat(ran.err()).contains("s0:3", "may be left in the mode IMPORT");
        assertThat(ran.status()).isNotZero();
    }

    @Test
    void aLargeSchemaIsSentAlone() {
        String large = "{\"subject\":\"large\",\"version\":1,\"id\":99,\"schemaType\":\"JSON\","
                + "\"schema\":\"{\\\"title\\\":\\\"" + "x".repeat(600_000) + "\\\"}\"}\n";
        servedSchemaBatches.set(0);
        afterThose = ErrorCode.MESSAGE_TOO_LARGE;

        ok(run(version(0) + "\n" + large + version(3), "schemas import -"));

        assertThat(storedVersions()).isEqualTo(3);
    }

    @Test
    void aVersionWithTheIdZeroGetsNoOtherId() {
        Ran ran = run(version(3) + "\n" + version(0).replace("\"id\":1,", "\"id\":0,"), "schemas import -");

        assertThat(ran.err()).contains("s0:1 (id 0)");
        assertThat(storedVersions()).isEqualTo(1);
    }

    @Test
    void theBrokerStopsBeforeARefusedStepAndFailsIfThatIsTheFirst() throws IOException {
        String valid = "{register:{subject:'a',schema:'\"int\"'}}";
        String incompatible = "{register:{subject:'a',schema:'\"string\"'}}";
        String later = "{register:{subject:'b',schema:'\"int\"'}}";
        try (RawClient client = new RawClient(broker.address())) {
            JsonNode taken = client.call("changeSchemas", "{steps:[" + valid + "," + incompatible + "," + later + "]}")
                    .result();

            assertThat(taken.get("steps")).hasSize(1);
            assertThat(client.call("changeSchemas", "{steps:[" + incompatible + "," + later + "]}")
                            .message())
                    .contains("incompatible with subject a");
            assertThat(client.call("changeSchemas", "{steps:[{}]}").message())
                    .contains("one of register, delete and alter");
        }
        assertThat(storedVersions()).isEqualTo(1);
    }
}
