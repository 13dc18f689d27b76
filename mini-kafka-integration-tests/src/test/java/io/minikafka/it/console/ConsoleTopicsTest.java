package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the console shows topics together with their mirrors, schemas and queues, and the text of users in them. */
@Tag("browser")
@Tag("black-box")
final class ConsoleTopicsTest extends ConsoleTestBase {
    private static final String OVERRIDE = Character.toString(0x202e);
    private static final String SHOWN_OVERRIDE = "\\" + "u202e";
    private static final String CONTROL = Character.toString(0x85);
    private static final String PASSWORD = "a long password";

    @Test
    @Tag("representative")
    void aTopicLeadsToItsSchemasAndQueuesAndAPhoneShowsItsFirstRecord() {
        rpc.createWith("jobs", List.of("first", "second"));
        rpc.call(
                "createTopics",
                "{'topics':[{'name':'dlq.jobs','configs':{'errors.deadletterqueue.group.enable':'true'}}]}");
        rpc.call(
                "alterConfigs",
                "{'groups':[{'name':'runners','set':{'errors.deadletterqueue.topic.name':'dlq.jobs'}}]}");
        rpc.call(
                "shareGroupHeartbeat",
                "{'groupId':'runners','memberId':'m','memberEpoch':0,'subscribedTopics':['jobs']}");
        rpc.call("receive", "{'group':'runners','topics':['jobs'],'maxWaitMs':100}");
        for (String subject : List.of("jobs-value", "jobs-com.acme.Job", "jobs-eu-value", "jobs-common.proto")) {
            register(subject, "\"string\"");
        }

        open("topics");
        browser.awaitText("tr[data-key=jobs] .marks", "schema jobs-value");
        browser.awaitText("tr[data-key='dlq.jobs'] .marks", "dead letters of runners");
        assertThat(browser.textsOf("tr[data-key=jobs] .marks a"))
                .containsExactly("schema jobs-com.acme.Job", "schema jobs-value", "queue runners");
        browser.click("tr[data-key='dlq.jobs'] .marks a");
        browser.awaitText("h1", "runners");
        visit("topics/jobs");
        browser.awaitText("#related", "schema jobs-value");
        browser.awaitText("#related", "queue runners");
        browser.clickText("#related", "schema jobs-value");
        browser.awaitText("h1", "jobs-value");

        browser.screen(390, 740);
        visit("topics/jobs");
        browser.awaitText("#related", "schema jobs-value");
        browser.awaitText(".records", "second");
        assertThat(
                        browser.script(
                                "return document.querySelector('.records tbody tr').getBoundingClientRect().bottom <= innerHeight"))
                .as("the first record is on the first screen")
                .isEqualTo(true);
        browser.click("#unfold");
        browser.type("input[name=search]", "first");
        browser.click("#show");
        browser.awaitText("#record-status", "1 found");
        assertThat(browser.textOf("#unfold")).endsWith("in use");
        browser.assertFitsAPhone();
        browser.assertNoComplaints();
    }

    @Test
    void aMirroredTopicIsReadOnlyAndAMirrorInTroubleIsNotGreen() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            Rpc there = new Rpc(source.address());
            there.createWith("shop.carts", List.of("a"));
            rpc.call("createMirror", mirrorOf(source));
            open("overview");
            browser.find("#mirrors [data-key=move] .badge[data-kind=good]");
            browser.awaitText("#health", "Ready");

            visit("topics");
            browser.awaitText("tr[data-key='shop.carts'] .marks", "mirrored by move");
            browser.awaitText("tr[data-key='shop.carts'] [data-title=Records]", "1");
            visit("topics/shop.carts");
            browser.click("button.expand");
            browser.awaitText("#mirrored", "Read-only until the mirror move is promoted");
            assertThat(browser.all("#produce")).isEmpty();
            assertThat(browser.textOf("tr.details"))
                    .contains("cannot be sent again")
                    .doesNotContain("Send again");

            rpc.call(
                    "alterOffsets",
                    "{'groupId':'packers','share':true,'partitions':[{'topic':'shop.carts','partition':0,'to':'earliest'}]}");
            visit("queues/packers");
            browser.awaitText("#no-jobs", "shop.carts is read-only until the mirror move is promoted");
            assertThat(browser.all("#send-job").get(0).isDisplayed()).isFalse();

