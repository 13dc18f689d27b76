package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.record.Compression;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.HttpTestBase;
import io.minikafka.it.TestBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code receive} and {@code acknowledge} on one broker, over sockets and over HTTP. */
final class ReceiveTest extends HttpTestBase {
    private static final String JSON = "application/json";
    private static final String JOBS = "group:'g',topics:['jobs']";
    private static final String HELD = JOBS + ",format:'batches',untilDisconnect:true,maxWaitMs:20000";

    private RawClient client;

    private void startQueue(String topicConfigs, String... settings) throws IOException {
        start(settings);
        client = connect();
        createTopic(client, "jobs", 1, topicConfigs);
        configure("'share.auto.offset.reset':'earliest','share.record.lock.duration.ms':'600000'");
    }

    private void configure(String configs) throws IOException {
        assertThat(client.call("alterConfigs", "{groups:[{name:'g',set:{" + configs + "}}]}")
                        .result()
                        .toString())
                .doesNotContain("error");
    }

    private void produce(String records) throws IOException {
        assertThat(client.call("produce", "{partitions:[{topic:'jobs',partition:0,records:[" + records + "]}]}")
                        .result()
                        .toString())
                .doesNotContain("error");
    }

    private JsonNode receive(int maxRecords) throws IOException {
        return client.call("receive", "{" + JOBS + ",maxWaitMs:20000,maxRecords:" + maxRecords + "}")
                .result();
    }

    private JsonNode acknowledge(String lists) throws IOException {
        return client.call("acknowledge", "{group:'g'," + lists + "}").result();
    }

    private void acceptAll(JsonNode received) throws IOException {
        String receipts = String.join("','", received.findValuesAsText("receipt"));
        assertThat(acknowledge("accept:['" + receipts + "']").toString()).doesNotContain("error");
    }

    private static String receipt(JsonNode received, int index) {
        return "'" + received.at("/records/" + index + "/receipt").asText() + "'";
    }

    private RawHttp.Response post(String action, String body) throws IOException {
        return http().post("/queues/g/" + action, JSON, body.replace('\'', '"'));
    }

    private void awaitLag(int lag) {
        await().untilAsserted(() -> assertThat(client.call("describeQueues", "{groups:['g']}")
                        .result()
                        .at("/groups/0/partitions/0/lag")
                        .asInt(-1))
                .isEqualTo(lag));
    }

    @Test
    void curlAcceptsReleasesAndRenewsWithReceipts() throws IOException {
        startQueue("{}");
        produce("{key:'k',value:'a',headers:[{key:'h',value:'1'}]},{value:'b'},{value:'c'}");

        JsonNode first =
                post("receive", "{'topics':['jobs'],'maxWaitMs':20000}").json();
        JsonNode second =
                post("receive", "{'topics':['jobs'],'maxWaitMs':20000}").json();

        assertThat(first.get("records")).hasSize(1);
        assertThat(first.get("lockMs").asInt()).isEqualTo(600_000);
        assertThat(first.at("/records/0").toString())
                .contains(
                        "\"topic\":\"jobs\"",
                        "\"offset\":0",
                        "\"key\":\"k\"",
                        "\"value\":\"a\"",
                        "\"key\":\"h\"",
                        "\"deliveryCount\":1");
        assertThat(second.at("/records/0/value").asText()).isEqualTo("b");
        assertThat(post("acknowledge", "{'renew':[" + receipt(first, 0) + "]}").status())
                .isEqualTo(200);
        assertThat(post("acknowledge", "{'accept':[" + receipt(first, 0) + "],'release':[" + receipt(second, 0) + "]}")
                        .status())
                .isEqualTo(200);
        JsonNode rest = receive(10);
        assertThat(values(rest)).containsExactly("b", "c");
        assertThat(rest.findValuesAsText("deliveryCount")).containsExactly("2", "1");

        RawHttp.Response old = post("acknowledge", "{'accept':[" + receipt(second, 0) + "]}");
        assertThat(old.status()).isEqualTo(409);
        assertThat(old.json().at("/receipts/0/error/code").asInt()).isEqualTo(121);
        assertThat(post("acknowledge", "{'accept':[" + receipt(first, 0) + "]}").status())
                .as("repeated")
                .isEqualTo(200);
        awaitLag(2);
    }

