package io.minikafka.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.record.Compression;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Event;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.HttpTestBase;
import io.minikafka.it.TestBatches;
import io.netty.util.internal.PlatformDependent;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code GET /topics/{t}/stream}: records as server-sent events. */
@Tag("quick")
final class HttpStreamTest extends HttpTestBase {
    private static final String TO_END = "&follow=false";

    private RawClient client;

    private void startWithTopic(int partitions, String... settings) throws IOException {
        start(settings);
        client = connect();
        createTopic(client, "orders", partitions);
    }

    private RawHttp stream(String query, String... headers) throws IOException {
        RawHttp http = http();
        Response head = begin(http, query, headers);
        assertThat(head.status()).as(head.toString()).isEqualTo(200);
        return http;
    }

    private static Response begin(RawHttp http, String query, String... headers) throws IOException {
        http.send(http.head("GET", "/topics/orders/stream?" + query, headers) + "\r\n");
        Response head = http.readHead();
        if (head.status() == 200) {
            assertThat(head.header("Content-Type")).isEqualTo("text/event-stream");
            assertThat(head.header("Cache-Control")).isEqualTo("no-store");
        }
        return head;
    }

    /** Values up to the event {@code end}, which comes last. */
    private static List<String> valuesToEnd(RawHttp http, List<Event> others) throws IOException {
        List<String> values = new ArrayList<>();
        while (true) {
            Event event = http.readEvent();
            if (event.type().isEmpty() && !event.data().isEmpty()) {
                values.add(event.json().get("value").asText());
            } else {
                others.add(event);
            }
            if (event.type().equals("end")) {
                return values;
            }
        }
    }

    private List<String> values(String query, String... headers) throws IOException {
        return valuesToEnd(stream(query, headers), new ArrayList<>());
    }

    private void produce(int partition, String... values) throws IOException {
        for (String value : values) {
            produceJson(client, "orders", partition, value);
        }
    }

    @Test
    void aRecordIsAnEventWithItsPlaceAsId() throws IOException {
        startWithTopic(1);
        RawHttp http = http();
        http.rpc(
                "produce",
                "{partitions:[{topic:'orders',records:[{key:'ann',value:'<script>\\n\u00e4',timestamp:5,"
                        + "headers:[{key:'h',value:{base64:'/w=='}}]},{value:null,timestamp:6}]}]}");
        RawHttp stream = stream("partition=0&from=earliest");

        Event beginning = stream.readEvent();
        Event first = stream.readEvent();
        Event second = stream.readEvent();

        assertThat(beginning.id()).startsWith("0:-1@");
        assertThat(beginning.data()).isEmpty();
        assertThat(first.id()).startsWith("0:0@");
        assertThat(first.json())
                .isEqualTo(
                        RawClient.JSON.readTree("{partition:0,offset:0,timestamp:5,key:'ann',value:'<script>\\n\u00e4',"
                                + "headers:[{key:'h',value:{base64:'/w=='}}]}"));
        assertThat(second.id()).startsWith("0:1@");
        assertThat(second.json())
                .isEqualTo(
                        RawClient.JSON.readTree("{partition:0,offset:1,timestamp:6,key:null,value:null,headers:[]}"));
    }

    @Test
    void newRecordsOfAllPartitionsArriveAtOnce() throws IOException {
        startWithTopic(3);
        produce(1, "before");
        RawHttp stream = stream("");
        assertThat(stream.readEvent().id()).startsWith("0:-1,1:0,2:-1@");

        for (int i = 0; i < 30; i++) {
            produce(i % 3, "v" + i);

            JsonNode record = stream.readRecord().json();
            assertThat(record.get("value").asText()).isEqualTo("v" + i);
            assertThat(record.get("partition").asInt()).isEqualTo(i % 3);
        }
    }

