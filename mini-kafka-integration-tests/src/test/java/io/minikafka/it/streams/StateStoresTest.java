package io.minikafka.it.streams;

import static io.minikafka.it.streams.SummingApplication.KEYS;
import static io.minikafka.it.streams.SummingApplication.STORE;
import static io.minikafka.it.streams.SummingApplication.sumUpTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two instances have each other's standby tasks, and answer interactive queries. */
@Tag("long")
final class StateStoresTest extends StreamsTestBase {
    @Test
    void aPromotedStandbyKeepsItsStoreInMemory() throws Exception {
        RestoredRecords restored = new RestoredRecords();
        KafkaStreams leaving = application.start();
        application.awaitStable(1);
        KafkaStreams staying = application.instance(SummingApplication::addTo);
        staying.setGlobalStateRestoreListener(restored);
        staying.start();
        application.awaitStable(2);
        application.process(1, 3);
        application.configure("streams.num.standby.replicas", "1");
        await().ignoreException(InvalidStateStoreException.class).untilAsserted(() -> {
            assertThat(KEYS)
                    .extracting(
                            key -> staying.store(query().enableStaleStores()).get(key))
                    .containsOnly(sumUpTo(3));
            assertThat(application.describe().members())
                    .allSatisfy(member ->
                            assertThat(member.assignment().standbyTasks()).isNotEmpty());
        });
        restored.count.set(0);

        leaving.close();

        application.process(4, 5);
        assertThat(restored.count).hasValue(0);
    }

    @Test
    void instancesWithSeveralThreadsKnowTheHostsOfEachKey() throws Exception {
        application.configure("streams.num.standby.replicas", "1");
        Map<HostInfo, KafkaStreams> instances = new HashMap<>();
        for (String endpoint : List.of("127.0.0.1:7001", "127.0.0.1:7002")) { // nothing connects to them
            instances.put(
                    HostInfo.buildFromEndpoint(endpoint),
                    application.start("num.stream.threads=2", "application.server=" + endpoint));
        }
        application.awaitStable(4);

        application.process(1, 3);

        await().ignoreException(InvalidStateStoreException.class).untilAsserted(() -> {
            for (KafkaStreams asked : instances.values()) {
                KEYS.forEach(key -> assertFound(key, asked, instances));
            }
        });
    }

    private static void assertFound(String key, KafkaStreams asked, Map<HostInfo, KafkaStreams> instances) {
        KeyQueryMetadata hosts = asked.queryMetadataForKey(STORE, key, new StringSerializer());
        assertThat(hosts).isNotNull();
        assertThat(instances).containsKey(hosts.activeHost());
        assertThat(hosts.standbyHosts()).hasSize(1).doesNotContain(hosts.activeHost());
        var query = query().withPartition(hosts.partition());
        KafkaStreams active = instances.get(hosts.activeHost());
        KafkaStreams standby = instances.get(hosts.standbyHosts().iterator().next());
        assertThat(active.store(query).get(key)).isEqualTo(sumUpTo(3));
        assertThat(standby.store(query.enableStaleStores()).get(key)).isEqualTo(sumUpTo(3));
    }

    private static StoreQueryParameters<ReadOnlyKeyValueStore<String, String>> query() {
        return StoreQueryParameters.fromNameAndType(STORE, QueryableStoreTypes.keyValueStore());
    }

    /** Counts the changelog records that active tasks read. */
    private static final class RestoredRecords implements StateRestoreListener {
        private final AtomicLong count = new AtomicLong();

        @Override
        public void onRestoreStart(TopicPartition partition, String store, long startOffset, long endOffset) {}

        @Override
        public void onBatchRestored(TopicPartition partition, String store, long endOffset, long records) {
            count.addAndGet(records);
        }

        @Override
        public void onRestoreEnd(TopicPartition partition, String store, long records) {}
    }
}
