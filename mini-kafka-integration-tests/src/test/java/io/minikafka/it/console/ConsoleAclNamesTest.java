package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** ACLs whose name can match no topic, on the page Access. */
@Tag("browser")
final class ConsoleAclNamesTest extends ConsoleTestBase {
    @Test
    void theyAreMarkedAndRemovableAndOnlyThoseOfSubjectsCanBeAdded() throws IOException {
        try (Broker secure = TestBroker.start(
                        folder.resolve("acls"), "authorization=acl", "allow.everyone.if.no.acl.found=true");
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(secure)))) {
            admin.rpc("registerSchema", "{\"subject\":\"Order Event\",\"schema\":\"\\\"int\\\"\"}")
                    .join();
            admin.rpc("createAcls", """
                    {"acls":[{"type":"TOPIC","name":"*","principal":"User:*","operation":"DESCRIBE"},
                    {"type":"TOPIC","name":"acme/b.proto","principal":"User:ann","operation":"WRITE","permission":"DENY"},
                    {"type":"TOPIC","name":"orders","principal":"User:bob","operation":"DESCRIBE_CONFIGS"},
                    {"type":"TOPIC","name":"a*-secret","principal":"User:ann","operation":"READ","permission":"DENY"}]}""").join();
            for (String subject : List.of("a,b", "acme/common.proto", "Order Event")) {
                assertThat(admin.rpc("deleteSchemas", "{\"subject\":\"" + subject + "\"}")
                                .exceptionally(Throwable::getMessage)
                                .join())
                        .contains("no permission");
            }
            browser.open("http://" + TestBroker.addressOf(secure) + "/#/access");

            browser.awaitText("#acls", "must not (matches no topic)");
            browser.awaitText("#acls", "must not");
            browser.click("#acls button[aria-label='Remove: bob may describe the configs of topic orders']");
            browser.clickText("dialog", "Remove");
            browser.awaitGone("#acls button[aria-label$='topic orders']");
            browser.click("#acls button[aria-label$='a*-secret']");
            browser.clickText("dialog", "Remove");
            browser.awaitGone("#acls button[aria-label$='a*-secret']");
            for (String subject : List.of("acme/common.proto", "Order Event")) {
                allow(subject);
                browser.awaitText("#acls", subject);
            }
            browser.awaitText("#acls", "may (only for a schema subject)");
            allow("a,b");
            browser.awaitText("dialog", "The name \"a,b\" can match no topic");

            assertThat(admin.listAcls(AclFilter.ALL).join())
                    .extracting(acl -> acl.name)
                    .containsExactlyInAnyOrder("*", "acme/b.proto", "acme/common.proto", "Order Event");

            browser.clickText("dialog", "Cancel");
            browser.awaitGone("dialog");
            browser.click("#add-acl");
            browser.type("dialog [name=user]", "ann");
            browser.type("dialog [name=name]", "a,b" + Keys.ENTER);
            browser.awaitText("#dangers", "only for a schema subject that does not exist yet");
            browser.click("#dangers [name=force]");
            browser.click("dialog footer [type=submit]:last-child");
            browser.awaitText("#acls", "a,b");
            browser.open("about:blank");
            browser.assertNoComplaints();
        }
    }

    private void allow(String name) {
        browser.click("#refusals button[aria-label$='delete topic " + name + "']");
        browser.clickText("dialog", "Allow");
    }
}