            rpc.createWith("shop.returns", List.of("ours"));
            there.createWith("shop.returns", List.of("theirs"));
            visit("overview");
            browser.awaitText("#mirrors .note", "shop.returns");
            browser.awaitText("#health", "Needs attention");
        }

        browser.awaitText("#mirrors .badge[data-kind=bad]", "failing");
        assertThat(browser.textOf(".figure[data-state=warn]")).contains("1 mirror in trouble");
        visit("mirrors");
        browser.awaitText("tr[data-key=move] .badge[data-kind=bad]", "failing");
        visit("mirrors/move");
        browser.awaitText("#state[data-kind=bad]", "failing");
        browser.awaitText("tr[data-key='shop.carts'] .badge[data-kind=bad]", "failing");

        visit("topics/shop.carts");
        browser.find("#mirrored");
        rpc.call("alterMirror", "{'name':'move','action':'DELETE'}");
        browser.find("#produce");
        assertThat(browser.textOf("#mirrored")).isEmpty();
        browser.click("button.expand");
        browser.awaitText("tr.details", "Send again");
        visit("queues/packers");
        browser.find("#send-job");
        browser.assertNoComplaints();
    }

    @Test
    @Tag("representative")
    void controlAndDirectionCharactersAreShownEscapedAndSentExactly() {
        String text = "pay" + OVERRIDE + "001" + CONTROL + "\n\tnext";
        String shown = "pay" + SHOWN_OVERRIDE + "001\\x85";
        String name = "odd" + OVERRIDE + "name";
        rpc.createTopic("odd", 1);
        rpc.produce(
                "odd",
                0,
                "[{'value':'pay" + OVERRIDE + "001" + CONTROL + "\\n\\tnext','headers':[{'key':'a\\nb','value':''}]}]");
        register(name, documented("plain"));
        register(name, documented("a" + OVERRIDE + "b"));
        rpc.commit(name, "odd", 0, 0);

        open("topics/odd");
        browser.awaitText(".records td.value", shown + " next");
        browser.click("button.expand");
        assertThat(browser.textOf("tr.details pre[aria-label=Value]")).isEqualTo(shown + "\n\tnext");
        assertThat(browser.textOf("tr.details section dt")).startsWith("a\\nb");
        browser.script("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.clickText("tr.details", "Copy");
        assertThat(browser.script("return window.copied")).isEqualTo(text);
        browser.clickText("tr.details", "Send again");
        assertThat(browser.find("dialog textarea[name=value]").getDomProperty("value"))
                .isEqualTo(text);
        browser.clickText("dialog", "Produce");
        browser.awaitText("#record-status", "2 records");
        assertThat(rpc.record("odd", 1).get("value").asText()).isEqualTo(text);

        visit("schemas");
        browser.clickText("#subjects", "odd" + SHOWN_OVERRIDE + "name");
        browser.awaitText(".diff ins", "a" + SHOWN_OVERRIDE + "b");
        assertNoOverride();

        String group = "odd" + SHOWN_OVERRIDE + "name";
        visit("groups");
        browser.clickText("main", group);
        browser.awaitText("h1", group);
        assertNoOverride();
        browser.clickText(".heading", "Delete");
        browser.type("dialog input[name=confirm]", group);
        browser.clickText("dialog", "Delete the group");
        browser.awaitText(".notices", "is deleted");
        browser.assertNoComplaints();
    }

    @Test
    @Tag("representative")
    void aUserWithFewPermissionsSeesTheMarksAndIsRefusedNothingForThem() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("open"));
                Broker secured = TestBroker.start(
                        folder.resolve("secured"),
                        "authentication=required",
                        "authorization=acl",
                        "admin.password=" + PASSWORD);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers", TestBroker.addressOf(secured), "user", "admin", "password", PASSWORD))) {
            new Rpc(source.address()).createWith("shop.carts", List.of("a"));
            call(admin, "createMirror", mirrorOf(source));
            call(admin, "createUser", "{'name':'ann','password':'" + PASSWORD + "','read':['shop.carts']}");
            String console = "http://" + TestBroker.addressOf(secured) + "/#/";
            browser.open(console + "topics");
            browser.type("input[name=user]", "ann");
            browser.type("input[name=password]", PASSWORD);
            browser.click("#login button");
            browser.awaitText("tr[data-key='shop.carts'] .marks", "mirrored by move");
            browser.script("""
                    window.methods = [];
                    const send = fetch;
                    window.fetch = (path, init) => {
                        if (init?.body) methods.push(JSON.parse(init.body).method);
                        return send(path, init);
                    };""");

            browser.visit(console + "overview");
            browser.awaitText("#health", "Ready");
            browser.visit(console + "topics/shop.carts");
            browser.awaitText("#mirrored", "Read-only until the mirror move");
            browser.awaitText("#record-status", "ecord");
            assertThat(browser.all("#produce")).isEmpty();
            assertThat((String) browser.script("return methods.join()"))
                    .contains("metadata")
                    .doesNotContain("describeBucket", "describeMirrors", "listSchemas");

            call(admin, "registerSchema", "{'subject':'shop.carts-value','schema':'\\'int\\''}");
            call(admin, "registerSchema", "{'subject':'salaries-value','schema':'\\'long\\''}");
            browser.visit(console + "topics");
            browser.awaitText("tr[data-key='shop.carts'] .marks", "schema shop.carts-value");
            assertThat(call(admin, "describeRefusals", "{}")).doesNotContain("salaries", "__schemas");
            browser.open("about:blank");
        }
    }

    private static String call(MiniKafkaAdmin admin, String method, String params) {
        return admin.rpc(method, params.replace('\'', '"')).join();
    }

    private static String mirrorOf(Broker source) {
        return "{'name':'move','source':'" + TestBroker.addressOf(source) + "','topicPattern':'shop[.].*'}";
    }

    private static String documented(String doc) {
        return "{\"type\":\"record\",\"name\":\"Odd\",\"doc\":\"" + doc + "\",\"fields\":[]}";
    }

    private void register(String subject, String schema) {
        rpc.call("registerSchema", Map.of("subject", subject, "schema", schema));
    }

    /** Looks at all texts and attributes but the keys of rows, and at the title of the tab. */
    private void assertNoOverride() {
        assertThat((String)
                        browser.script("return document.documentElement.outerHTML.replace(/data-key=\"[^\"]*\"/g, '')"))
                .doesNotContain(OVERRIDE);
    }
}
