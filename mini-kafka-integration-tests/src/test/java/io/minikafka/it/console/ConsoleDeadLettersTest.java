package io.minikafka.it.console;

import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Counting, retrying and discarding dead letters in the console. It runs in a cluster, where the broker forwards the calls. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("browser")
final class ConsoleDeadLettersTest {
    private static final String PASSWORD = "a long password";

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path directory;

    private TestCluster cluster;
    private Browser browser;
    private Rpc rpc;

    @BeforeAll
    void startsClusterAndBrowser() {
        cluster = TestCluster.start(directory, 3);
        browser = CHROMIUM.openTab();
        rpc = new Rpc(cluster.broker(1).address());
    }

    @AfterAll
    void stopsThem() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void eachQueueCountsRetriesAndDiscardsItsOwnLetters() {
        createQueues(this::call, "images", "", "thumbs", "audit");
        String exact =
                "'key':{'base64':'/wA='},'value':'\\ufeff\\u0000\\ud83d\\ude00','headers':[{'key':'a','value':null},"
                        + "{'key':'a','value':{'base64':'gA=='}}";
        write(
                "dlq.images",
                letter("thumbs", "images", 0, "first"),
                "{" + exact + ",{'key':'x-delay','value':'9999999'}," + origin("thumbs", "images", 2) + "]}",
                letter("Thumbs", "images", 0, "of another queue"),
                letter("thumbs", "images", 0, "hopeless"),
                letter("audit", "images", 0, "of audit"),
                letter("thumbs", "dlq.images", 0, "forged"),
                letter("thumbs", "images", 1, "last"));
        open(2, "queues");
        awaitExactly("tr[data-key=thumbs] td[data-title='Dead letters']", "5");
        awaitExactly("tr[data-key=audit] td[data-title='Dead letters']", "1");
        browser.clickText("main", "thumbs");

        choose("Discard", 3);
        browser.awaitText("dialog", "hopeless");
        browser.awaitText("#effect", "No redrive will copy this dead letter");
        submit();
        assertThat(position("thumbs", "images")).isEqualTo("0 settled:3");
        awaitExactly("tr[data-key='0:3'] .badge", "discarded");

        choose("Retry", 5);
        browser.awaitText("#effect", "cannot be retried");
        cancel();

        choose("Retry", 1);
        browser.awaitText("#effect", "Other groups read images, and will get the records again: audit.");
        assertThat(browser.find("dialog [type=submit]").isEnabled()).isFalse();
        browser.click("dialog [name=force]");
        submit();
        assertThat(position("thumbs", "images")).isEqualTo("0 settled:1-3");
        awaitExactly("#dead", "3");
        assertThat(records("images", 2)).singleElement().satisfies(copy -> {
            write("images", "{" + exact + "]}");
            JsonNode expected = rpc.record("images", 0);
            List.of("key", "value", "headers")
                    .forEach(part -> assertThat(copy.get(part)).isEqualTo(expected.get(part)));
        });

        browser.screen(390, 844);
        browser.assertFitsAPhone();
        browser.click("#redrive");
        browser.awaitText("#effect", "2 dead letters will be copied from dlq.images to images");
        browser.awaitText("#effect", "1 dead letter cannot be copied, and will stay pending");
        browser.assertFitsAPhone();
        browser.prefers("prefers-color-scheme", "dark");
        browser.usualScreen();
        browser.click("dialog [name=force]");
        submit();
        awaitExactly("#dead", "1");
        assertThat(position("thumbs", "images")).isEqualTo("5 settled:6");
        assertThat(values("images", 0)).hasSize(2).endsWith("first");
        assertThat(values("images", 1)).containsExactly("last");
        assertThat(values("images", 2)).hasSize(1);

        rpc.commit("ordinary", "images", 0, 0);
        open(3, "groups");
        browser.find("tr[data-key=ordinary]");
        assertThat(browser.textOf("main")).doesNotContain("thumbs.redrive");
        browser.assertNoComplaints();
    }

