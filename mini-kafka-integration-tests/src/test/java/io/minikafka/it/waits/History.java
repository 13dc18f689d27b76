package io.minikafka.it.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Random changes of the partition for which the readers wait: appends, ends of transactions, syncs and configs. */
final class History implements AutoCloseable {
    private static final List<String> CONFIGS = List.of(
            "'flush.policy':'os'",
            "'flush.policy':'commit'",
            "'flush.policy':'interval'",
            "'flush.messages':'3'",
            "'flush.messages':'1000000'",
            "'segment.bytes':'50000'",
            "'segment.bytes':'1000000'",
            "'retention.ms':'86400000'");

    private final Random random;
    private final RawClient client;
    private final KafkaProducer<String, String> plain;
    private final KafkaProducer<String, String> transactional;
    private boolean isInTransaction;
    private long flushMs = 1_000_000;

    History(InetSocketAddress leader, Random random) throws IOException {
        this.random = random;
        this.client = new RawClient(leader);
        this.plain = producer(leader, Map.of());
        this.transactional = producer(leader, Map.of("transactional.id", "history"));
        transactional.initTransactions();
    }

    private static KafkaProducer<String, String> producer(InetSocketAddress broker, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(
                Map.of("bootstrap.servers", "127.0.0.1:" + broker.getPort(), "linger.ms", 0, "retry.backoff.ms", 5));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Makes one change, and says which. */
    String step() throws IOException, InterruptedException, ExecutionException {
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> "append of " + append(plain) + " bytes";
            case 3 -> appendInTransaction();
            case 4 -> isInTransaction ? endTransaction(random.nextBoolean()) : appendInTransaction();
            case 5 -> set("'flush.ms':'" + ++flushMs + "'"); // a change of it syncs the log
            default -> set(CONFIGS.get(random.nextInt(CONFIGS.size())));
        };
    }

    private int append(KafkaProducer<String, String> producer) throws InterruptedException, ExecutionException {
        int bytes = random.nextInt(1 << random.nextInt(17));
        producer.send(new ProducerRecord<>(Reader.TOPIC, 0, null, "v".repeat(bytes)))
                .get();
        return bytes;
    }

    private String appendInTransaction() throws InterruptedException, ExecutionException {
        if (!isInTransaction) {
            transactional.beginTransaction();
            isInTransaction = true;
        }
        return "append of " + append(transactional) + " bytes in a transaction";
    }

    private String endTransaction(boolean commits) {
        if (commits) {
            transactional.commitTransaction();
        } else {
            transactional.abortTransaction();
        }
        isInTransaction = false;
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            JsonNode offsets = client.call(
                            "fetch", "{maxWaitMs:0,partitions:[{topic:'" + Reader.TOPIC + "',partition:0,offset:0}]}")
                    .result()
                    .at("/partitions/0");
            return offsets.get("lastStableOffset").equals(offsets.get("highWatermark"));
        });
        return commits ? "commit" : "abort";
    }

    private String set(String config) throws IOException {
        String params = "{topics:[{name:'" + Reader.TOPIC + "',set:{" + config + "}}]}";
        assertThat(client.call("alterConfigs", params).result().findValues("error"))
                .isEmpty();
        return config;
    }

    @Override
    public void close() throws IOException {
        plain.close(Duration.ZERO);
        transactional.close(Duration.ZERO);
        client.close();
    }
}
