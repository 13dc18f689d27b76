package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebDriverException;

/** The console of a cluster with logins shows the present user, and what all brokers allow and refuse. */
@Timeout(300)
@Tag("browser")
final class ConsoleSessionTest {
    private static final String PASSWORD = "everybodys password";
    private static final String SUBMIT = "dialog [type=submit]";

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    static Path folder;

    private static TestCluster cluster;

    private Browser browser;

    @BeforeAll
    static void startCluster() throws IOException {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        cluster = new TestCluster(
                folder,
                3,
                Map.of(
                        "cluster.keystore.location", key.toString(),
                        "tls", "auto",
                        "tls.required", "false",
                        "authentication", "required",
                        "admin.password", PASSWORD));
        cluster.start(1, 2, 3);
        call(1, "admin", "createTopics", "{topics:[{name:'orders'}]}");
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void openTab() {
        browser = CHROMIUM.openTab();
    }

    @AfterEach
    void closeTab() {
        browser.close();
    }

    private static JsonNode call(int broker, String user, String method, String params) throws IOException {
        try (RawClient client = new RawClient(cluster.broker(broker).address())) {
            client.call("authenticate", "{user:'" + user + "',password:'" + PASSWORD + "'}")
                    .result();
            return client.call(method, params).result();
        }
    }

    private static void addUser(String name, String grants) throws IOException {
        call(1, "admin", "createUser", "{name:'" + name + "',password:'" + PASSWORD + "'" + grants + "}");
    }

    private static void addAcl(String user, String rest) throws IOException {
        call(1, "admin", "createAcls", "{acls:[{principal:'User:" + user + "'," + rest + "}]}");
    }

    private void open(int broker, String page, String user) {
        browser.open("http://127.0.0.1:" + cluster.broker(broker).address().getPort() + "/#/" + page);
        browser.logIn(user, PASSWORD);
    }

    private void submit() {
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
    }

    @Test
    void aDeadBrokersConsoleBlamesNoOtherAdmitsAFailedLogoutAndKeepsItsUser() {
        open(3, "overview", "admin");
        browser.awaitText("#health", "Ready");
        // Notes each request, and can give one for the session the response of a starting broker.
        browser.script("""
                const send = fetch;
                window.asked = [];
                window.fetch = (path, init) => send(path, init).finally(() => asked.push(path))
                    .then((answer) => path === 'session' && window.starting-- > 0 ? new Response('{}', { status: 503 }) : answer);""");

        cluster.stop(3);
        try {
            browser.script("asked.length = 0; window.starting = 1");
            browser.await().until(driver -> browser.script("return asked.includes('rpc?broker=1')"));
            browser.click("#log-out");

            browser.awaitText("dialog", "The broker has not confirmed the logout");
            assertThat(browser.textOf("#broker-problems")).isEmpty();
            browser.click("dialog .close");
        } finally {
            cluster.start(3);
        }
        browser.await()
                .until(driver ->
                        browser.script("document.querySelector('#banner button')?.click(); return starting <= 0"));

        assertThat(browser.textOf("#user")).isEqualTo("admin");
        browser.click("#log-out");
        browser.find("#login");
    }

    @Test
    void aTabFollowsItsUsersPermissionsAndALoginInAnotherTab() throws IOException {
        addUser("ann", ",write:['orders']");
        open(1, "topics/orders", "ann");
        browser.awaitText(".tabs [aria-current]", "Partitions");
        browser.awaitNotOffered("#nav [data-page=access]");

        addAcl("ann", "operation:'DESCRIBE',type:'CLUSTER',name:'kafka-cluster'");
        browser.find("#nav [data-page=access][data-offer=yes]");
        browser.script(
                "fetch('login', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: arguments[0] })",
                "{\"user\":\"admin\",\"password\":\"" + PASSWORD + "\"}");

        browser.await()
                .ignoring(WebDriverException.class)
                .until(driver -> browser.textOf("#user").equals("admin"));
        browser.find("#delete-topic");
    }

    @Test
    void theRefusalsOfAllBrokersAreAllowedOnlyIfThatWorks() throws IOException {
        addUser("bob", "");
        addAcl("bob", "permission:'DENY',operation:'DESCRIBE',type:'TOPIC',pattern:'PREFIXED',name:'secret'");
        call(2, "bob", "metadata", "{topics:['secrets','news']}");
        call(3, "bob", "metadata", "{topics:['logs']}");
        open(1, "access", "admin");

        browser.click("button[aria-label='Allow this: bob may describe topic secrets']");
        browser.awaitText("#denied", "bob must not describe every topic that begins with secret");
        browser.find("dialog .grants");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "bob must not describe every topic that begins with secret");
        browser.click("dialog .close");
        browser.awaitGone("dialog");
        browser.click("button[aria-label='Allow this: bob may describe topic logs']");
        submit();
        addAcl("bob", "operation:'READ',type:'TOPIC',pattern:'PREFIXED',name:'ne'");

        browser.awaitText("#refusals [data-key*=logs]", "allowed now");
        browser.awaitText("#refusals [data-key*=news]", "allowed now");
        assertThat(browser.textOf("#refusals [data-key*=secrets]")).doesNotContain("allowed now");
        assertThat(browser.textOf("#acls")).doesNotContain("secrets");
    }

