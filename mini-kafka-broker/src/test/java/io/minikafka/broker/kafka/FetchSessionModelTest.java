package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.kafka.SessionClient.Told;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A client of a session always knows the same as one that asks for every partition each time, while topics are written,
 * deleted, created and extended.
 */
final class FetchSessionModelTest {
    private static final String[] NAMES = {"orders", "payments"};
    private static final int MOST_PARTITIONS = 5;

    private final Map<String, UUID> ids = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<PartitionKey, Integer> waiting =
            new HashMap<>(); // fetches since a partition with records was served

    @TempDir
    private Path data;

    static LongStream seeds() {
        return Seeds.rangeFrom(1, 6).stream();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theClientKnowsWhatIsThere(long seed) {
        Random random = new Random(seed);
        try (ServedTopics topics = new ServedTopics(data)) {
            SessionClient client = new SessionClient(topics);
            for (int step = 0; step < 400; step++) {
                change(random, topics, client);
                if (random.nextInt(3) == 0) {
                    int maxBytes = random.nextBoolean() ? 1 << 20 : random.nextInt(300);
                    Map<PartitionKey, Integer> named = client.fetch(maxBytes, 1 + random.nextInt(1000));
                    check(topics, client, named);
                }
            }
            client.session.close();
        }
    }

    private void change(Random random, ServedTopics topics, SessionClient client) {
        String name = NAMES[random.nextInt(NAMES.length)];
        int count = partitionCounts.getOrDefault(name, 0);
        switch (random.nextInt(20)) {
            case 0 -> {
                topics.delete(name);
                partitionCounts.remove(name);
            }
            case 1, 2 -> {
                int more = Math.min(MOST_PARTITIONS, count + 1 + random.nextInt(2));
                ids.put(name, topics.create(name, more));
                partitionCounts.put(name, more);
            }
            case 3 -> client.startAnew();
            case 4, 5 -> {
                List<PartitionKey> keys = new ArrayList<>(client.offsets.keySet());
                if (!keys.isEmpty()) {
                    PartitionKey key = keys.get(random.nextInt(keys.size()));
                    client.offsets.remove(key);
                    waiting.remove(key);
                }
            }
            case 6, 7, 8, 9 -> {
                if (ids.containsKey(name)) {
                    client.offsets.putIfAbsent(
                            new PartitionKey(ids.get(name), "", random.nextInt(MOST_PARTITIONS)), 0L);
                }
            }
            default -> {
                if (count > 0) {
                    Partition partition =
                            topics.registry.partition(Access.BROKER, AclOperation.READ, name, random.nextInt(count));
                    ServedTopics.append(partition, 1 + random.nextInt(3));
                }
            }
        }
    }

    private void check(ServedTopics topics, SessionClient client, Map<PartitionKey, Integer> named) {
        boolean anyRecords = named.values().stream().anyMatch(size -> size > 0);
        client.offsets.forEach((key, offset) -> {
            Partition partition;
            try {
                partition = topics.registry.partition(Access.BROKER, AclOperation.READ, key.topicId(), key.partition());
            } catch (BrokerException e) {
                assertThat(named).as("%s, which is an error", key).containsKey(key);
                assertThat(client.told.get(key)).isEqualTo(new Told(e.code().number(), -1, -1));
                assertThat(e.code()).isIn(ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                return;
            }
            assertThat(client.told.get(key)).isEqualTo(new Told(0, partition.highWatermark(), 0));
            if (named.getOrDefault(key, 0) > 0 || offset == partition.highWatermark()) {
                waiting.remove(key);
                return;
            }
            assertThat(anyRecords).as("others took the room of %s", key).isTrue();
            assertThat(waiting.merge(key, 1, Integer::sum))
                    .as("fetches that %s waits for its turn", key)
                    .isLessThanOrEqualTo(NAMES.length * MOST_PARTITIONS * 2);
        });
    }
}