    @Test
    void theConsoleTheCallsThatItShowsAndTheCommandsContinueEachOthersList() {
        createQueues(this::call, "bills", "", "billers");
        for (int i = 0; i < 9; i++) {
            write("dlq.bills", letter(i == 3 ? "others" : "billers", "bills", 0, "bill " + i));
        }
        open(1, "queues/billers");
        awaitExactly("#dead", "8");
        choose("Discard", 2);
        submit();

        choose("Retry", 4);
        assertThat(makeShownCall().get("records").asInt()).isEqualTo(1);
        assertThat(command("queues discard billers --at 0:7 --yes")).contains("1 dead letter discarded");
        assertThat(position("billers", "bills")).isEqualTo("0 settled:2-4,7");
        awaitExactly("#dead", "5");

        for (int offset : new int[] {6, 0}) {
            choose("Retry", offset);
            submit();
        }
        assertThat(position("billers", "bills")).isEqualTo("1 settled:2-4,6-7");
        awaitExactly("#dead", "3");

        browser.press("#redrive");
        assertThat(makeShownCall().get("records").asInt()).isEqualTo(3);
        assertThat(position("billers", "bills")).isEqualTo("9 settled:");
        awaitExactly("#dead", "0");
        browser.await().until(d -> values("bills", 0).contains("bill 8"));
        assertThat(values("bills", 0)).containsExactly("bill 4", "bill 6", "bill 0", "bill 1", "bill 5", "bill 8");
    }

    @Test
    void aPreviewWaitsForCoordinatorsThatMove() {
        createQueues(this::call, "posts", "", "posters");
        write("dlq.posts", letter("posters", "posts", 0, "post"));
        open(1, "queues/posters");
        awaitExactly("#dead", "1");
        browser.script("""
                const real = fetch;
                const error = {code: 16, message: 'moved', data: {error: 'NOT_COORDINATOR', retriable: true}};
                window.steps = 0;
                window.fetch = async (path, init) =>
                    init.body?.includes('settleDeadLetters') && ++steps <= 2 ? Response.json({error}) : real(path, init);""");

        choose("Retry", 0);
        submit();

        assertThat((Long) browser.script("return window.steps")).isGreaterThan(3);
        assertThat(position("posters", "posts")).isEqualTo("1 settled:");
    }

    @Test
    void aPreviewThatCannotListTheReadersNeedsConsent() {
        createQueues(this::call, "cards", "", "carders");
        write("dlq.cards", letter("carders", "cards", 0, "card"));
        open(1, "queues/carders");
        awaitExactly("#dead", "1");
        browser.script("""
                const real = fetch;
                const error = {code: -1, message: 'cannot tell whether other groups read cards',
                    data: {error: 'UNKNOWN_SERVER_ERROR', retriable: false, skippedBy: 'force'}};
                window.fetch = async (path, init) =>
                    init.body?.endsWith('"dryRun":true}}') ? Response.json({error}) : real(path, init);""");

        choose("Retry", 0);

        browser.awaitText("#effect", "cannot tell whether other groups read cards");
        assertThat(browser.find("dialog [type=submit]").isEnabled()).isFalse();
        browser.click("dialog [name=force]");
        submit();
        assertThat(position("carders", "cards")).isEqualTo("1 settled:");
    }

    @Test
    void aCommitWhoseAnswerIsLostIsNotReportedAsUndone() {
        createQueues(this::call, "notes", "", "noters");
        write("dlq.notes", letter("noters", "notes", 0, "note"));
        open(1, "queues/noters");
        awaitExactly("#dead", "1");
        browser.script("""
                const real = fetch;
                let isAway = false;
                window.fetch = async (path, init) => {
                    const answer = await real(path, init);
                    if (init.body?.includes('"cursor"') && !(await answer.clone().json()).error) isAway = true;
                    if (isAway) throw new TypeError('no answer');
                    return answer;
                };""");

        choose("Retry", 0);
        browser.click("dialog [type=submit]");

        browser.awaitText("dialog .error", "does not answer");
        assertThat(browser.textOf("dialog"))
                .contains("The outcome is unknown", "settles only the dead letters that are still pending")
                .doesNotContain("Nothing was");
        assertThat(position("noters", "notes")).isEqualTo("1 settled:");
    }