    @Test
    void theReceiptsOfOnePartitionApplyAllOrNotAtAll() throws IOException {
        startQueue("{}");
        produce("{value:'a'},{value:'b'}");
        JsonNode both = receive(2);
        acknowledge("release:[" + receipt(both, 1) + "]");

        JsonNode refused = acknowledge("accept:[" + receipt(both, 1) + "," + receipt(both, 0) + "]");

        assertThat(refused.findValuesAsText("code")).containsExactly("121", "121");
        assertThat(acknowledge("release:[" + receipt(both, 0) + "]").toString()).doesNotContain("error");
        assertThat(values(receive(2))).containsExactly("a", "b");
    }

    @Test
    void aDelayLetsLaterRecordsPassAndAReasonReachesTheDeadLetter() throws IOException {
        startQueue("{}");
        createTopic(client, "dlq.jobs", 1, "{'errors.deadletterqueue.group.enable':'true'}");
        configure("'errors.deadletterqueue.topic.name':'dlq.jobs'");
        produce("{value:'later'},{value:'bad'},{value:'good'}");
        JsonNode two = receive(2);

        acknowledge("release:[" + receipt(two, 0) + "],delayMs:3600000,reject:[" + receipt(two, 1)
                + "],reason:'no such user'");

        assertThat(values(receive(10))).containsExactly("good");
        await().untilAsserted(() ->
                assertThat(fetchJson(client, "dlq.jobs", 0, 0).toString()).contains("\"bad\"", "no such user"));
    }

    @Test
    void aWaitingReceiveGetsANewRecordAndHoldsUpNoOtherRequest() throws IOException {
        startQueue("{}");
        long waiting = client.send("receive", "{" + JOBS + ",maxWaitMs:600000}");

        assertThat(acknowledge("accept:[]").get("receipts")).isEmpty();
        produce("{value:'a'}");

        assertThat(values(client.await(waiting).result())).containsExactly("a");
        assertThat(post("receive", "{'topics':['jobs'],'maxWaitMs':0}").body())
                .isEqualTo("{\"records\":[],\"lockMs\":600000}");
    }

    @Test
    void aConnectionHoldsItsBatchesUntilItEnds() throws IOException {
        startQueue("{}");
        byte[] batch = TestBatches.of(Compression.GZIP, "a", "b", "c", "d");
        client.call("produce", "{partitions:[{topic:'jobs',partition:0,size:" + batch.length + "}]}", batch);
        RawClient worker = connect();

        RawClient.Answer held = worker.call("receive", "{" + HELD + ",maxRecords:2}");

        assertThat(TestBatches.values(held.attachment()).values()).containsExactly("a", "b", "c", "d");
        assertThat(held.result().at("/partitions/0/acquired").toString())
                .isEqualTo("[{\"first\":0,\"last\":1,\"deliveryCount\":1}]");
        String acceptFirst = "{group:'g',partitions:[{topic:'jobs',partition:0,topicId:"
                + held.result().at("/partitions/0/topicId") + ",ranges:[{first:0,last:0,type:'accept'}]}]}";
        assertThat(client.call("acknowledge", acceptFirst)
                        .result()
                        .at("/partitions/0/error/code")
                        .asInt())
                .isEqualTo(121);
        assertThat(worker.call("acknowledge", acceptFirst).result().toString()).doesNotContain("error");
        assertThat(worker.call("receive", "{" + HELD + ",wholeBatches:true}")
                        .result()
                        .at("/partitions/0/acquired")
                        .toString())
                .isEqualTo("[{\"first\":2,\"last\":3,\"deliveryCount\":1}]");

        worker.close();
        JsonNode again = receive(10);
        assertThat(values(again)).containsExactly("b", "c", "d");
        assertThat(again.findValuesAsText("deliveryCount")).containsOnly("2");
    }

