package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.UserNames;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator adds users and ACLs. */
@Tag("browser")
final class ConsoleAccessTest extends ConsoleTestBase {
    private static final String PASSWORD = "admins password";
    private static final String SUBMIT = "dialog [type=submit]";

    @Test
    void aNewUserLogsInAndHasExactlyThePermissionsThatWereEntered() throws IOException {
        try (Broker secure = TestBroker.start(
                folder.resolve("access"),
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD)) {
            browser.open("http://" + TestBroker.addressOf(secure) + "/#/access");
            browser.type("[name=user]", "admin");
            browser.type("[name=password]", PASSWORD);
            browser.click("#login button");

            String password = addUser();
            denyAPrefix();
            allowTheCluster();

            try (MiniKafkaAdmin billing = new MiniKafkaAdmin(Map.of(
                    "bootstrap.servers", TestBroker.addressOf(secure), "user", "billing", "password", password))) {
                assertThat(billing.listAcls(AclFilter.ALL).join())
                        .map(Object::toString)
                        .containsExactlyInAnyOrder(
                                "ALLOW User:billing from * READ TOPIC PREFIXED orders",
                                "ALLOW User:billing from * READ TOPIC LITERAL payments",
                                "ALLOW User:billing from * READ GROUP LITERAL billing",
                                "DENY User:billing from * READ TOPIC PREFIXED orders-secret",
                                "ALLOW Group:payments from * READ TOPIC LITERAL refunds",
                                "ALLOW User:* from 127.0.0.1 DESCRIBE CLUSTER LITERAL kafka-cluster");
            }
            browser.open("about:blank");
        }
    }