    /** Writes one record, and returns what {@code endTxn} needs. */
    private String openTransaction(String value) throws IOException {
        JsonNode id = client.call("initProducerId", "{transactionalId:'t'}").result();
        String producer =
                "transactionalId:'t',producerId:" + id.get("producerId") + ",producerEpoch:" + id.get("producerEpoch");
        client.call(
                        "produce",
                        "{" + producer + ",partitions:[{topic:'orders',partition:0,baseSequence:0,records:[{value:'"
                                + value + "'}]}]}")
                .result();
        return producer;
    }

    @ParameterizedTest
    @CsvSource({
        "from=earliest&follow=false, a open b c",
        "from=earliest&until=latest, a open b c",
        "from=earliest&until=2999-01-01T00:00:00Z, a open b c",
        "from=earliest&until=3&follow=false, a open b",
        "from=3&follow=false, c",
        "from=earliest&search=c&follow=false, c"
    })
    void aStreamToTheEndWaitsForAnOpenTransaction(String query, String expected) throws IOException {
        startWithTopic(1);
        produce(0, "a");
        String producer = openTransaction("open");
        produce(0, "b", "c");
        RawHttp stream = stream(query);

        client.call("endTxn", "{" + producer + ",committed:true}").result();

        assertThat(String.join(" ", valuesToEnd(stream, new ArrayList<>()))).isEqualTo(expected);
    }

    @Test
    void aStreamToTheEndFailsIfTheTransactionOutlastsTheTimeout() throws IOException {
        startWithTopic(1, "http.request.timeout.ms=1000");
        produce(0, "a");
        openTransaction("open");
        RawHttp stream = stream("from=earliest" + TO_END);

        Event last = stream.readEvent();
        while (!List.of("end", "failed").contains(last.type())) {
            last = stream.readEvent();
        }

        assertThat(last.type()).isEqualTo("failed");
        assertThat(last.data()).contains("an open transaction has held back the records of orders-0 from offset 1 on");
        assertThat(values("from=earliest&until=1" + TO_END)).containsExactly("a");
    }

    @Test
    void aStreamTellsHowTheTransactionsOfItsRecordsEnd() throws IOException {
        startWithTopic(1);
        RawHttp all = stream("from=earliest&isolation=read_uncommitted");
        RawHttp committed = stream("from=earliest");
        String first = openTransaction("lost");

        JsonNode open = all.readRecord().json();
        assertThat(open.get("transaction").asText()).isEqualTo("open");
        committed.readEvent();
        Event waiting = committed.readEvent();
        assertThat(waiting.type()).isEqualTo("waiting");
        assertThat(waiting.json()).isEqualTo(RawClient.JSON.readTree("{partition:0,offset:0}"));
        client.call("endTxn", "{" + first + ",committed:false}").result();
        Event aborted = all.readEvent();
        String second = openTransaction("kept");
        client.call("endTxn", "{" + second + ",committed:true}").result();

        assertThat(aborted.type()).isEqualTo("transaction");
        assertThat(aborted.json().get("producerId")).isEqualTo(open.get("producerId"));
        assertThat(aborted.json().get("committed").asBoolean()).isFalse();
        assertThat(aborted.json().get("offset").asInt()).isEqualTo(1);
        assertThat(committed.readRecord().json().get("value").asText()).isEqualTo("kept");
        assertThat(values("from=earliest" + TO_END)).containsExactly("kept");
        assertThat(client.call("fetch", "{format:'json',partitions:[{topic:'orders',partition:0,offset:0}]}")
                        .result()
                        .findValuesAsText("value"))
                .containsExactly("kept");
    }

