package io.minikafka.it.waits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Single cases in which a waiting fetch has to be answered, although no append has given it {@code minBytes} in one read. */
final class FetchConditionsTest extends BrokerTestBase {
    private final FaultyDisk disk = new FaultyDisk();
    private RawClient client;
    private RawClient waiting;

    @BeforeEach
    void connectTwoClients() throws IOException {
        start(disk, "log.flush.offset.checkpoint.interval.ms=3600000");
        client = connect();
        waiting = connect();
    }

    private long startFetch(String params, long offset, int maxBytes) throws IOException {
        long id = waiting.send(
                "fetch",
                "{maxWaitMs:3600000,%s,partitions:[{topic:'orders',partition:0,offset:%d,maxBytes:%d}]}"
                        .formatted(params, offset, maxBytes));
        assertServes(client); // the only network thread has read the fetch by then
        return id;
    }

    @Test
    void theBytesOfTheNextSegmentCount() throws IOException {
        createTopic(client, "orders", 1, "{'segment.bytes':'2000'}");
        produceJson(client, "orders", 0, "v".repeat(900));
        long id = startFetch("minBytes:2000", 0, 1 << 20);

        produceJson(client, "orders", 0, "v".repeat(1500));

        assertThat(waiting.await(id).attachment()).isNotEmpty();
    }

    @Test
    void theBytesOfABatchThatDoesNotFitCount() throws IOException {
        createTopic(client, "orders", 1);
        produceJson(client, "orders", 0, "v");
        long id = startFetch("minBytes:2000", 0, 2000);

        produceJson(client, "orders", 0, "v".repeat(3000));

        assertThat(waiting.await(id).attachment()).isNotEmpty();
    }

    @Test
    void aFetchOfCommittedRecordsHearsThatTheDiskHasFailed() throws IOException {
        createTopic(client, "orders", 1, "{'flush.policy':'commit'}");
        long first = startFetch("isolationLevel:'read_committed'", 0, 2000);
        produceJson(client, "orders", 0, "v");
        waiting.await(first);
        long id = startFetch("isolationLevel:'read_committed'", 1, 2000);

        disk.failForce(true);
        client.call("produce", "{partitions:[{topic:'orders',partition:0,records:[{value:'v'}]}]}");
        disk.failForce(false);

        assertThat(waiting.await(id).result().at("/partitions/0/error/code").asInt())
                .isEqualTo(56);
    }

    /** Such a fetch ends after half a second. Only if the append has taken longer may the response lack the record. */
    @Test
    void aFetchOfJsonThatHasFoundOnlyAMarkerGetsTheNextRecord() throws IOException {
        createTopic(client, "orders", 1);
        JsonNode ids = client.call("initProducerId", "{transactionalId:'t'}").result();
        String producer = "transactionalId:'t',producerId:" + ids.get("producerId") + ",producerEpoch:"
                + ids.get("producerEpoch");
        client.call(
                "produce",
                "{" + producer + ",partitions:[{topic:'orders',partition:0,baseSequence:0,records:[{value:'v'}]}]}");
        client.call("endTxn", "{" + producer + ",committed:true}").result();
        waiting.await(startFetch("format:'batches'", 1, 2000)); // the marker
        long startNanos = System.nanoTime();
        long id = startFetch("format:'json'", 1, 2000);

        produceJson(client, "orders", 0, "next");
        long appendedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);

        assertThat(waiting.await(id).result().findValuesAsText("value"))
                .satisfiesAnyOf(
                        values -> assertThat(values).hasToString("[next]"),
                        values -> assertThat(appendedMs).isGreaterThanOrEqualTo(499));
    }
}
