package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.broker.records.PartitionReader;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.OpenFiles;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FetchSessionTest {
    private static final int MUCH = 1 << 20;

    @TempDir
    private Path data;

    private ServedTopics topics;
    private SessionClient client;

    @BeforeEach
    void open() {
        topics = new ServedTopics(data);
        client = new SessionClient(topics);
    }

    @AfterEach
    void close() {
        client.session.close();
        topics.close();
    }

    private List<PartitionKey> follow(UUID topicId, int partitions) {
        List<PartitionKey> keys = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            keys.add(new PartitionKey(topicId, "", i));
            client.offsets.put(keys.get(i), 0L);
        }
        return keys;
    }

    private Map<PartitionKey, Integer> fetch() {
        return client.fetch(MUCH, MUCH);
    }

    private void append(PartitionKey key) {
        ServedTopics.append(
                topics.registry.partition(Access.BROKER, AclOperation.READ, key.topicId(), key.partition()), 1);
    }

    @Test
    void onlyTheFirstAnswerNamesPartitionsWithoutChanges() {
        List<PartitionKey> keys = follow(topics.create("orders", 3), 3);

        assertThat(fetch()).containsOnlyKeys(keys);
        assertThat(fetch()).isEmpty();

        append(keys.get(1));
        assertThat(fetch()).containsOnlyKeys(keys.get(1));
        assertThat(fetch()).isEmpty();
    }

    @Test
    void anAnswerHasRecordsOfSoManyPartitionsAndTheNextOneThoseOfTheOthers() {
        int partitions = PartitionReader.MAX_PARTITIONS + 2;
        List<PartitionKey> keys = follow(topics.create("orders", partitions), partitions);
        keys.forEach(this::append);

        assertThat(fetch().values().stream().filter(bytes -> bytes > 0)).hasSize(PartitionReader.MAX_PARTITIONS);
        assertThat(fetch()).containsOnlyKeys(keys.subList(partitions - 2, partitions));
        assertThat(fetch()).isEmpty();
    }

    @Test
    void whileFilesAreScarceEachAnswerHasRecordsOfOnePartition() {
        List<PartitionKey> keys = follow(topics.create("orders", 2), 2);
        keys.forEach(this::append);
        OpenFiles files = topics.files.openFiles();
        assumeTrue(files.limit() < 1 << 21, "the process has a limit of open files");
        while (!files.areTooMany()) {
            files.opened(new FileInUse());
        }

        assertThat(fetch().values().stream().filter(bytes -> bytes > 0)).hasSize(1);
        assertThat(fetch().values().stream().filter(bytes -> bytes > 0)).hasSize(1);
    }

    private static final class FileInUse implements OpenFiles.Reopenable {
        @Override
        public void tryClose() {}

        @Override
        public boolean takeUsed() {
            return true;
        }
    }

    @Test
    void thePartitionOfATopicThatWasCreatedAgainIsNotWatchedYet() {
        topics.create("orders", 1);
        SessionPartition partition =
                new SessionPartition(client.session, new PartitionKey(WireReader.ZERO_UUID, "orders", 0));
        partition.find(topics.registry, Access.BROKER);
        topics.delete("orders");
        topics.create("orders", 1);
        partition.watch();
        assertThat(partition.isWatched()).isTrue();

        partition.find(topics.registry, Access.BROKER);

        assertThat(partition.isWatched()).isFalse();
    }

    @Test
    void aFetchDoesNotCheckIdlePartitions() {
        List<PartitionKey> keys = follow(topics.create("orders", 200), 200);
        fetch();
        fetch();
        fetch();
        assertThat(client.session.due(0)).isEmpty();

        append(keys.get(7));

        assertThat(client.session.due(0))
                .singleElement()
                .satisfies(due -> assertThat(due.key()).isEqualTo(keys.get(7)));
    }

    @Test
    void anAppendWakesAWaitingFetch() {
        List<PartitionKey> keys = follow(topics.create("orders", 2), 2);
        fetch();
        AtomicInteger woken = new AtomicInteger();
        client.session.listen(woken::incrementAndGet);
        fetch();
        assertThat(woken).hasValue(0);

        append(keys.get(0));
        assertThat(woken).hasValue(1);

        client.session.stopListening();
        append(keys.get(1));
        assertThat(woken).hasValue(1);
        assertThat(fetch()).containsOnlyKeys(keys);
    }

    @Test
    void partitionsGetTheirTurnOneAfterTheOther() {
        List<PartitionKey> keys = follow(topics.create("orders", 3), 3);
        keys.forEach(key -> {
            for (int i = 0; i < 5; i++) {
                append(key);
            }
        });

        List<PartitionKey> served = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            client.fetch(1, 1).forEach((key, size) -> {
                if (size > 0) {
                    served.add(key);
                }
            });
        }

        assertThat(served)
                .containsExactly(keys.get(0), keys.get(1), keys.get(2), keys.get(0), keys.get(1), keys.get(2));
    }

    @Test
    void aDeletedTopicStaysAnErrorUntilItsPartitionIsForgotten() {
        PartitionKey old = follow(topics.create("orders", 1), 1).get(0);
        fetch();
        fetch();
        topics.delete("orders");
        UUID newId = topics.create("orders", 1);

        for (int i = 0; i < 2; i++) {
            assertThat(fetch()).containsOnlyKeys(old);
            assertThat(client.told.get(old).error()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.number());
        }

        client.offsets.remove(old);
        assertThat(fetch()).isEmpty();
        PartitionKey recreated = follow(newId, 1).get(0);
        append(recreated);
        assertThat(fetch()).containsOnlyKeys(recreated);
        assertThat(client.told.get(recreated).error()).isZero();
    }

    @Test
    void aPartitionIsServedOnceItExists() {
        UUID id = topics.create("orders", 1);
        PartitionKey second = follow(id, 2).get(1);
        fetch();
        assertThat(client.told.get(second).error()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.number());

        topics.create("orders", 2);
        append(second);

        assertThat(fetch()).containsOnlyKeys(second);
        assertThat(client.offsets).containsEntry(second, 1L);
    }

    @Test
    void aFetchNeedsTheSessionOfItsConnectionAndItsNextEpoch() {
        follow(topics.create("orders", 1), 1);
        FetchSession session = client.session;
        assertError(ErrorCode.FETCH_SESSION_ID_NOT_FOUND, session, 1, 1);

        fetch(); // opens session 1

        assertError(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session, 1, 2);
        assertError(ErrorCode.FETCH_SESSION_ID_NOT_FOUND, session, 2, 1);
        fetch();
        assertError(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session, 1, 1);

        session.update(FetchRequests.of(1, -1, Map.of(), List.of(), MUCH), 13, () -> 2); // the client has ended it
        assertError(ErrorCode.FETCH_SESSION_ID_NOT_FOUND, session, 1, 2);
    }

    @ParameterizedTest
    @CsvSource({"12, 13", "13, 12", "4, 18"})
    void aSessionCannotChangeBetweenTopicNamesAndIds(int opening, int next) {
        FetchSession session = client.session;
        session.update(FetchRequests.of(0, 0, Map.of(), List.of(), MUCH), opening, () -> 1);

        assertThatThrownBy(() -> session.update(FetchRequests.of(1, 1, Map.of(), List.of(), MUCH), next, () -> 2))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR));
    }

    @Test
    void aSessionForWhichTheBrokerHasNoRoomEndsWithItsFetch() {
        SessionBudget budget = new SessionBudget(10);
        FetchSession session = new FetchSession(budget);
        budget.resized(0, 9); // of others
        Map<PartitionKey, Long> asked = new HashMap<>();
        for (int i = 0; i < 2; i++) {
            asked.put(new PartitionKey(new UUID(1, 1), "", i), 0L);
        }

        session.update(FetchRequests.of(0, 0, asked, List.of(), MUCH), 13, () -> 1);

        assertThat(session.id()).isEqualTo(FetchSession.NO_ID);
        assertThat(session.due(0)).hasSize(asked.size());
        budget.resized(1, 0);
        session.update(FetchRequests.of(0, 0, asked, List.of(), MUCH), 13, () -> 2);
        assertThat(session.id()).isEqualTo(2);
    }

    private static void assertError(ErrorCode expected, FetchSession session, int id, int epoch) {
        assertThatThrownBy(() -> session.update(FetchRequests.of(id, epoch, Map.of(), List.of(), MUCH), 13, () -> 2))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(expected));
    }
}
