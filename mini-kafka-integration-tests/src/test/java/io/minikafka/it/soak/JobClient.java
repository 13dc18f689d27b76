package io.minikafka.it.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/** A client of the queue of {@link Jobs}, of any kind. Threads: one. */
interface JobClient extends AutoCloseable {
    Duration POLL = Duration.ofMillis(300);
    Duration COMMIT = Duration.ofSeconds(7);
    Duration CLOSE = Duration.ofSeconds(1);

    enum Kind {
        KAFKA,
        NATIVE,
        HTTP;

        JobClient open(String addresses, Random random) {
            return switch (this) {
                case KAFKA -> new Kafka(settings(addresses, random));
                case NATIVE -> new Native(settings(addresses, random));
                case HTTP -> new Http(addresses, random);
            };
        }

        private static Map<String, Object> settings(String addresses, Random random) {
            return Map.of(
                    "bootstrap.servers",
                    addresses,
                    "group.id",
                    Jobs.GROUP,
                    "share.acknowledgement.mode",
                    "explicit",
                    "share.acquire.mode",
                    random.nextBoolean() ? "record_limit" : "batch_optimized",
                    "max.poll.records",
                    Integer.toString(1 + random.nextInt(50)));
        }
    }

    /**
     * A job that the client holds.
     *
     * @param sinceMs the broker has locked it no earlier. A consumer fetches in the background, so this is when it was created
     * @param unit what the broker confirms as a whole: the number of a partition, or a receipt
     */
    record Held(int job, int deliveryCount, long sinceMs, Object unit, Consumer<AcknowledgeType> acknowledge) {}

    List<Held> poll() throws IOException, InterruptedException;

    /** Sends the acknowledgements, and returns the units that the broker has confirmed. */
    Set<Object> commit() throws IOException, InterruptedException;

    @Override
    void close();

    final class Kafka implements JobClient {
        private final long createdMs = System.currentTimeMillis();
        private final KafkaShareConsumer<String, String> consumer;

        Kafka(Map<String, Object> settings) {
            var text = new org.apache.kafka.common.serialization.StringDeserializer();
            Map<String, Object> all = new HashMap<>(settings);
            all.put("metadata.recovery.strategy", "none"); // else it starts over without a pause while no broker runs
            consumer = new KafkaShareConsumer<>(all, text, text);
            consumer.subscribe(List.of(Jobs.TOPIC));
        }

        @Override
        public List<Held> poll() {
            List<Held> jobs = new ArrayList<>();
            consumer.poll(POLL)
                    .forEach(record -> jobs.add(new Held(
                            Integer.parseInt(record.value()),
                            record.deliveryCount().orElseThrow(),
                            createdMs,
                            record.partition(),
                            type -> consumer.acknowledge(
                                    record, org.apache.kafka.clients.consumer.AcknowledgeType.valueOf(type.name())))));
            return jobs;
        }

        @Override
        public Set<Object> commit() {
            Set<Object> confirmed = new HashSet<>();
            consumer.commitSync(COMMIT).forEach((partition, failure) -> {
                if (failure.isEmpty()) {
                    confirmed.add(partition.partition());
                }
            });
            return confirmed;
        }

        @Override
        public void close() {
            consumer.close(CLOSE);
        }
    }

    final class Native implements JobClient {
        private final long createdMs = System.currentTimeMillis();
        private final MiniKafkaShareConsumer<String, String> consumer;

        Native(Map<String, Object> settings) {
            consumer = new MiniKafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(Jobs.TOPIC));
        }

        @Override
        public List<Held> poll() {
            List<Held> jobs = new ArrayList<>();
            consumer.poll(POLL)
                    .forEach(record -> jobs.add(new Held(
                            Integer.parseInt(record.value()),
                            record.deliveryCount().orElseThrow(),
                            createdMs,
                            record.partition(),
                            type -> consumer.acknowledge(record, type))));
            return jobs;
        }

        @Override
        public Set<Object> commit() {
            Set<Object> confirmed = new HashSet<>();
            consumer.commitSync(COMMIT).forEach((partition, failure) -> {
                if (failure.isEmpty()) {
                    confirmed.add(partition.partition());
                }
            });
            return confirmed;
        }

        @Override
        public void close() {
            consumer.close(CLOSE);
        }
    }

    /** Sends each request to any of the brokers. */
    final class Http implements JobClient {
        private static final ObjectMapper JSON = new ObjectMapper();
        private static final HttpClient HTTP =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        private final List<String> addresses;
        private final Random random;
        private final ObjectNode acknowledgements = JSON.createObjectNode();

        Http(String addresses, Random random) {
            this.addresses = List.of(addresses.split(",", -1));
            this.random = random;
        }

        @Override
        public List<Held> poll() throws IOException, InterruptedException {
            long askedMs = System.currentTimeMillis();
            ObjectNode request = JSON.createObjectNode()
                    .put("maxRecords", 1 + random.nextInt(50))
                    .put("maxWaitMs", POLL.toMillis());
            request.putArray("topics").add(Jobs.TOPIC);
            acknowledgements.removeAll();
            List<Held> jobs = new ArrayList<>();
            for (JsonNode record : post("receive", request, "records")) {
                String receipt = record.get("receipt").asText();
                jobs.add(new Held(
                        Integer.parseInt(record.get("value").asText()),
                        record.get("deliveryCount").asInt(),
                        askedMs,
                        receipt,
                        type -> acknowledgements
                                .withArrayProperty(type.name().toLowerCase(Locale.ROOT))
                                .add(receipt)));
            }
            return jobs;
        }

        @Override
        public Set<Object> commit() throws IOException, InterruptedException {
            return post("acknowledge", acknowledgements, "receipts")
                    .valueStream()
                    .filter(outcome -> !outcome.has("error"))
                    .map(outcome -> outcome.get("receipt").asText())
                    .collect(Collectors.toSet());
        }

        private JsonNode post(String method, JsonNode body, String field) throws IOException, InterruptedException {
            String address = addresses.get(random.nextInt(addresses.size()));
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + address + "/queues/" + Jobs.GROUP + "/" + method))
                    .timeout(COMMIT)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                    .build();
            JsonNode result = JSON.readTree(
                    HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
            if (!result.has(field)) {
                throw new IOException(method + " has failed: " + result);
            }
            return result.get(field);
        }

        @Override
        public void close() {}
    }
}