    @Test
    void aRedriveThatIsInterruptedOrOvertakenCopiesEachLetterOnce() {
        createQueues(this::call, "mails", ",'configs':{'max.message.bytes':'2000'}", "mailers");
        List<String> values = IntStream.range(0, 120).mapToObj(i -> "mail " + i).collect(toList());
        write(
                "dlq.mails",
                values.stream().map(v -> letter("mailers", "mails", 0, v)).toArray(String[]::new));
        open(1, "queues/mailers");
        awaitExactly("#dead", "120");
        browser.find("tr[data-key='0:0']"); // the oldest that waits
        browser.press("#redrive");
        browser.awaitText("#effect", "120 dead letters will be copied");

        commit("mailers", "mails", "settled:1"); // and the page is closed before it has seen the result
        browser.script("""
                const real = fetch;
                window.methods = [];
                window.fetch = (path, init) => {
                    methods.push(JSON.parse(init.body ?? '{}').method);
                    return init.body?.includes('"cursor"') ? new Promise(() => real(path, init).then(() => window.stuck = true)) : real(path, init);
                };""");
        browser.click("dialog [type=submit]");
        browser.await().until(d -> browser.script("return window.stuck"));
        assertThat(browser.script("return methods.join()").toString())
                .doesNotContain("initProducerId", "produce", "endTxn");
        open(2, "queues/mailers");

        awaitExactly("#dead", "0");
        values.remove(1);
        browser.await().until(d -> values("mails", 0).contains("mail 119"));
        assertThat(values("mails", 0)).isEqualTo(values);

        write("dlq.mails", letter("mailers", "mails", 0, "x".repeat(3000))); // it fits only with compression
        browser.press("#redrive");
        submit();
        assertThat(position("mailers", "mails")).isEqualTo("121 settled:");

        commit("mailers", "mails", "settled:9,4");
        browser.awaitText("#dead-letters", "is an upper limit");
        browser.press("#redrive");
        browser.awaitText("#effect", "has the metadata 'settled:9,4'");
        assertThat(browser.find("dialog [type=submit]").isEnabled()).isFalse();
    }

    @Test
    void aBacklogOfSeveralStepsIsCountedAndRedrivenAsAWhole() {
        createQueues(this::call, "videos", "", "coders");
        for (int i = 0; i < 24; i++) {
            write("dlq.videos", letter("coders", "videos", 0, "v".repeat(900_000)));
        }
        open(1, "queues/coders");
        choose("Discard", 23);
        submit();
        assertThat(position("coders", "videos")).isEqualTo("0 settled:23");
        awaitExactly("#dead", "23");

        browser.press("#redrive");
        browser.awaitText("#effect", "23 dead letters will be copied");
        submit();

        assertThat(position("coders", "videos")).isEqualTo("24 settled:");
        awaitExactly("#dead", "0");
    }

    @Test
    void aRedriveSkipsNoLetterWhoseTopicIsDeletedAfterThePreview() {
        createQueues(this::call, "scans", "", "ocr");
        call("createQueue", "{'groupId':'ocr','topic':'photos','partitions':1,'configs':{}}");
        write("dlq.scans", letter("ocr", "scans", 0, "first"));
        open(2, "queues/ocr");
        browser.press("#redrive");
        browser.awaitText("#effect", "1 dead letter will be copied");
        command("topics delete scans --yes");
        browser.await().until(d -> !command("queues describe ocr --json").contains("\"scans\""));
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog .error", "queue ocr no longer reads topic scans");
        assertThat(position("ocr", "scans")).startsWith("-1");
    }

