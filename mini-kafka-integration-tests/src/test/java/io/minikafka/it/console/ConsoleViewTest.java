package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** What the console shows for topics, groups and clients. */
@Tag("browser")
final class ConsoleViewTest extends ConsoleTestBase {
    @Test
    void backClosesADialogAndStaysOnThePage() {
        open("overview");
        browser.find("#written");
        visit("topics");
        browser.click("#create-topic");
        browser.clickText("dialog", "curl");
        browser.await().until(d -> browser.all("dialog").size() == 2);

        browser.driver().navigate().back();
        browser.await().until(d -> browser.all("dialog").size() == 1);
        browser.driver().navigate().back();
        browser.awaitGone("dialog");

        assertThat(browser.find("h1").getText()).isEqualTo("Topics");
        browser.driver().navigate().back();
        browser.awaitText("h1", "Overview");
    }

    @Test
    void aDialogThatIsClosedLeavesNothingBehindForBack() {
        open("overview");
        browser.find("#written");
        visit("topics");
        browser.click("#create-topic");
        browser.type("dialog input[name=name]", "made-in-between");
        browser.clickText("dialog", "Create");
        browser.awaitText("h1", "made-in-between");
        browser.awaitGone("dialog");

        browser.driver().navigate().back();

        browser.awaitText("h1", "Topics");
        browser.driver().navigate().back();
        browser.awaitText("h1", "Overview");
    }

    @Test
    void aTopicShowsWhichGroupsReadIt() {
        open("topics/bookings/groups");

        browser.awaitText("tr[data-key=baristas]", "stable");
        browser.awaitText("tr[data-key=till]", "empty");

        rpc.createTopic("unread", 1);
        visit("topics/unread/groups");
        browser.awaitText("main", "No group reads this topic");
        assertThat(browser.all("tr[data-key=baristas]")).isEmpty();
    }

    @Test
    void theGroupWithTheEmptyIdCanBeOpenedAndDeleted() {
        rpc.commit("", "bookings", 0, 0);
        open("groups");

        browser.clickText("main", "\"\"");
        browser.awaitText("h1", "\"\" empty");
        browser.clickText("main", "Delete");
        browser.type("dialog input[name=confirm]", "\"\"");
        browser.clickText("dialog", "Delete the group");

        browser.find("tr[data-key=till]");
        browser.awaitGone("tr[data-key='']");
        browser.assertNoComplaints();
    }

    @Test
    void aPageThatLacksAPartSaysSoAndLoadsAgain() {
        browser.withhold("*/app/dom.js");
        try {
            open("topics");
            browser.awaitText("#main", "The broker stopped answering while this page was loading");
        } finally {
            browser.withhold();
        }

        browser.find("tr[data-key=bookings]");
        browser.complaints(); // of the part that was missing
    }

    @Test
    void whatDoesNotExistOffersNoButtons() {
        open("topics/no-such-topic");
        browser.awaitText(".error", "no-such-topic does not exist. Check the name");
        assertThat(browser.all("main button, main .tabs")).isEmpty();

        visit("groups/no-such-group");
        browser.awaitText("#group-state", "no such group");
        assertThat(browser.all("#reset, #delete-group, main .figures, main .panel"))
                .noneMatch(WebElement::isDisplayed);
        browser.awaitText("#no-group", "Check the name");
    }

    @Test
    void chartsBeginWithTheLastMinutes() {
        rpc.createTopic("before", 1);
        rpc.call("describeHistory", "{}"); // somebody looks
        rpc.produce("before", 0, "[{'value':'a'},{'value':'b'}]");
        browser.await()
                .until(d -> rpc.call("describeHistory", "{}").at("/points").findValues("records").stream()
                        .anyMatch(records -> records.asLong() >= 2));

        open("overview");
        browser.find("#written");

        browser.await()
                .until(d -> browser.driver()
                        .executeAsyncScript("const done = arguments[0];"
                                + "import(new URL('app/samples.js', location.href.split('#')[0]))"
                                + ".then(({samples}) => done(samples.history.some("
                                + "p => p.timeMs < performance.timeOrigin && p.recordsPerS > 0)));")
                        .equals(true));
    }

    @Test
    void columnsThatAreEmptyLeaveTheirWidthToTheValues() {
        rpc.createTopic("only-values", 1);
        rpc.produce("only-values", 0, "[{'value':'v'}]");
        rpc.createTopic("all-filled", 1);
        rpc.produce("all-filled", 0, "[{'key':'k','value':'v','headers':[{'key':'h','value':'x'}]}]");

        assertThat(widthOfValues("only-values")).isGreaterThan(widthOfValues("all-filled") + 100);
    }

