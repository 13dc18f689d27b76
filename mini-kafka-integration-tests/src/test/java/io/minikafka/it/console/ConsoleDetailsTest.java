package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** The console shows exact figures, and offers only the fields and actions that apply. */
@Tag("browser")
final class ConsoleDetailsTest extends ConsoleTestBase {
    private static final String QUEUE_ACTIONS = "#send-job, #purge-queue, #redrive, #dead-letters tbody button";

    @Test
    void roundingCarriesOverIntoTheNextUnit() {
        open("topics");
        assertThat(formatted("duration", 999.4, 999.6, 9949, 9960, 59_600, 119_600, 3_599_600, 86_399_600))
                .isEqualTo("999 ms, 1.0 s, 9.9 s, 10 s, 1 min 0 s, 2 min 0 s, 1 h 0 min, 1 d 0 h");
        assertThat(formatted("bytes", 1023, 1023.6, 102_300, 102_390, 1_048_575))
                .isEqualTo("1023 B, 1.0 KiB, 99.9 KiB, 100 KiB, 1.0 MiB");
        assertThat(formatted("short", 9.94, 9.96, 999.6, 999_960)).isEqualTo("9.9, 10, 1K, 1M");
    }

    @Test
    void anAxisHasStepsThatItsLabelsShowExactly() {
        createQueue(rpc, "idlers", "idle");
        open("topics");
        browser.script("window.labels = new Set(); CanvasRenderingContext2D.prototype.fillText = function (text) {"
                + " if (this.canvas.closest('#rates') && !text.includes(':')) labels.add(text); }");
        visit("queues/idlers");
        browser.await().until(d -> browser.script("return labels.has('1')"));
        assertThat(browser.script("return [...labels].sort()")).isEqualTo(List.of("0", "0.5", "1"));
    }

    @Test
    void onlyAProtobufSchemaHasAFieldForItsMessage() {
        rpc.createTopic("mixed", 1);
        rpc.call("registerSchema", Map.of("subject", "mixed-value", "schema", "\"int\""));
        String proto = "syntax = \"proto3\"; message Id { int32 id = 1; }";
        rpc.call("registerSchema", Map.of("subject", "mixed-key", "schemaType", "PROTOBUF", "schema", proto));
        open("topics/mixed");
        browser.click("#produce");
        browser.find("[name=key-message]");
        browser.find("[name=value-subject]");
        assertThat(shown("[name=value-message]")).isEmpty();

        browser.type("[name=value-subject]", "mixed-key");
        browser.find("[name=value-message]");
        browser.clickText("dialog", "Cancel");
    }

    @Test
    void aMirroredQueueNamesItsMirrorAndOffersItsActionsOnlyAfterThePromotion() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            Rpc there = new Rpc(source.address());
            createQueue(there, "printers", "prints");
            there.produce(
                    "dlq.prints",
                    0,
                    "[{'value':'other'},{'value':'jam','headers':[{'key':'__dlq.errors.group','value':'printers'},"
                            + "{'key':'__dlq.errors.topic','value':'prints'},{'key':'__dlq.errors.partition','value':'0'}]}]");
            rpc.call(
                    "createMirror",
                    Map.of("name", "standby", "source", TestBroker.addressOf(source), "topicPattern", ".*prints"));
            open("queues/printers");
            browser.awaitText("#no-jobs a[href='#/mirrors/standby']", "standby");
            browser.awaitText("#dead-letters tbody .badge", "pending");
            assertThat(browser.textOf("#dead-letters td[data-title=Place]")).isEqualTo("0:1");
            assertThat(shown(QUEUE_ACTIONS)).isEmpty();

            rpc.call("alterMirror", "{'name':'standby','action':'PROMOTE'}");
            browser.await().until(d -> shown(QUEUE_ACTIONS).size() == 5);
            assertThat(browser.textOf("#no-jobs")).isEmpty();
            browser.screen(390, 844);
            browser.assertFitsAPhone();
        }
    }

    private void createQueue(Rpc broker, String group, String topic) {
        broker.call(
                "createTopics",
                "{'topics':[{'name':'" + topic + "','partitions':1},{'name':'dlq." + topic
                        + "','partitions':1,'configs':{'errors.deadletterqueue.group.enable':'true'}}]}");
        broker.call(
                "alterConfigs",
                "{'groups':[{'name':'" + group + "','set':{'errors.deadletterqueue.topic.name':'dlq." + topic
                        + "'}}]}");
        String begin = "{'groupId':'" + group + "','share':true,'partitions':[{'topic':'" + topic
                + "','partition':0,'to':'earliest'}]}";
        browser.await()
                .ignoring(AssertionError.class)
                .until(d -> !broker.call("alterOffsets", begin).toString().contains("error"));
    }

    private List<WebElement> shown(String css) {
        return browser.all(css).stream().filter(WebElement::isDisplayed).toList();
    }

    private Object formatted(String function, Number... values) {
        return browser.script(
                "return import(new URL('app/format.js', location.href.split('#')[0]))"
                        + ".then(format => arguments[1].map(n => format[arguments[0]](n)).join(', '))",
                function,
                List.of(values));
    }
}
