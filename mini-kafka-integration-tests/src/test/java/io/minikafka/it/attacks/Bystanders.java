package io.minikafka.it.attacks;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Clients that behave while others do not. Each notes how long it takes until the broker has done what it asks for; one whose
 * connection is closed tries again, as all clients do.
 *
 * <p>Threads: one for each client.
 */
final class Bystanders implements AutoCloseable {
    private static final int PAUSE_MS = 20;

    /** Addresses divide the places for streams among them. */
    private static final InetSocketAddress OTHER_HOST = new InetSocketAddress("127.0.0.2", 0);

    private final InetSocketAddress broker;
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private final List<Measured> all = new ArrayList<>();

    /** One request on a connection that may be kept. */
    private interface Exchange<C> {
        void run(C connection) throws IOException;
    }

    private interface Opening<C extends AutoCloseable> {
        C open(InetSocketAddress broker) throws IOException;
    }

    /** What one client has noted. */
    static final class Measured {
        final String client;
        private final List<Long> micros = Collections.synchronizedList(new ArrayList<>());

        Measured(String client) {
            this.client = client;
        }

        private List<Long> sorted() {
            synchronized (micros) {
                if (micros.isEmpty()) {
                    return List.of(TimeUnit.HOURS.toMicros(1)); // it got no answer at all
                }
                return micros.stream().sorted().toList();
            }
        }

        int count() {
            return micros.size();
        }

        Duration median() {
            return Duration.of(sorted().get(count() / 2), ChronoUnit.MICROS);
        }

        Duration longest() {
            List<Long> sorted = sorted();
            return Duration.of(sorted.get(sorted.size() - 1), ChronoUnit.MICROS);
        }

        @Override
        public String toString() {
            return client + ": " + count() + " answers, median " + median().toMillis() + " ms, longest "
                    + longest().toMillis() + " ms";
        }
    }

    Bystanders(InetSocketAddress broker) {
        this.broker = broker;
        byte[] small = batch(Compression.NONE, new byte[100], List.of());
        byte[] large = batch(Compression.NONE, new byte[300_000], List.of());
        start("writes a record", RawClient::new, client -> produce(client, small));
        start("writes 300 KB", Bystanders::greeted, client -> produce(client, large));
        start(
                "commits an offset",
                RawClient::new,
                client -> client.call("offsetCommit", COMMIT).result());
        start(
                "asks for its offsets",
                RawClient::new,
                client -> client.call("offsetFetch", "{groupId:'bystanders'}").result());
        start("reads in Kafka's protocol", RawClient::new, client -> {
            client.write(KAFKA_FETCH);
            client.readFrame();
        });
        start("reads over HTTP", RawHttp::new, http -> http.rpc("listOffsets", LIST_OFFSETS));
        start(
                "reads a record in JSON",
                RawClient::new,
                client -> client.call("fetch", FETCH).result());
        start("reads compressed records in JSON, newly connected", address -> () -> {}, none -> {
            try (RawClient client = new RawClient(broker)) {
                client.call("fetch", FETCH.replace("bystanders", "compressed")).result();
            }
        });
        start("reads a stream, newly connected", address -> () -> {}, none -> {
            try (RawHttp http = new RawHttp(broker, OTHER_HOST)) {
                http.send(http.head("GET", "/topics/compressed/stream?from=earliest&follow=false") + "\r\n");
                http.readHead();
                http.readRecord();
            }
        });
        start(
                "looks for a time",
                RawClient::new,
                client -> client.call("listOffsets", LIST_OFFSETS.replace("'latest'", "1"))
                        .result());
        start("connects", address -> () -> {}, none -> {
            try (RawClient client = new RawClient(broker)) {
                client.call("apiVersions", "{}").result();
            }
        });
    }

    private static final String COMMIT =
            "{groupId:'bystanders',partitions:[{topic:'bystanders',partition:0,offset:0}]}";

    private static final String LIST_OFFSETS = "{partitions:[{topic:'bystanders',partition:0,timestamp:'latest'}]}";

    private static final String FETCH =
            "{format:'json',maxWaitMs:0,partitions:[{topic:'bystanders',partition:0,offset:0,maxBytes:1}]}";

    private static final byte[] KAFKA_FETCH = KafkaRequests.kafka(
            ApiKeys.FETCH,
            11,
            "bystander",
            new FetchRequestData()
                    .setReplicaId(-1)
                    .setTopics(List.of(new FetchTopic()
                            .setTopic("bystanders")
                            .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(500_000))))));

    /** Clients ask for the broker's versions first. */
    private static RawClient greeted(InetSocketAddress broker) throws IOException {
        RawClient client = new RawClient(broker);
        client.call("apiVersions", "{}").result();
        return client;
    }

    /** A batch with one record. */
    static byte[] batch(Compression compression, byte[] value, List<Header> headers) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], compression);
        builder.append(System.currentTimeMillis(), null, value, headers);
        ByteBuffer batch =
                builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        byte[] copy = new byte[batch.remaining()];
        batch.get(copy);
        return copy;
    }

    private static void produce(RawClient client, byte[] batch) throws IOException {
        String params = "{acks:1,partitions:[{topic:'bystanders',partition:0,size:" + batch.length + "}]}";
        if (client.call("produce", params, batch).result().at("/partitions/0").has("error")) {
            throw new IOException("not written");
        }
    }

    private <C extends AutoCloseable> void start(String name, Opening<C> opening, Exchange<C> exchange) {
        Measured measured = new Measured(name);
        all.add(measured);
        Thread thread = new Thread(() -> run(measured, opening, exchange), name);
        threads.add(thread);
        thread.start();
    }

    private <C extends AutoCloseable> void run(Measured measured, Opening<C> opening, Exchange<C> exchange) {
        C connection = null;
        long startNanos = System.nanoTime();
        try {
            while (!end.await(connection == null ? 1 : PAUSE_MS, TimeUnit.MILLISECONDS)) {
                try {
                    if (connection == null) {
                        connection = opening.open(broker);
                    } else {
                        startNanos = System.nanoTime();
                    }
                    exchange.run(connection);
                    measured.micros.add((System.nanoTime() - startNanos) / 1000);
                } catch (IOException | AssertionError e) {
                    close(connection);
                    connection = null;
                }
            }
            close(connection);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void close(AutoCloseable connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** What each client has noted until now. */
    List<Measured> all() {
        return all;
    }

    @Override
    public void close() {
        end.countDown();
        try {
            for (Thread thread : threads) {
                thread.join(Duration.ofSeconds(60).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
