package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A share group that reads one topic from its beginning, through Kafka's clients. Its name is that of the topic. */
public final class ShareGroup {
    public static final String EXPLICIT = "share.acknowledgement.mode=explicit";
    public static final String RECORD_LIMIT = "share.acquire.mode=record_limit";

    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final KafkaClients clients;
    private final String name;

    private ShareGroup(KafkaClients clients, String name) {
        this.clients = clients;
        this.name = name;
    }

    /** Sets the configs of the group, which are of the form {@code key=value}. */
    public static ShareGroup of(KafkaClients clients, String topic, String... configs) throws Exception {
        Map<String, String> all = new HashMap<>(Map.of("share.auto.offset.reset", "earliest"));
        all.putAll(KafkaClients.settings(configs));
        List<AlterConfigOp> changes = all.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = clients.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), changes))
                    .all()
                    .get();
        }
        clients.awaitChangesInApacheKafka();
        return new ShareGroup(clients, topic);
    }

    /** Leaves the configs of the group as they are. */
    static ShareGroup asItIs(KafkaClients clients, String topic) {
        return new ShareGroup(clients, topic);
    }

    /** A consumer that has subscribed to the topic. */
    public KafkaShareConsumer<String, String> worker(String... settings) {
        Map<String, Object> config = clients.config(settings);
        config.put("group.id", name);
        config.putIfAbsent("fetch.max.wait.ms", "100"); // closing waits for the fetch
        KafkaShareConsumer<String, String> worker =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(name));
        return worker;
    }

    /** One poll with records. With several short ones, the consumer could fetch twice. */
    public static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> worker) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        worker.poll(LIMIT).forEach(records::add);
        assertThat(records).as("records within %s", LIMIT).isNotEmpty();
        return records;
    }

    /** Acknowledges and commits at least so many records. Returns them as {@link #shown} does. */
    public static List<String> work(
            KafkaShareConsumer<String, String> worker,
            int count,
            Function<ConsumerRecord<String, String>, AcknowledgeType> outcome) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        while (all.size() < count) {
            List<ConsumerRecord<String, String>> records = poll(worker);
            records.forEach(record -> worker.acknowledge(record, outcome.apply(record)));
            commit(worker);
            all.addAll(records);
        }
        return shown(all);
    }

    public static List<String> accept(KafkaShareConsumer<String, String> worker, int count) {
        return work(worker, count, record -> AcknowledgeType.ACCEPT);
    }

    /** Fails unless the broker confirms all acknowledgements. */
    public static void commit(KafkaShareConsumer<String, String> worker) {
        assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
    }

    /** {@code VALUE#DELIVERY_COUNT} for each. */
    public static List<String> shown(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .map(record -> record.value() + "#" + record.deliveryCount().orElseThrow())
                .toList();
    }

    /** Waits until all records before these offsets, one for each partition, are finished, and there are no others. */
    public void awaitFinished(long... endOffsets) {
        List<String> expected =
                Arrays.stream(endOffsets).mapToObj(end -> end + ", lag 0").toList();
        try (Admin admin = clients.admin()) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(offsets(admin)).isEqualTo(expected));
        }
    }

    /** Start offset and lag of each partition. */
    public List<String> offsets(Admin admin) throws Exception {
        Map<TopicPartition, SharePartitionOffsetInfo> offsets = admin.listShareGroupOffsets(
                        Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name)
                .get();
        return offsets.keySet().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .map(offsets::get)
                .map(info -> info == null
                        ? "none"
                        : info.startOffset() + ", lag " + info.lag().orElse(-1L))
                .toList();
    }
}