    @Test
    void aUserWhoMayNotSeeATopicSkipsNoneOfItsLetters() throws IOException {
        try (Broker broker = TestBroker.start(
                        directory.resolve("logins"),
                        "authentication=required",
                        "authorization=acl",
                        "admin.password=" + PASSWORD,
                        "offsets.topic.num.partitions=1");
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers", TestBroker.addressOf(broker), "user", "admin", "password", PASSWORD))) {
            BiConsumer<String, String> call = (method, params) -> assertThat(
                            admin.rpc(method, params.replace('\'', '"')).join())
                    .doesNotContain("\"error\"");
            createQueues(call, "pay", "", "payers");
            // Only in a topic that an administrator has named can a user read the letters of a hidden source.
            call.accept(
                    "createTopics",
                    "{'topics':[{'name':'dlq.shared','partitions':1,'configs':{'errors.deadletterqueue.group.enable':'true'}}]}");
            call.accept(
                    "alterConfigs",
                    "{'groups':[{'name':'payers','set':{'errors.deadletterqueue.topic.name':'dlq.shared'}}]}");
            call.accept("produce", produce("dlq.shared", letter("payers", "pay", 0, "salary")));
            call.accept(
                    "createUser",
                    "{'name':'eve','password':'" + PASSWORD
                            + "','read':['dlq.shared'],'groups':['payers','payers.redrive']}");
            call.accept("createAcls", acl("GROUP", "payers", "DESCRIBE_CONFIGS"));
            browser.open("http://" + TestBroker.addressOf(broker) + "/#/queues/payers");
            browser.type("input[name=user]", "eve");
            browser.type("input[name=password]", PASSWORD);
            browser.click("#login button");

            browser.press("#redrive");
            browser.awaitText("#effect", "no permission to describe topic pay");
            assertThat(browser.find("dialog [type=submit]").isEnabled()).isFalse();
            cancel();

            call.accept("createAcls", acl("TOPIC", "pay", "WRITE"));
            browser.press("#redrive");
            browser.awaitText("#effect", "Other groups may read pay");
            browser.click("dialog [name=force]");
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog .error", "transactional id payers.redrive");

            call.accept("createAcls", acl("TRANSACTIONAL_ID", "payers.redrive", "WRITE"));
            browser.click("dialog [name=force]");
            submit();
            awaitExactly("#dead", "0");
            browser.open("about:blank");
            browser.complaints();
        }
    }

    private static String acl(String type, String name, String operation) {
        return "{'acls':[{'principal':'User:eve','type':'" + type + "','name':'" + name + "','operation':'" + operation
                + "'}]}";
    }

    private static void createQueues(BiConsumer<String, String> call, String topic, String fields, String... groups) {
        call.accept(
                "createTopics",
                "{'topics':[{'name':'" + topic + "','partitions':3" + fields + "},{'name':'dlq." + topic
                        + "','partitions':2,'configs':{'errors.deadletterqueue.group.enable':'true'}}]}");
        for (String group : groups) {
            call.accept(
                    "alterConfigs",
                    "{'groups':[{'name':'" + group + "','set':{'share.isolation.level':'read_committed',"
                            + "'errors.deadletterqueue.topic.name':'dlq." + topic + "'}}]}");
            String partitions =
                    "{'topic':'%1$s','partition':0,'to':'earliest'},{'topic':'%1$s','partition':1,'to':'earliest'},"
                            + "{'topic':'%1$s','partition':2,'to':'earliest'}";
            call.accept(
                    "alterOffsets",
                    "{'groupId':'" + group + "','share':true,'partitions':[" + partitions.replace("%1$s", topic)
                            + "]}");
        }
    }

    /** Repeats the call while a new topic or coordinator is not ready. */
    private JsonNode call(String method, String params) {
        List<String> answers = new ArrayList<>();
        return browser.await()
                .withMessage(() -> method + ": " + answers.get(answers.size() - 1))
                .until(d -> {
                    JsonNode result = null;
                    try {
                        result = rpc.call(method, params);
                        answers.add(result.toString());
                    } catch (AssertionError e) {
                        answers.add(e.getMessage());
                    }
                    String answer = answers.get(answers.size() - 1);
                    if (answer.contains("\"retriable\":true")) {
                        return null;
                    }
                    assertThat(answer).doesNotContain("\"error\"");
                    return result;
                });
    }