    @ParameterizedTest
    @CsvSource({
        "from=earliest, a b c d",
        "from=latest, ''",
        "from=2, c d",
        "from=99, ''",
        "from=earliest&until=2, a b",
        "from=1&until=3, b c",
        "from=1970-01-01T00:00:02Z, b c d",
        "from=1970-01-01T00:00:02.500Z, c d",
        "from=1970-01-01T01:00:00Z, ''",
        "from=earliest&until=1970-01-01T00:00:03Z, a b",
        "from=earliest&limit=3, a b c",
        "from=earliest&filter=c, c",
    })
    void aStreamBeginsAndEndsWhereItIsToldTo(String query, String values) throws IOException {
        startWithTopic(1);
        http().rpc(
                        "produce",
                        "{partitions:[{topic:'orders',records:[{value:'a',timestamp:1000},{value:'b',timestamp:2000},"
                                + "{value:'c',timestamp:3000},{value:'d',timestamp:4000}]}]}");

        assertThat(String.join(" ", values(query + TO_END))).isEqualTo(values);
    }

    @Test
    void aStreamWithAnEndYetToComeWaitsForIt() throws IOException {
        startWithTopic(1);
        RawHttp stream = stream("from=earliest&until=2");

        produce(0, "a", "b", "c");

        List<Event> others = new ArrayList<>();
        assertThat(valuesToEnd(stream, others)).containsExactly("a", "b");
        JsonNode end = others.get(others.size() - 1).json();
        assertThat(end.get("reason").asText()).isEqualTo("end");
        assertThatThrownBy(stream::readEvent).isInstanceOf(EOFException.class).hasMessage("the answer ends");
        assertThat(stream.get("/health/live").status())
                .as("the connection goes on")
                .isEqualTo(200);
    }

    @Test
    void aClientThatReconnectsContinuesAfterItsLastEvent() throws IOException {
        startWithTopic(2);
        produce(0, "a0", "a1");
        produce(1, "b0");
        RawHttp stream = stream("from=earliest");
        String id = "";
        for (int i = 0; i < 3; i++) {
            id = stream.readRecord().id();
        }
        stream.close();
        produce(0, "a2");
        produce(1, "b1");

        assertThat(id).startsWith("0:1,1:0@");
        assertThat(values("from=latest" + TO_END, "Last-Event-ID: " + id)).containsExactlyInAnyOrder("a2", "b1");
        RawHttp done = http();
        assertThat(begin(done, "from=latest" + TO_END, "Last-Event-ID: 0:2,1:1").status())
                .as("there is nothing to come back for")
                .isEqualTo(204);
    }

    @Test
    void addedPartitionsAreReadFromTheirFirstRecord() throws IOException {
        startWithTopic(1);
        RawHttp open = stream("");
        String id = open.readEvent().id();

        client.call("createPartitions", "{topics:[{name:'orders',partitions:2}]}")
                .result();
        produce(1, "a", "b");

        assertThat(open.readRecord().json().get("value").asText()).isEqualTo("a");
        assertThat(open.readRecord().id()).startsWith("0:-1,1:1@");
        assertThat(values("from=latest" + TO_END, "Last-Event-ID: " + id)).containsExactly("a", "b");
    }

    @Test
    void aStreamIsNotResumedInATopicThatWasCreatedAgain() throws IOException {
        startWithTopic(1);
        produce(0, "old");
        String id = stream("from=earliest").readRecord().id();
        client.call("deleteTopics", "{topics:['orders']}").result();
        createTopic(client, "orders", 1);
        produce(0, "a", "b");

        for (String stale : List.of(id, "0:2")) {
            assertThat(http().get("/topics/orders/stream?from=earliest", "Last-Event-ID: " + stale)
                            .body())
                    .contains("id: " + stale + "\n", "event: failed", "created again");
        }
    }

    @Test
    void aTimeSelectsByTimestampInAnyOrderAndIsKeptWhenTheStreamIsResumed() throws IOException {
        startWithTopic(1, "log.retention.ms=-1");
        http().rpc(
                        "produce",
                        "{partitions:[{topic:'orders',records:[{value:'a',timestamp:2000},{value:'b',timestamp:9000},"
                                + "{value:'c',timestamp:1000},{value:'d',timestamp:3000}]}]}");

        assertThat(values("from=1970-01-01T00:00:02Z" + TO_END)).containsExactly("a", "b", "d");
        assertThat(values("from=earliest&until=1970-01-01T00:00:03Z")).containsExactly("a", "c");
        String id = stream("from=1970-01-01T00:00:02Z").readRecord().id();
        assertThat(values("from=1h" + TO_END, "Last-Event-ID: " + id)).containsExactly("b", "d");
    }