    @Test
    void aWorkerGetsOnlyItsRecordOfABatchAndAcknowledgesItWithTheNextReceive() throws IOException {
        startQueue("{}");
        String[] values = IntStream.range(0, 140).mapToObj("%0100d"::formatted).toArray(String[]::new);
        byte[] batch = TestBatches.of(Compression.NONE, values);
        client.call("produce", "{partitions:[{topic:'jobs',partition:0,size:" + batch.length + "}]}", batch);

        RawClient.Answer first = client.call("receive", "{" + HELD + "}");
        String accept = ",acknowledge:[{topic:'jobs',partition:0,topicId:"
                + first.result().at("/partitions/0/topicId") + ",ranges:[{first:0,last:0,type:'accept'}]}]}";
        JsonNode ofAnother = connect().call("receive", "{" + HELD + accept).result();
        RawClient.Answer next = client.call("receive", "{" + HELD + accept);

        assertThat(first.result().get("acknowledged").toString()).isEqualTo("[]");
        assertThat(ofAnother.at("/acknowledged/0/error/code").asInt()).isEqualTo(121);
        assertThat(next.result().get("acknowledged").toString()).isEqualTo("[{\"topic\":\"jobs\",\"partition\":0}]");
        assertThat(TestBatches.values(next.attachment()).values()).containsExactly(values[2]);
        assertThat(next.result().toString().length() + next.attachment().length).isLessThan(500);
        awaitLag(139);
        assertThat(client.call("receive", "{" + JOBS + accept).toString()).contains("params.acknowledge");
    }

    @Test
    void recordsThatDoNotFitIntoTheResponseGoBackWithoutAFailure() throws IOException {
        startQueue("{}");
        produce(String.join(",", Collections.nCopies(8, "{value:'" + "x".repeat(100_000) + "'}")));

        List<String> offsets = new ArrayList<>();
        while (offsets.size() < 8) {
            JsonNode some = receive(8);
            assertThat(some.get("records")).hasSize(2);
            assertThat(some.findValuesAsText("deliveryCount")).containsOnly("1");
            offsets.addAll(some.findValuesAsText("offset"));
        }

        assertThat(offsets).containsExactly("0", "1", "2", "3", "4", "5", "6", "7");
    }

    @Test
    void aRecordThatJsonCannotCarryIsNamedAndHidesNoOther() throws IOException {
        startQueue("{}");
        produce("{value:'many',headers:[" + String.join(",", Collections.nCopies(10_001, "{key:'h'}"))
                + "]},{value:'b'}");

        JsonNode refused = receive(10);

        assertThat(refused.get("records")).isEmpty();
        assertThat(refused.at("/partitions/0/error/code").asInt()).isEqualTo(10);
        assertThat(refused.at("/partitions/0/error/message").asText()).contains("offset 0");
        JsonNode next = receive(10);
        assertThat(values(next)).containsExactly("b");
        acceptAll(next);
        awaitLag(1);
    }

    @Test
    void theBrokerFinishesTheHolesOfACompactedBatch() throws IOException {
        startQueue(
                "{'cleanup.policy':'compact','segment.bytes':'4096','min.cleanable.dirty.ratio':'0.001'}",
                "log.cleaner.backoff.ms=50",
                "log.flush.offset.checkpoint.interval.ms=50");
        produce("{key:'a',value:'0'},{key:'a',value:'1'},{key:'b',value:'2'},{key:'a',value:'3'},{key:'a',value:'4'}");
        produce("{key:'a',value:'5'},{key:'c',value:'" + "x".repeat(3900) + "'}");
        produce("{key:'d',value:'" + "x".repeat(3900) + "'}");
        await().until(
                        () -> fetchJson(client, "jobs", 0, 0).findValuesAsText("offset"),
                        List.of("2", "5", "6", "7")::containsAll);

        List<String> offsets = new ArrayList<>();
        for (int maxRecords : new int[] {1, 3, 1, 1}) {
            JsonNode some = receive(maxRecords);
            offsets.addAll(some.findValuesAsText("offset"));
            acceptAll(some);
        }

        assertThat(offsets).containsExactly("2", "5", "6", "7");
        awaitLag(0);
    }

