package io.minikafka.it.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/**
 * A Kafka Streams application with a repartition topic and a store in memory. Each key gets the numbers 1, 2, 3 and so on, and the
 * application writes each running sum. So the output shows every record that is lost or processed twice.
 *
 * <p>Settings are of the form {@code key=value}.
 */
public final class SummingApplication implements AutoCloseable {
    public static final String ID = "sums";
    static final String INPUT = ID + "-input";
    static final String OUTPUT = ID + "-output";
    static final String STORE = "totals";
    static final String CHANGELOG = ID + "-" + STORE + "-changelog";
    static final String REPARTITION = ID + "-" + STORE + "-repartition";
    static final int PARTITIONS = 4;
    static final List<String> KEYS = List.of("A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L");
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, ID);

    private final KafkaClients clients;
    private final Path folder;
    private final String[] login;
    private final Admin admin;
    private final List<KafkaStreams> instances = new ArrayList<>();

    /** @param login the settings of the clients that feed and check the application */
    public SummingApplication(String address, Path folder, String... login) {
        this.clients = new KafkaClients(address);
        this.folder = folder;
        this.login = login;
        this.admin = clients.admin(login);
    }

    /** Adds the application's steps, and returns its results. */
    static KStream<String, String> addTo(StreamsBuilder builder) {
        KStream<String, String> sums = builder.<String, String>stream(INPUT)
                .groupBy((key, number) -> key.toUpperCase(Locale.ROOT), Grouped.as(STORE))
                .reduce(
                        (sum, number) -> Integer.toString(Integer.parseInt(sum) + Integer.parseInt(number)),
                        Materialized.as(STORE))
                .toStream();
        sums.to(OUTPUT);
        return sums;
    }

    static String sumUpTo(int number) {
        return Integer.toString(number * (number + 1) / 2);
    }

    public void createTopics() throws Exception {
        createTopic(INPUT, PARTITIONS);
        createTopic(OUTPUT, 1);
    }

    public void growInput(int partitions) throws Exception {
        admin.createPartitions(Map.of(INPUT, NewPartitions.increaseTo(partitions)))
                .all()
                .get();
    }

    /** Starts an instance that is expected to fail, and returns why it has. */
    public Throwable startAndFail() throws Exception {
        return startAndFail(instance(SummingApplication::addTo));
    }

    Throwable startAndFail(KafkaStreams instance) throws Exception {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        instance.setUncaughtExceptionHandler(thrown -> {
            failure.complete(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        instance.start();
        Throwable thrown = failure.get();
        stop();
        return thrown;
    }

    /** Returns when all partitions have leaders. */
    void createTopic(String name, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Optional.of(partitions), Optional.empty())))
                .all()
                .get();
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(name, partition), partition -> OffsetSpec.latest()));
        await().ignoreExceptions()
                .untilAsserted(() -> admin.listOffsets(ends).all().get());
    }

    public KafkaStreams start(String... settings) {
        KafkaStreams instance = instance(SummingApplication::addTo, settings);
        instance.start();
        return instance;
    }

    /** Returns an instance that is not started yet. Its state directory is new, so it counts as a process of its own. */
    KafkaStreams instance(Consumer<StreamsBuilder> steps, String... settings) {
        Properties config = new Properties();
        config.put("application.id", ID);
        config.put("bootstrap.servers", clients.address());
        config.put("group.protocol", "streams");
        config.put("state.dir", folder.resolve(KafkaClients.unique("state")).toString());
        config.put("commit.interval.ms", 100);
        config.put("statestore.cache.max.bytes", 0);
        config.put("fetch.max.wait.ms", 100);
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        config.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(config)));
        steps.accept(builder);
        KafkaStreams instance = new KafkaStreams(builder.build(), config);
        instances.add(instance);
        return instance;
    }

    /** Stops all instances, and waits until the group is empty. */
    public void stop() {
        closeInstances();
        await().untilAsserted(() -> assertThat(listing().groupState()).contains(GroupState.EMPTY));
    }

    /** Sends these numbers to each key, and checks all sums from the first to the last. */
    public void process(int first, int last) {
        send(first, last);
        List<String> sums = IntStream.rangeClosed(1, last)
                .mapToObj(SummingApplication::sumUpTo)
                .toList();
        assertThat(awaitOutput(
                        "read_committed",
                        output -> KEYS.stream()
                                .allMatch(key ->
                                        output.getOrDefault(key, List.of()).size() >= last)))
                .allSatisfy((key, values) -> assertThat(values).as(key).isEqualTo(sums));
    }

    public void send(int first, int last) {
        try (KafkaProducer<String, String> producer = clients.producer(login)) {
            for (int number = first; number <= last; number++) {
                for (String key : KEYS) {
                    producer.send(new ProducerRecord<>(INPUT, key.toLowerCase(Locale.ROOT), Integer.toString(number)));
                }
            }
        }
    }

    void write(String topic, Map<String, String> records) {
        try (KafkaProducer<String, String> producer = clients.producer(login)) {
            records.forEach((key, value) -> producer.send(new ProducerRecord<>(topic, key, value)));
        }
    }

    /** Reads the values of each key from the beginning, until they are complete. */
    Map<String, List<String>> awaitOutput(String isolation, Predicate<Map<String, List<String>>> isComplete) {
        Map<String, List<String>> output = new TreeMap<>();
        String[] settings = Stream.concat(
                        Stream.of(login), Stream.of("isolation.level=" + isolation, "fetch.max.wait.ms=50"))
                .toArray(String[]::new);
        try (KafkaConsumer<String, String> consumer = clients.consumer(settings)) {
            consumer.assign(List.of(new TopicPartition(OUTPUT, 0)));
            await().atMost(Duration.ofSeconds(90)).pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> output.computeIfAbsent(record.key(), key -> new ArrayList<>())
                                .add(record.value()));
                assertThat(output)
                        .as(
                                "instances: %s",
                                instances.stream().map(KafkaStreams::state).toList())
                        .matches(isComplete);
            });
        }
        return output;
    }

    /** Waits until the numbers up to {@code last} are committed in the input and in the repartition topic. Not for transactions. */
    public void awaitCommitted(int last) {
        await().untilAsserted(() -> assertThat(
                        offsets().values().stream().mapToLong(Long::longValue).sum())
                .isEqualTo(2L * last * KEYS.size()));
    }

    /** Waits until the group is stable with so many members, and all instances run. */
    void awaitStable(int threads) {
        await().ignoreExceptions().untilAsserted(() -> {
            StreamsGroupDescription group = describe();
            assertThat(group.members()).hasSize(threads);
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(instances).extracting(KafkaStreams::state).containsOnly(KafkaStreams.State.RUNNING);
        });
    }

    public Map<TopicPartition, Long> offsets() throws Exception {
        return admin.listConsumerGroupOffsets(ID).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().offset()));
    }

    public void configure(String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        GROUP, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    public String config(String name) throws Exception {
        return admin.describeConfigs(List.of(GROUP))
                .all()
                .get()
                .get(GROUP)
                .get(name)
                .value();
    }

    public StreamsGroupDescription describe() throws Exception {
        return admin.describeStreamsGroups(List.of(ID)).all().get().get(ID);
    }

    GroupListing listing() throws Exception {
        return admin.listGroups().all().get().stream()
                .filter(group -> group.groupId().equals(ID))
                .findFirst()
                .orElseThrow();
    }

    Admin admin() {
        return admin;
    }

    private void closeInstances() {
        instances.forEach(instance ->
                instance.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP)));
        instances.clear();
    }

    @Override
    public void close() {
        try (admin) {
            closeInstances();
        }
    }
}