    @Test
    void aClientThatReconnectsLateIsToldWhichRecordsWereDeleted() throws IOException {
        startWithTopic(1);
        produce(0, "a", "b", "c", "d");
        client.call("deleteRecords", "{partitions:[{topic:'orders',partition:0,offset:3}]}");

        RawHttp stream = stream("from=latest" + TO_END, "Last-Event-ID: 0:0");
        List<Event> others = new ArrayList<>();

        assertThat(valuesToEnd(stream, others)).containsExactly("d");
        assertThat(others.get(1).type()).isEqualTo("gap");
        assertThat(others.get(1).json()).isEqualTo(RawClient.JSON.readTree("{partition:0,from:1,to:3}"));
    }

    @Test
    void aSearchLooksIntoKeyValueAndHeadersAndSaysHowFarItIs() throws IOException {
        startWithTopic(1);
        http().rpc(
                        "produce",
                        "{partitions:[{topic:'orders',records:[{key:'a needle',value:'1'},{value:'2 needle'},"
                                + "{value:'3',headers:[{key:'needle',value:'x'}]},{value:'4',headers:[{key:'h',value:'need'},"
                                + "{key:'i',value:'the needle'}]},{value:'Needle'},{key:'need',value:'le'},"
                                + "{value:{base64:'/25lZWRsZQ=='}}]}]}");
        RawHttp stream = stream("from=earliest&filter=needle" + TO_END);

        List<Event> others = new ArrayList<>();
        List<String> found = valuesToEnd(stream, others);

        assertThat(found).hasSize(5).startsWith("1", "2 needle", "3", "4");
        JsonNode end = others.get(others.size() - 1).json();
        assertThat(end.get("scanned").asInt()).isEqualTo(7);
        assertThat(end.get("matched").asInt()).isEqualTo(5);
        assertThat(end.at("/partitions/0")).isEqualTo(RawClient.JSON.readTree("{partition:0,offset:7,end:7}"));
    }