    @Test
    void aRemovedUsersAclsGoOrAreMarkedAndNamedToTheNextUser() throws IOException {
        addUser("cy", ",read:['of-cy']");
        open(2, "access", "admin");
        browser.awaitText("#acls", "of-cy");
        browser.click("button[aria-label='Remove: user cy']");
        browser.awaitText("#dangers", "cy may read topic of-cy");
        browser.click("dialog [name=keepAcls]");
        browser.type("dialog [name=confirm]", "cy");
        submit();
        browser.awaitText("#acls [data-key*=of-cy]", "matches no known user");

        browser.click("#add-user");
        browser.type("dialog [name=name]", "cy");
        browser.type("dialog [name=password]", PASSWORD);
        browser.click(SUBMIT);
        browser.awaitText("#dangers", "cy may read topic of-cy");
        browser.click("dialog [name=force]");
        submit();
        browser.click("button[aria-label='Remove: user cy']");
        browser.awaitText("#dangers", "cy may read topic of-cy");
        browser.type("dialog [name=confirm]", "cy");
        submit();

        browser.awaitGone("#acls [data-key*=of-cy]");
    }

    @Test
    void aQuotaIsReadAsTheTableShowsItAndReplacesNoneUnasked() throws IOException {
        open(1, "access", "admin");
        browser.click("#add-quota");
        browser.type("dialog [name=user]", "Group:eng");
        browser.type("dialog [name=producer_byte_rate]", "1.5MB");
        browser.type("dialog [name=request_percentage]", "500%");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "A group has no quota");
        browser.type("dialog [name=user]", "*");
        submit();
        browser.awaitText("#quotas", "1.5 MB/s");
        assertThat(call(1, "admin", "describeQuotas", "{}").toString()).contains("<default>", "1500000", "500");

        browser.click("#add-quota");
        browser.type("dialog [name=user]", "*");
        browser.type("dialog [name=producer_byte_rate]", "9MB");
        browser.click(SUBMIT);

        browser.awaitText("#dangers", "is limited to 1.5 MB/s, which this replaces");
    }

    @Test
    void aMoveLacksNoReplicaAndAnOutageHasWholeSentencesAndLargeTextWholeWords() {
        open(1, "overview", "admin");

        Object hidden = browser.script("""
                return import('./app/components/brokers.js').then(({ lackingPanel }) => [[2], []].map((adding) => {
                    const panel = lackingPanel();
                    panel.update({ partitions: [{ topic: 'moved', partition: 0, leader: 1, replicas: [1, 2], isr: [1], adding }] });
                    return panel.root.hidden;
                }).join());""");
        Object outage = browser.script("""
                return import('./app/outages.js').then(({ outagesOf }) => outagesOf({
                    metadata: { topics: [], brokers: [], controllerId: -1 }, groupsProblem: 'no leader',
                }).map((each) => each.text).join(' '));""");
        Object lines = browser.script("""
                document.body.style.fontSize = '32px';
                return Math.max(...[...document.querySelectorAll('#nav a')].map((link) => {
                    const text = document.createRange();
                    text.selectNodeContents(link);
                    return text.getClientRects().length;
                }));""");

        assertThat(hidden).isEqualTo("true,false");
        assertThat((String) outage).endsWith("no leader. The cluster has no controller.");
        assertThat(lines).isEqualTo(1L);
    }
}
