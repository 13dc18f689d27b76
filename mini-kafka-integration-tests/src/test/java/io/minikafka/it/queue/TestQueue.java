package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** A topic and a share group of the same name, as a worker and an operator use them through JSON-RPC. */
final class TestQueue implements AutoCloseable {
    /** A record as a worker gets it. */
    record Job(int partition, long offset, String value, int deliveryCount, String receipt) {
        @Override
        public String toString() {
            return value + "#" + deliveryCount;
        }
    }

    final String name;
    private final List<RawClient> clients = new ArrayList<>();
    private InetSocketAddress address;
    private RawClient client;

    TestQueue(String name, InetSocketAddress broker) throws IOException {
        this.name = name;
        moveTo(broker);
    }

    /** From now on all requests go to this broker. */
    void moveTo(InetSocketAddress broker) throws IOException {
        address = broker;
        client = connect();
    }

    RawClient connect() throws IOException {
        RawClient another = new RawClient(address);
        clients.add(another);
        return another;
    }

    RawClient client() {
        return client;
    }

    /** In {@code params}, {@code $} stands for the name. */
    JsonNode call(String method, String params) throws IOException {
        JsonNode result = client.call(method, params.replace("$", name)).result();
        assertThat(result.findValues("error")).as(method).isEmpty();
        return result;
    }

    /** The group begins at the first record, and its locks outlast the test. */
    TestQueue create(String placement, String topicConfigs, String groupConfigs) throws IOException {
        call("createTopics", "{topics:[{name:'$'," + placement + ",configs:{" + topicConfigs + "}}]}");
        configure("'share.auto.offset.reset':'earliest','share.record.lock.duration.ms':'600000'");
        return groupConfigs.isEmpty() ? this : configure(groupConfigs);
    }

    TestQueue configure(String groupConfigs) throws IOException {
        call("alterConfigs", "{groups:[{name:'$',set:{" + groupConfigs + "}}]}");
        return this;
    }

    void produce(String... values) throws IOException {
        produceRecords(Stream.of(values).map(value -> "{value:'" + value + "'}").collect(Collectors.joining(",")));
    }

    void produceRecords(String records) throws IOException {
        call("produce", "{acks:'all',partitions:[{topic:'$',partition:0,records:[" + records + "]}]}");
    }

    /** The params of a receive. */
    String asking(String more) {
        return "{group:'" + name + "',topics:['" + name + "']," + more + "}";
    }

    /** What is there now. */
    List<Job> receiveNow(int maxRecords) throws IOException {
        return jobs(call("receive", asking("maxWaitMs:0,maxRecords:" + maxRecords)));
    }

    /** The first response that has records. */
    List<Job> receive(int maxRecords) {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(40))
                .until(
                        () -> jobs(client.call("receive", asking("maxWaitMs:2000,maxRecords:" + maxRecords))
                                .envelope()
                                .path("result")),
                        jobs -> !jobs.isEmpty());
    }

    static List<Job> jobs(JsonNode result) {
        List<Job> jobs = new ArrayList<>();
        result.path("records")
                .forEach(record -> jobs.add(new Job(
                        record.get("partition").asInt(),
                        record.get("offset").asLong(),
                        record.get("value").asText(),
                        record.get("deliveryCount").asInt(),
                        record.get("receipt").asText())));
        return jobs;
    }

    /** Returns the code of the first error, or 0. */
    int tryTo(String type, List<Job> jobs, String more) throws IOException {
        String receipts = jobs.stream().map(job -> "'" + job.receipt + "'").collect(Collectors.joining(","));
        RawClient.Answer answer =
                client.call("acknowledge", "{group:'" + name + "'," + more + type + ":[" + receipts + "]}");
        return answer.envelope().findPath("error").path("code").asInt();
    }

    void acknowledge(String type, List<Job> jobs) throws IOException {
        assertThat(tryTo(type, jobs, "")).as(type).isZero();
    }

    /** Waits until the description of the first partition has these texts, which are written without quotes. */
    void awaitDescribed(String... texts) {
        eventually(() -> assertThat(call("describeQueues", "{forward:true,groups:['$']}")
                        .at("/groups/0/partitions/0")
                        .toString()
                        .replace("\"", ""))
                .contains(texts));
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(40))
                .untilAsserted(assertion);
    }

    @Override
    public void close() throws IOException {
        for (RawClient one : clients) {
            one.close();
        }
    }
}