    private static String letter(String group, String topic, int partition, String value) {
        return "{'value':'" + value + "','headers':[" + origin(group, topic, partition) + "]}";
    }

    private static String origin(String group, String topic, int partition) {
        return "{'key':'__dlq.errors.group','value':'" + group + "'},{'key':'__dlq.errors.topic','value':'" + topic
                + "'},{'key':'__dlq.errors.partition','value':'" + partition + "'}";
    }

    private static String produce(String topic, String... records) {
        return "{'acks':'all','partitions':[{'topic':'" + topic + "','partition':0,'records':["
                + String.join(",", records) + "]}]}";
    }

    private void write(String topic, String... records) {
        call("produce", produce(topic, records));
    }

    private void commit(String group, String topic, String metadata) {
        call(
                "offsetCommit",
                "{'groupId':'" + group + ".redrive','partitions':[{'topic':'dlq." + topic
                        + "','partition':0,'offset':0,'metadata':'" + metadata + "'}]}");
    }

    private String position(String group, String topic) {
        String params = "{'groupId':'" + group
                + ".redrive','requireStable':true,'knowsSettled':true,'partitions':[{'topic':'dlq." + topic
                + "','partition':0}]}";
        JsonNode position = call("offsetFetch", params).at("/partitions/0");
        return position.get("offset") + " "
                + position.get("metadata").asText().replaceAll("[,-]?\\d{18}", ""); // without outcomes
    }

    /** The committed records, as soon as the partition has no open transaction. */
    private List<JsonNode> records(String topic, int partition) {
        JsonNode fetched = browser.await().until(d -> {
            JsonNode now = call(
                            "fetch",
                            "{'format':'json','isolationLevel':'read_committed','partitions':[{'topic':'" + topic
                                    + "','partition':" + partition + ",'offset':0}]}")
                    .at("/partitions/0");
            return now.get("lastStableOffset").equals(now.get("highWatermark")) ? now : null;
        });
        List<JsonNode> records = new ArrayList<>();
        fetched.get("records").forEach(records::add);
        return records;
    }

    private List<String> values(String topic, int partition) {
        return records(topic, partition).stream()
                .map(record -> record.get("value").asText())
                .toList();
    }

    private void open(int broker, String page) {
        browser.open("http://127.0.0.1:" + cluster.broker(broker).address().getPort() + "/#/" + page);
    }

    private void choose(String action, int offset) {
        browser.click("button[aria-label='" + action + " the dead letter 0:" + offset + "']");
    }

    private void submit() {
        browser.await()
                .withMessage(() -> browser.textOf("dialog"))
                .until(d -> browser.find("dialog [type=submit]").isEnabled());
        browser.click("dialog [type=submit]");
        browser.await()
                .withMessage(() -> browser.textOf("dialog"))
                .until(d -> browser.all("dialog").isEmpty());
    }

    /** Makes the call that the open dialog shows, in place of submitting it. */
    private JsonNode makeShownCall() {
        browser.clickText("dialog", "curl");
        browser.awaitText("dialog + dialog pre", "settleDeadLetters");
        String shown = browser.textOf("dialog + dialog pre");
        browser.click("dialog + dialog .close");
        browser.awaitGone("dialog + dialog");
        cancel();
        return call("settleDeadLetters", shown.substring(shown.indexOf("{\"groupId"), shown.lastIndexOf('}')));
    }

    private String command(String line) {
        String[] words = (line + " --bootstrap-server " + cluster.bootstrap()).split(" ", -1);
        return CliTestBase.ok(CliTestBase.run(words)).out();
    }

    private void cancel() {
        browser.clickText("dialog", "Cancel");
        browser.awaitGone("dialog");
    }

    private void awaitExactly(String css, String text) {
        browser.await()
                .withMessage(() -> text + " in " + css + ", on a page that says: " + browser.textOf("main"))
                .until(d -> browser.textOf(css).equals(text));
    }
}