    private long widthOfValues(String topic) {
        open("topics/" + topic);
        return browser.find("td[data-title=Value]").getSize().getWidth();
    }

    @Test
    void aTopicThatWantsMoreReplicasSaysHowManyThereAre() {
        rpc.call("createTopics", "{'topics':[{'name':'three-replicas','partitions':1,'replicationFactor':3}]}");

        open("topics/three-replicas");

        browser.awaitText("#replicas", "1 of 3 replicas");
        visit("topics");
        browser.awaitText("tr[data-key=three-replicas] td[data-title=Replicas]", "1 of 3");
        browser.awaitText("tr[data-key=bookings] td[data-title=Replicas]", "1");
    }

    @Test
    void anOpenTransactionIsShownEverywhereAndCanBeAborted() {
        rpc.createTopic("bills", 1);
        rpc.produceInTransaction("biller", "bills", "one coffee");
        rpc.commit("careful", "bills", 0, 0);

        open("transactions");
        browser.awaitText("tr[data-key=biller]", "ongoing");
        browser.awaitText("tr[data-key=biller]", "bills-0");
        browser.awaitText("tr[data-key=biller]", "careful");
        visit("topics/bills/partitions");
        browser.awaitText("td[data-title='Last stable']", "0");
        visit("topics/bills");
        browser.awaitText("tr[data-transaction=open]", "open transaction");
        visit("groups/careful");
        browser.awaitText("[data-partition=bills-0]", "waits for a transaction");

        visit("transactions");
        browser.clickText("tr[data-key=biller]", "Abort");
        browser.clickText("dialog", "Abort the transaction");
        browser.awaitGone("dialog");

        browser.awaitGone("tr[data-key=biller]");
        browser.click("input[name=idle]");
        browser.awaitText("tr[data-key=biller]", "completeAbort");
        visit("topics/bills");
        browser.awaitText("tr[data-transaction=aborted]", "one coffee");
        browser.assertNoComplaints();
    }

    @Test
    void recordsThatAreFollowedShowHowTheirTransactionsEnd() {
        rpc.createTopic("followed", 1);
        open("topics/followed");
        browser.click("#follow");
        browser.awaitText("#record-status", "Waiting for records");

        String producer = rpc.produceInTransaction("copier", "followed", "kept");
        browser.awaitText("tr[data-transaction=open]", "kept");
        rpc.call("endTxn", "{" + producer + ",'committed':true}");
        browser.awaitGone("tr[data-transaction]");
        rpc.produceInTransaction("copier", "followed", "lost");
        browser.awaitText("tr[data-transaction=open]", "lost");
        rpc.call("abortTransaction", "{'transactionalId':'copier'}");

        browser.awaitText("tr[data-transaction=aborted]", "lost");
        assertThat(browser.find("[data-record='0:0'] .value").getText()).isEqualTo("kept");
        browser.assertNoComplaints();
    }

    @Test
    void kafkaClientsAppearLikeAllOthers() {
        rpc.createTopic("kafkaesque", 2);
        rpc.produce("kafkaesque", 0, "[{'value':'a'},{'value':'b'}]");
        String address = "127.0.0.1:" + port();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", address,
                "group.id", "metamorphosis",
                "client.id", "samsa",
                "auto.offset.reset", "earliest",
                "max.poll.records", "1",
                "enable.auto.commit", "false");
        try (KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                Producer<String, String> producer = new MiniKafkaProducer<>(
                        Map.of("bootstrap.servers", address, "client.id", "grete"),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.send(new ProducerRecord<>("kafkaesque", 0, "k", "c")).join();
            consumer.subscribe(List.of("kafkaesque"));
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                // until it has joined and read the first record
            }
            consumer.commitSync();

            open("groups/metamorphosis");
            browser.awaitText(".lanes", "samsa (");
            browser.awaitText("#group-state", "stable");
            browser.awaitText("main", "classic protocol");
            browser.awaitText("[data-member^=samsa] [data-partition=kafkaesque-0]", "2 behind");
            browser.awaitText("[data-member^=samsa] [data-partition=kafkaesque-1]", "kafkaesque-1");
            browser.awaitText(".history", "joined");
            browser.awaitText(".history", "nobody → samsa (");
            visit("broker");
            browser.awaitText("#connections tbody", "apache-kafka-java (samsa)4.4.0");
            browser.awaitText("#connections tbody", "(grete)" + SoftwareVersion.CURRENT);
            browser.assertNoComplaints();
        }
    }
}