    @Test
    void aChangeThatWouldLockOutTheUserIsRefused() throws IOException {
        try (Broker secure = TestBroker.start(
                        folder.resolve("open"), "authorization=acl", "allow.everyone.if.no.acl.found=true");
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(secure)))) {
            admin.rpc("createAcls", """
                    {"acls":[{"type":"CLUSTER","name":"kafka-cluster","principal":"User:ANONYMOUS","operation":"ALTER"},
                    {"type":"CLUSTER","name":"kafka-cluster","principal":"User:User:ann","operation":"ALL","permission":"DENY"}]}""").join();
            browser.open("http://" + TestBroker.addressOf(secure) + "/#/access");
            browser.awaitText("#acls", "User:User:ann");
            browser.awaitText("#acls", "must not (matches no known user)");

            browser.click("#acls button[aria-label='Remove: ANONYMOUS may alter the cluster']");
            browser.clickText("dialog", "Remove");
            browser.awaitText("dialog .error", "would lose alter on the cluster");
            browser.clickText("dialog", "Cancel");
            browser.awaitGone("dialog");
            browser.click("#add-acl");
            browser.type("dialog [name=user]", "*");
            browser.choose("dialog [name=type]", "CLUSTER");
            browser.choose("dialog [name=permission]", "DENY");
            browser.click(SUBMIT);
            browser.awaitText("dialog .error", "would lose describe on the cluster");

            assertThat(admin.listAcls(AclFilter.ALL).join()).hasSize(2);
            browser.open("about:blank");
        }
    }

    @Test
    void usersTokensAndQuotasAreChangedAndRemoved() throws IOException {
        try (Broker secure = TestBroker.start(
                        folder.resolve("users"),
                        "authentication=required",
                        "authorization=acl",
                        "admin.password=" + PASSWORD);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers", TestBroker.addressOf(secure), "user", "admin", "password", PASSWORD))) {
            admin.rpc("createTopics", "{\"topics\":[{\"name\":\"orders-eu\"}]}").join();
            admin.rpc("createUser", "{\"name\":\"ann\",\"read\":[\"orders*\",\"payments\"]}")
                    .join();
            browser.open("http://" + TestBroker.addressOf(secure) + "/#/topics/orders-eu");
            browser.logIn("admin", PASSWORD);
            browser.clickText("nav.tabs", "Access");
            browser.awaitText("#acls tbody", "read every topic that begins with orders");
            assertThat(browser.textOf("#acls")).doesNotContain("payments");
            browser.clickText("#acls", "All ACLs");

            String basic = "Basic "
                    + Base64.getEncoder()
                            .encodeToString(("ann:" + secretOf("New password: ann")).getBytes(StandardCharsets.UTF_8));
            String bearer = "Bearer " + secretOf("New token: ann");
            assertThat(List.of(status(secure, basic), status(secure, bearer))).containsOnly(200);
            browser.clickText("#tokens", "Revoke");
            submit();
            assertThat(status(secure, bearer)).isEqualTo(401);
            changeQuotas(admin);
            removeUser("admin");
            browser.awaitText("dialog .error", "Add another administrator first");
            browser.clickText("dialog", "Cancel");
            browser.awaitGone("dialog");
            try (RawHttp open = new RawHttp(secure.address())) {
                open.get("/session", "Authorization: " + basic);
                browser.click("#acls button[aria-label='Remove: ann may read topic payments']");
                browser.click(SUBMIT);
                browser.awaitText("#dangers", "user ann loses read on topic payments, and has 1 open connection");
                browser.clickText("dialog", "Cancel");
                browser.awaitGone("dialog");
                browser.click("button[aria-label='Remove: user ann']");
                browser.awaitText("#dangers", "user ann loses the password and all tokens, and has 1 open connection");
                browser.clickText("dialog", "Cancel");
                browser.awaitGone("dialog");
            }
            removeUser("ann");
            browser.awaitGone("#users [data-key=ann]");
            assertThat(status(secure, basic)).isEqualTo(401);
            browser.open("about:blank");
        }
    }

    private void submit() {
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
    }

    private String secretOf(String button) {
        browser.click("button[aria-label='" + button + "']");
        browser.click(SUBMIT);
        String secret = browser.find("#secret").getText();
        browser.clickText("dialog", "Done");
        browser.awaitGone("dialog");
        return secret;
    }

    private static int status(Broker broker, String authorization) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            return http.get("/session", "Authorization: " + authorization).status();
        }
    }

    private void changeQuotas(MiniKafkaAdmin admin) {
        browser.click("#add-quota");
        browser.type("dialog [name=user]", "ann");
        browser.type("dialog [name=producer_byte_rate]", "fast");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "Writing is \"fast\"; allowed:");
        browser.type("dialog [name=producer_byte_rate]", "2MiB");
        submit();
        browser.awaitText("#quotas", "2.0 MiB/s");
        browser.clickText("#quotas", "Change");
        browser.type("dialog [name=producer_byte_rate]", "");
        browser.type("dialog [name=consumer_byte_rate]", "1KB");
        submit();
        browser.awaitText("#quotas", "1 KB/s");
        assertThat(admin.rpc("describeQuotas", "{}").join())
                .contains("consumer_byte_rate")
                .doesNotContain("producer_byte_rate");
        browser.clickText("#quotas", "Remove");
        submit();
        browser.awaitText("#quotas", "There are no quotas");
    }

    private void removeUser(String name) {
        browser.click("button[aria-label='Remove: user " + name + "']");
        browser.type("dialog [name=confirm]", name);
        browser.click(SUBMIT);
    }

    private String addUser() {
        browser.click("#add-user");
        browser.type("dialog [name=name]", "User:billing");
        browser.type("dialog [name=groups]", "billing");
        browser.type("dialog [name=read]", "orders payments");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "can match no topic");
        browser.type("dialog [name=read]", "orders*, payments");
        browser.click(SUBMIT);
        String password = browser.find("#secret").getText();
        browser.clickText("dialog", "Done");
        browser.awaitGone("dialog");
        browser.find("#users [data-key=billing]");
        return password;
    }

    private void denyAPrefix() {
        browser.click("#add-acl");
        browser.type("dialog [name=user]", "biling");
        browser.choose("dialog [name=permission]", "DENY");
        browser.type("dialog [name=name]", "orders*-secret");
        browser.awaitText("#effect", "There is no user biling");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "Deny each topic or prefix separately");
        browser.type("dialog [name=name]", "orders-secret*");
        for (String user :
                List.of("User:Group:eng", "CN=*.apps.test", "User:User:billing", "a,User:b", "User: b", "CN=a, O=b")) {
            browser.type("dialog [name=user]", user);
            browser.click(SUBMIT);
            browser.awaitText(
                    "#dangers", UserNames.mistake(UserNames.read(user)).orElseThrow());
        }
        browser.type("dialog [name=user]", "Group:");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "Group:"); // the broker takes no empty name
        for (String group : List.of("Group:eng-*", "Group:a,Group:b", "Group: eng")) {
            browser.type("dialog [name=user]", group);
            browser.click(SUBMIT);
            browser.awaitText("#dangers", UserNames.groupMistake(group).orElseThrow());
        }
        browser.type("dialog [name=user]", "User:billing");
        browser.awaitText("#effect", "billing must not read every topic that begins with orders-secret");
        browser.click(SUBMIT);
        browser.awaitText("#acls", "orders-secret");
        browser.awaitGone("dialog");
        browser.click("#add-acl");
        browser.type("dialog [name=user]", "Group:payments");
        browser.type("dialog [name=name]", "refunds");
        browser.awaitText("#effect", "Group:payments may read topic refunds");
        browser.click(SUBMIT);
        browser.awaitText("#acls", "Group:payments");
    }

    private void allowTheCluster() {
        browser.screen(360, 740);
        browser.press("#add-acl");
        browser.type("dialog [name=user]", "*");
        browser.type("dialog [name=host]", "127.0.0.1");
        browser.choose("dialog [name=type]", "CLUSTER");
        browser.assertFitsAPhone();
        browser.click(SUBMIT);
        browser.awaitText("#acls", "describe the cluster");
    }
}
