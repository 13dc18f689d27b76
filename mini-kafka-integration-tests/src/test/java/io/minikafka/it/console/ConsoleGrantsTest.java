package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page Access says and asks before it grants something, or removes a user. */
@Tag("browser")
final class ConsoleGrantsTest extends ConsoleTestBase {
    private static final String PASSWORD = "the password of all";
    private static final String SUBMIT = "dialog [type=submit]";
    private static final String ALLOW = "button[aria-label='Allow this: ann may alter the cluster']";
    private static final String ALL_ACCESS = "ann can then get every permission";

    private Broker secure;
    private RawClient root;

    @BeforeEach
    void refuseAnn(@TempDir Path data) throws IOException {
        secure = TestBroker.start(data, "authentication=required", "authorization=acl", "admin.password=" + PASSWORD);
        root = connect("admin");
        addAnn();
        try (RawClient ann = connect("ann")) {
            assertThat(ann.call("createUser", "{name:'boss'}").message()).contains("no permission");
        }
        browser.open("http://" + TestBroker.addressOf(secure) + "/#/access");
        browser.logIn("admin", PASSWORD);
        browser.find(ALLOW);
    }

    @AfterEach
    void stopTheSecuredBroker() throws IOException {
        browser.open("about:blank");
        root.close();
        secure.close();
    }

    private void addAnn() throws IOException {
        root.call("createUser", "{name:'ann',password:'" + PASSWORD + "'}").result();
    }

    private RawClient connect(String user) throws IOException {
        RawClient client = new RawClient(secure.address());
        client.call("authenticate", "{user:'" + user + "',password:'" + PASSWORD + "'}")
                .result();
        return client;
    }

    private JsonNode acls() throws IOException {
        return root.call("describeAcls", "{}").result().get("acls");
    }

    private void accept() {
        browser.click("#dangers [name=force]");
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
    }

    private void cancel() {
        browser.clickText("dialog", "Cancel");
        browser.awaitGone("dialog");
    }

    private void assertRefusedInWords(String... words) {
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", words[0]);
        assertThat(browser.textOf("dialog .error")).contains(words).doesNotContainPattern("[A-Z]_[A-Z]|\\(-?\\d+\\)");
        cancel();
    }

    @Test
    void aGrantSaysAllThatItAllowsAndAsksAgainIfThatIsEverything() throws IOException {
        browser.awaitText("#refusals", "createUser");
        browser.click(ALLOW);
        browser.awaitText("dialog .grants", "add administrators");
        assertThat(browser.textOf("dialog")).doesNotContain("Nothing else");
        browser.click(SUBMIT);
        browser.awaitText("#dangers", ALL_ACCESS);
        assertThat(acls()).isEmpty();
        accept();
        assertThat(acls()).hasSize(1);

        browser.click("#add-acl");
        browser.type("dialog [name=user]", "ann");
        browser.type("dialog [name=name]", "*");
        browser.awaitText("dialog .grants", "internal topics");
        browser.choose("dialog [name=type]", "CLUSTER");
        browser.choose("dialog [name=operation]", "ALL");
        browser.awaitText("dialog .grants", "add administrators");
        browser.click(SUBMIT);
        browser.awaitText("#dangers", ALL_ACCESS);
        cancel();

        browser.click("#add-user");
        browser.type("dialog [name=name]", "boss");
        browser.click("dialog [name=admin]");
        browser.click(SUBMIT);
        browser.awaitText("#dangers", "change users and ACLs");
        cancel();
        browser.click("button[aria-label='New token: admin']");
        browser.awaitText("dialog", "change users and ACLs");
        cancel();
        assertThat(acls()).hasSize(1);
        assertThat(root.call("describeUsers", "{}").result().get("users")).hasSize(2);
    }

    @Test
    void aRemovedUserGetsNothingAndWhatStaysIsNamed() throws IOException {
        root.call("alterQuotas", "{changes:[{user:'ann',set:{producer_byte_rate:1000}}]}")
                .result();
        String deny = "[{principal:'User:ann',type:'TOPIC',name:'pay',operation:'READ',permission:'DENY'}]";
        root.call("createAcls", "{acls:" + deny + "}").result();
        browser.awaitText("#acls", "read topic pay");
        browser.click("button[aria-label='Remove: user ann']");
        browser.awaitText("#dangers", "quota of ann stays");
        browser.awaitText("#dangers", "“ann must not read topic pay” stays");
        cancel();

        browser.click(ALLOW);
        root.call("deleteUser", "{name:'ann'}").result();
        assertRefusedInWords("ann was removed");
        browser.awaitGone(ALLOW);
        browser.click("#add-acl");
        browser.type("dialog [name=user]", "ann");
        browser.type("dialog [name=name]", "orders");
        assertRefusedInWords("ann was removed", "Add the user first");

        assertThat(acls().findValuesAsText("permission")).containsExactly("DENY");
    }

    @Test
    void theNextUserOfANameDoesNotGetWhatTheFormerWanted() throws IOException {
        browser.click(ALLOW);
        root.call("deleteUser", "{name:'ann'}").result();
        addAnn();

        assertRefusedInWords("ann was removed");

        assertThat(acls()).isEmpty();
    }

    @Test
    void aStarInARequestIsOnlyPartOfAName() throws IOException {
        try (RawClient ann = connect("ann")) {
            ann.call("offsetCommit", "{groupId:'bil*',partitions:[{topic:'orders',partition:0,offset:0}]}");
            ann.call("offsetCommit", "{groupId:'*',partitions:[{topic:'orders',partition:0,offset:0}]}");
        }

        browser.awaitText("#refusals", "read the group named bil*");
        browser.awaitText("#refusals", "read the group named *");
        browser.click("button[aria-label='Allow this: ann may read every group']");
        browser.find("dialog .grants");
        browser.click(SUBMIT);

        browser.awaitText("#dangers", "an ACL with this name applies to every group");
        assertThat(acls()).isEmpty();
    }

    @Test
    void mistakesAreExplainedWithTheirRemedies() {
        browser.click("button[aria-label='Remove: user admin']");
        browser.awaitText("#dangers", "Add another administrator first");
        cancel();

        browser.click("#add-quota");
        browser.type("dialog [name=producer_byte_rate]", "1MB");
        assertRefusedInWords("Enter a user, a client id or both");

        browser.click("button[aria-label='New password: ann']");
        browser.type("dialog [name=password]", "short");
        assertRefusedInWords("password has 5 characters", "allowed: 12");

        browser.click("#add-user");
        browser.type("dialog [name=name]", "ann");
        assertRefusedInWords("ann already exists", "Choose another name");

        browser.click("#add-acl");
        browser.type("dialog [name=user]", "ann");
        browser.type("dialog [name=name]", "orders");
        browser.type("dialog [name=host]", "example.com");
        assertRefusedInWords("example.com", "allowed: an IP address");
    }
}