    @Test
    void badInputIsNamedAndLosesNoRecord() throws IOException {
        startQueue("{}");
        produce("{value:'a'}");
        JsonNode held = receive(1);
        String receipt = receipt(held, 0);
        client.call("offsetCommit", "{groupId:'consumers',partitions:[{topic:'jobs',partition:0,offset:0}]}");

        assertRefused("receive", "{}", 400, "params.topics");
        assertRefused("receive", "{'topics':[]}", 400, "at least one topic");
        assertRefused("receive", "{'topics':['jobs'],'maxRecords':10001}", 400, "from 1 to 10000");
        assertRefused("receive", "{'topics':['jobs'],'format':'batches'}", 400, "params.format");
        assertRefused("receive", "{'topics':['jobs'],'untilDisconnect':true}", 400, "params.untilDisconnect");
        assertRefused("receive", "{'topics':['jobs'],'group':'other'}", 400, "the one in the path");
        assertRefused("receive", "{'topics':['jobs','jbos']}", 404, "jbos does not exist");
        assertRefused("receive", "{'topics':", 400, "not JSON");
        assertRefused("receive", "[]", 400, "object");
        assertRefused("acknowledge", "{'acept':[" + receipt + "]}", 400, "receipts in accept");
        assertRefused("acknowledge", "{'accept':" + receipt + "}", 400, "a list");
        assertRefused("acknowledge", "{'accept':[" + receipt + ",'R']}", 400, "\"R\" is no receipt");
        assertRefused("acknowledge", "{'accept':['" + "_".repeat(48) + "']}", 400, "is no receipt");
        assertRefused("acknowledge", "{'release':[" + receipt + "],'delayMs':-5}", 400, "params.delayMs");
        assertRefused("acknowledge", "{'partitions':[]}", 400, "allowed over HTTP");
        assertRefused(
                "acknowledge",
                "{'accept':[" + String.join(",", Collections.nCopies(10_001, receipt)) + "]}",
                400,
                "10001 receipts");
        assertThat(post("acknowledge", "{'accept':[" + receipt + "],'reject':[" + receipt + "]}")
                        .status())
                .isEqualTo(400);
        assertThat(post("acknowledge", "{'accept':['" + "A".repeat(48) + "']}").status())
                .isEqualTo(404);
        assertThat(http().post("/queues/%20/receive", JSON, "{\"topics\":[\"jobs\"]}")
                        .json()
                        .at("/error/code")
                        .asInt())
                .isEqualTo(24);
        assertThat(http().post("/queues/consumers/receive", JSON, "{\"topics\":[\"jobs\"],\"maxWaitMs\":20000}")
                        .status())
                .isEqualTo(409);

        acknowledge("release:[" + receipt + "]");
        assertThat(receive(1).at("/records/0/deliveryCount").asInt()).isEqualTo(2);
    }

    private void assertRefused(String action, String body, int status, String message) throws IOException {
        RawHttp.Response response = post(action, body);
        assertThat(response.message()).contains(message);
        assertThat(response.status()).as(response.body()).isEqualTo(status);
    }

    @Test
    void aConnectionWorksForALimitedNumberOfGroups() throws IOException {
        startQueue("{}");
        List<Integer> codes = new ArrayList<>();
        for (int i = 0; i <= 100; i++) {
            codes.add(client.call("acknowledge", "{group:'g" + i + "',partitions:[]}")
                    .code());
        }

        assertThat(codes.subList(0, 100)).containsOnly(0);
        assertThat(codes.get(100)).isEqualTo(133);
    }

    @Test
    void thePathsHaveTheGuardsOfRpcAndANotificationLocksNothing() throws IOException {
        startQueue("{}");
        produce("{value:'a'}");
        String body = "{\"topics\":[\"jobs\"],\"accept\":[]}";

        for (String path : List.of("/queues/g/receive", "/queues/g/acknowledge")) {
            assertThat(http().post(path, "text/plain", body).status()).isEqualTo(415);
            assertThat(http().get(path).status()).isEqualTo(405);
            RawHttp page = http();
            page.send(page.head(
                            "POST",
                            path,
                            "Origin: http://other.invalid",
                            "Content-Type: " + JSON,
                            "Content-Length: " + body.length())
                    + "\r\n" + body);
            assertThat(page.read().status()).isEqualTo(403);
        }
        String notification =
                "{\"jsonrpc\":\"2.0\",\"method\":\"receive\",\"params\":{\"group\":\"g\",\"topics\":[\"jobs\"]}}";
        assertThat(http().post("/rpc", JSON, notification).status()).isEqualTo(204);

        assertThat(receive(1).at("/records/0/deliveryCount").asInt()).isEqualTo(1);
    }

    @Test
    void recordsInJsonCountForTheQuotaOfTheirClient() throws IOException {
        startQueue("{}");
        produce("{value:'" + "x".repeat(200_000) + "'},{value:'b'}");
        client.call("alterQuotas", "{changes:[{user:'ANONYMOUS',set:{consumer_byte_rate:100000}}]}")
                .result();
        long startNanos = System.nanoTime();

        receive(1);
        receive(1);

        // A second's worth comes at once, and the second request waits for the rest.
        assertThat(System.nanoTime() - startNanos).isGreaterThan(900_000_000L);
    }
}