    @Test
    @Tag("slow")
    void aLongSearchTellsItsProgressAndHoldsUpNobody() throws IOException {
        startWithTopic(1, "log.retention.ms=-1"); // the records are of 1970, and a slow machine may need half a minute
        byte[] batch = TestBatches.of(Compression.GZIP, "x".repeat(900_000));
        for (int i = 0; i < 200; i++) {
            client.call("produce", "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}", batch);
        }
        RawHttp stream = stream("from=earliest&filter=" + "y".repeat(3) + TO_END);
        List<Event> others = new ArrayList<>();
        RawHttp other = http(); // on the only event loop there is

        CompletableFuture<List<String>> search = CompletableFuture.supplyAsync(() -> {
            try {
                return valuesToEnd(stream, others);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        int served = 0;
        while (!search.isDone()) {
            assertThat(other.rpc("apiVersions", "{}").has("result")).isTrue();
            served++;
        }

        assertThat(search.join()).isEmpty();
        // Each of the hundreds of slices is followed by a turn of the others. A search without slices would let one
        // through.
        assertThat(served).isGreaterThan(5);
        assertThat(others.get(others.size() - 1).json().get("scanned").asInt()).isEqualTo(200);
    }

    @Test
    void aRecordThatIsTooLongForAnEventIsToldOfWithoutItsContent() throws IOException {
        startWithTopic(1);
        byte[] batch = TestBatches.of(Compression.GZIP, "x".repeat(2_000_000), "short");
        client.call("produce", "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}", batch);
        RawHttp stream = stream("from=earliest");

        JsonNode tooLong = stream.readRecord().json();
        JsonNode next = stream.readRecord().json();

        assertThat(tooLong.get("truncated").asBoolean()).isTrue();
        assertThat(tooLong.get("size").asInt()).isBetween(2_000_000, 2_000_100);
        assertThat(tooLong.get("offset").asInt()).isZero();
        assertThat(tooLong.get("value").isNull()).isTrue();
        assertThat(tooLong.get("headers")).isEmpty();
        assertThat(next.get("value").asText()).isEqualTo("short");
        assertThat(next.has("truncated")).isFalse();
        assertThat(next.has("size")).isFalse();
        assertThat(values("from=earliest&filter=xxxxx" + TO_END))
                .as("found all the same")
                .hasSize(1);
    }

    /** Each of them takes longer to decompress than a part of a stream may take. */
    @Test
    void aBatchWithSeveralLongRecordsIsReadToItsEnd() throws IOException {
        startWithTopic(1);
        String longValue = "x".repeat(4_000_000);
        byte[] batch = TestBatches.of(Compression.GZIP, "short", longValue, longValue, longValue, "last");
        client.call("produce", "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}", batch);

        assertThat(values("from=earliest" + TO_END)).containsExactly("short", "null", "null", "null", "last");
    }

    @Test
    void recordsOfAStreamCountAsReadFromTheTopic() throws IOException {
        startWithTopic(1);
        produce(0, "a");
        byte[] batch = TestBatches.of("b", "c", "needle");
        client.call("produce", "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}", batch);

        assertThat(values("from=1" + TO_END)).containsExactly("b", "c", "needle");
        assertThat(values("from=earliest&filter=needle" + TO_END)).containsExactly("needle");

        assertThat(http().get("/metrics").body())
                .contains("minikafka_topic_sent_records_total{topic=\"orders\"} 4.0\n")
                .contains("minikafka_topic_sent_bytes_total{topic=\"orders\"} " + 2 * batch.length + ".0\n");
    }

    @Test
    void aStreamWhoseIdWouldNotFitIntoAHeaderIsRefused() throws IOException {
        startWithTopic(30, "http.max.header.bytes=400");

        Response refused = http().get("/topics/orders/stream");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.message())
                .contains("30 partitions", "510 bytes", "allowed: 300", "http.max.header.bytes", "one partition");
        assertThat(stream("partition=29").readEvent().id()).startsWith("29:-1@");
    }

    @Test
    void anAnswerWithoutAStreamKeepsNoPlace() throws IOException {
        startWithTopic(1, "http.max.streams=1");
        RawHttp http = http();
        for (int i = 0; i < 3; i++) {
            assertThat(http.exchange("HEAD", "/topics/orders/stream").status()).isEqualTo(200);
            assertThat(begin(http, TO_END.substring(1), "Last-Event-ID: 0:-1").status())
                    .isEqualTo(204);
            assertThat(http.get("/topics/orders/stream?partition=7").status()).isEqualTo(404);
        }

        assertThat(stream("").readEvent().id()).startsWith("0:-1@");
    }

    @Test
    void aSearchThatFollowsSaysWhereItIsSoThatItNeedNotBeginAgain() throws IOException {
        startWithTopic(1);
        produce(0, "a", "b");
        RawHttp stream = stream("from=earliest&filter=needle");

        stream.readEvent();
        Event progress = stream.readEvent();
        assertThat(progress.type()).isEqualTo("progress");
        assertThat(progress.id()).startsWith("0:1@");
        assertThat(progress.json().get("scanned").asInt()).isEqualTo(2);

        produce(0, "c", "the needle");
        assertThat(stream.readRecord().id()).startsWith("0:3@");
    }

    @Test
    @Tag("slow")
    void aClientThatDoesNotReadIsWaitedForWithLittleInMemory() throws IOException {
        startWithTopic(1);
        byte[] batch = TestBatches.of(Compression.GZIP, "x".repeat(900_000)); // under 1 KB on disk, 1 MB in an event
        for (int i = 0; i < 40; i++) {
            client.call("produce", "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}", batch);
        }
        RawHttp slow = http(1 << 14);
        long before = usedBytes();
        assertThat(begin(slow, "from=earliest" + TO_END).status()).isEqualTo(200);

        assertThat(http().get("/health/live").status()).isEqualTo(200);
        await().during(Duration.ofMillis(300)).until(() -> usedBytes() - before < 20_000_000);

        assertThat(valuesToEnd(slow, new ArrayList<>())).hasSize(40);
    }

    private static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory()
                - Runtime.getRuntime().freeMemory()
                + PlatformDependent.usedDirectMemory();
    }

    @Test
    void theNumberOfStreamsIsLimitedAndEachEndFreesAPlace() throws IOException {
        startWithTopic(1, "http.max.streams=2", "http.stream.heartbeat.ms=20");
        produce(0, "a");
        for (int round = 0; round < 4; round++) {
            List<RawHttp> open = new ArrayList<>();
            await().untilAsserted(
                            () -> { // those of the round before have to be over
                                while (open.size() < 2) {
                                    RawHttp http = http();
                                    assertThat(begin(http, "from=earliest").status())
                                            .isEqualTo(200);
                                    open.add(http);
                                }
                            });
            assertThat(open.get(0).readRecord().json().get("value").asText()).isEqualTo("a");

            Response refused = http().get("/topics/orders/stream");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("5");
            assertThat(refused.message()).contains("2 streams", "allowed: 2", "http.max.streams");

            open.get(0).socket.setSoLinger(true, round % 2); // a reset, or an end
            open.get(0).close();
            open.get(1).close();
        }
        for (int i = 0; i < 10; i++) { // nor do those that end by themselves keep a place
            await().untilAsserted(() ->
                    assertThat(begin(http(), "from=earliest" + TO_END).status()).isEqualTo(200));
        }
    }

    @Test
    void anIdleStreamSendsHeartbeats() throws IOException {
        startWithTopic(1, "http.stream.heartbeat.ms=50");
        RawHttp stream = stream("");
        stream.readEvent();

        assertThat(stream.readEvent().comment()).isEqualTo("still here");
        assertThat(stream.readEvent().comment()).isEqualTo("still here");
    }

    @Test
    void aStreamOfATopicThatIsDeletedEndsSayingSo() throws IOException {
        startWithTopic(1);
        RawHttp stream = stream("");
        stream.readEvent();

        client.call("deleteTopics", "{topics:['orders']}");

        Event failed = stream.readEvent();
        assertThat(failed.type()).isEqualTo("failed");
        assertThat(failed.json().get("code").asInt()).isEqualTo(3);
        assertThatThrownBy(stream::readEvent).isInstanceOf(EOFException.class);
    }

    @Test
    void aStoppingBrokerEndsItsStreamsSoThatClientsCanResumeThem() throws IOException {
        startWithTopic(1);
        RawHttp stream = stream("");
        stream.readEvent();

        broker().close();

        assertThatThrownBy(stream::readEvent).isInstanceOf(EOFException.class).hasMessage("the answer ends");
        start();
    }

    @Test
    void aClientOfHttp10ReadsToTheEndOfTheConnection() throws IOException {
        startWithTopic(1);
        produce(0, "a");
        RawHttp http = http();

        http.send("GET /topics/orders/stream?from=earliest&follow=false HTTP/1.0\r\n\r\n");

        assertThat(http.readHead().header("Transfer-Encoding")).isEmpty();
        assertThat(new String(http.readAll(), StandardCharsets.UTF_8))
                .startsWith("retry: ")
                .contains("id: 0:0@", "\ndata: {", "event: end");
    }
}
