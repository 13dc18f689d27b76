package io.minikafka.it.waits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.kafka.RawKafka;
import io.minikafka.it.kafka.RawShareWorker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** The kinds of {@link Reader}. */
final class Readers {
    /** Lower than some batches, and than some of what the readers wait for together with those. */
    static final int MAX_PARTITION_BYTES = 20_000;

    private Readers() {}

    /** The offset after some whole batches; {@code offset} if there are none. */
    static long endOf(ByteBuffer batches, long offset) {
        long end = offset;
        for (int at = batches.position(); at < batches.limit(); ) {
            RecordBatch batch = RecordBatch.at(batches, at);
            end = batch.nextOffset();
            at += batch.sizeInBytes();
        }
        return end;
    }

    private static long after(JsonNode records, long offset) {
        return records.findValues("offset").stream()
                .mapToLong(one -> one.asLong() + 1)
                .reduce(offset, Math::max);
    }

    private static RawClient connect(InetSocketAddress broker) throws IOException {
        RawClient client = new RawClient(broker);
        client.socket.setSoTimeout(0);
        return client;
    }

    /** Kafka's Fetch, which also names the idle partition 1. */
    static final class KafkaFetch implements Reader {
        private static final short VERSION = 12;

        private final RawKafka connection;
        private final IsolationLevel isolation;
        private int sessionId;
        private int epoch;

        KafkaFetch(InetSocketAddress broker, IsolationLevel isolation, boolean hasSession) throws IOException {
            this.connection = new RawKafka(broker);
            this.isolation = isolation;
            this.epoch = hasSession ? 0 : -1;
        }

        @Override
        public long read(long offset, int minBytes) throws IOException {
            FetchPartition asked =
                    new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(MAX_PARTITION_BYTES);
            FetchPartition idle = new FetchPartition().setPartition(1).setPartitionMaxBytes(MAX_PARTITION_BYTES);
            FetchRequestData request = new FetchRequestData()
                    .setReplicaId(-1)
                    .setMaxWaitMs(MAX_WAIT_MS)
                    .setMinBytes(minBytes)
                    .setIsolationLevel((byte) (isolation == IsolationLevel.READ_COMMITTED ? 1 : 0))
                    .setSessionId(sessionId)
                    .setSessionEpoch(epoch)
                    .setTopics(List.of(new FetchTopic()
                            .setTopic(TOPIC)
                            .setPartitions(epoch > 0 ? List.of(asked) : List.of(asked, idle))));
            FetchResponseData response = (FetchResponseData)
                    connection.call(new FetchRequest(request, VERSION)).data();
            assertThat(response.errorCode()).isZero();
            sessionId = response.sessionId();
            epoch = epoch < 0 ? epoch : epoch + 1;
            long end = offset;
            for (FetchResponseData.PartitionData data :
                    response.responses().get(0).partitions()) {
                assertThat(data.errorCode()).isZero();
                for (var batch : FetchResponse.recordsOrFail(data).batches()) {
                    end = batch.nextOffset();
                }
            }
            return end;
        }

        @Override
        public boolean readsBatches() {
            return true;
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }

    /** JSON-RPC's {@code fetch}. Its rack lets a follower serve it. */
    static final class RpcFetch implements Reader {
        private final RawClient client;
        private final IsolationLevel isolation;
        private final boolean readsBatches;

        RpcFetch(InetSocketAddress broker, IsolationLevel isolation, boolean readsBatches) throws IOException {
            this.client = connect(broker);
            this.isolation = isolation;
            this.readsBatches = readsBatches;
        }

        @Override
        public long read(long offset, int minBytes) throws IOException {
            RawClient.Answer answer = client.call(
                    "fetch",
                    ("{maxWaitMs:%d,minBytes:%d,isolationLevel:'%s',format:'%s',rack:'none',"
                                    + "partitions:[{topic:'%s',partition:0,offset:%d,maxBytes:%d}]}")
                            .formatted(
                                    MAX_WAIT_MS,
                                    minBytes,
                                    isolation,
                                    readsBatches ? "batches" : "json",
                                    TOPIC,
                                    offset,
                                    MAX_PARTITION_BYTES));
            assertThat(answer.result().findValues("error")).isEmpty();
            return readsBatches
                    ? endOf(ByteBuffer.wrap(answer.attachment()), offset)
                    : after(answer.result().at("/partitions/0/records"), offset);
        }

        @Override
        public boolean readsBatches() {
            return readsBatches;
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    /** JSON-RPC's {@code receive}, as the only worker of its group. */
    static final class Receive implements Reader {
        private final RawClient client;
        private final String group;

        Receive(InetSocketAddress broker, String group) throws IOException {
            this.client = connect(broker);
            this.group = group;
        }

        @Override
        public long read(long offset, int minBytes) throws IOException {
            String params = "{group:'%s',topics:['%s'],maxWaitMs:%d}".formatted(group, TOPIC, MAX_WAIT_MS);
            return after(client.call("receive", params).result().get("records"), offset);
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    /** Kafka's ShareFetch, as the only worker of its group. */
    static final class ShareFetch implements Reader {
        private final RawShareWorker worker;
        private int epoch;

        ShareFetch(InetSocketAddress broker, String group, Uuid topicId) throws IOException {
            this.worker = new RawShareWorker(broker, group, "worker", topicId);
        }

        @Override
        public long read(long offset, int minBytes) throws IOException {
            ShareFetchResponseData response =
                    worker.fetch(worker.fetching(epoch++, 0).setMaxWaitMs(MAX_WAIT_MS));
            assertThat(response.errorCode()).isZero();
            return response.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .flatMap(partition -> partition.acquiredRecords().stream())
                    .mapToLong(range -> range.lastOffset() + 1)
                    .reduce(offset, Math::max);
        }

        @Override
        public void close() throws IOException {
            worker.close();
        }
    }

    /** Server-sent events. */
    static final class HttpStream implements Reader {
        private final RawHttp http;

        HttpStream(InetSocketAddress broker, IsolationLevel isolation) throws IOException {
            http = new RawHttp(broker);
            http.socket.setSoTimeout(0);
            String target = "/topics/" + TOPIC + "/stream?partition=0&from=earliest&isolation=" + isolation;
            http.send(http.head("GET", target) + "\r\n");
            assertThat(http.readHead().status()).isEqualTo(200);
        }

        @Override
        public long read(long offset, int minBytes) throws IOException {
            return http.readRecord().json().get("offset").asLong() + 1;
        }

        @Override
        public void close() throws IOException {
            http.close();
        }
    }
}
