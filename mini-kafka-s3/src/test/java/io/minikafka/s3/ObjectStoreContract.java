package io.minikafka.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each {@link ObjectStore} promises. */
@Timeout(120)
abstract class ObjectStoreContract {
    private static final int WRITERS = 8;
    private static final int KEYS_PER_PAGE = 1000;

    private final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
    private final ExecutorService racers = Executors.newCachedThreadPool();
    private ObjectStore store;

    /** Opens a store below a prefix that only the current test uses. */
    abstract ObjectStore open(String prefix);

    abstract ObjectStore openMissingBucket();

    @BeforeEach
    void openStore() {
        store = open("a+b=c!");
    }

    @AfterEach
    void closeStore() {
        threads.shutdownNow();
        racers.shutdownNow();
        store.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 300_000, 16 << 20})
    void anObjectKeepsItsFirstContent(int bytes) throws IOException {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);

        assertThat(store.putIfAbsent("a/b_c/0-1.log", content)).isTrue();
        assertThat(store.putIfAbsent("a/b_c/0-1.log", new byte[bytes + 1])).isFalse();

        assertThat(store.get("a/b_c/0-1.log").orElseThrow()).isEqualTo(content);
    }

    /** A round begins when the one before has its first answer, so that the waits of the losers do not add up. */
    @Test
    void ofRacingWritersExactlyOneWins() throws Exception {
        Map<String, List<Future<Boolean>>> rounds = new TreeMap<>();
        for (int round = 0; round < 10; round++) {
            rounds.put("points/" + round, race("points/" + round));
        }

        for (Map.Entry<String, List<Future<Boolean>>> round : rounds.entrySet()) {
            List<Boolean> won = results(round.getValue());

            assertThat(won).hasSize(WRITERS).containsOnlyOnce(true);
            assertThat(store.get(round.getKey()).orElseThrow()).containsExactly(won.indexOf(true));
        }
    }

    /** Returns when one of the writers has its answer. */
    private List<Future<Boolean>> race(String key) throws Exception {
        CompletionService<Boolean> answers = new ExecutorCompletionService<>(racers);
        CyclicBarrier start = new CyclicBarrier(WRITERS);
        List<Future<Boolean>> writers = IntStream.range(0, WRITERS)
                .mapToObj(writer -> answers.submit(() -> {
                    start.await();
                    return putInRace(store, key, new byte[] {(byte) writer});
                }))
                .toList();
        answers.take().get();
        return writers;
    }

    boolean putInRace(ObjectStore target, String key, byte[] content) throws IOException {
        return target.putIfAbsent(key, content);
    }

    @Test
    void aDeletedObjectIsMissingAndCanBeWrittenAgain() throws IOException {
        put(store, "points/1");

        store.delete("points/1");
        store.delete("points/1");
        store.delete("never/written");

        assertThat(store.get("points/1")).isEmpty();
        assertThat(store.get("never/written")).isEmpty();
        assertThat(list("points/")).isEmpty();
        assertThat(put(store, "points/1")).isTrue();
    }

    @Test
    void aListingHasOnlyTheKeysBelowItsDirectoryAndPrefix() throws IOException {
        for (String key : List.of("top", "logs/1", "logs/a/b/2", "logs2/3")) {
            put(store, key);
        }
        try (ObjectStore neighbour = open("a+b=c!2")) {
            put(neighbour, "logs/4");
        }

        assertThat(list("logs/")).containsExactlyInAnyOrder("logs/1", "logs/a/b/2");
        assertThat(list("other/")).isEmpty();
        assertThat(store.get("logs/4")).isEmpty();
    }

    @Test
    void aListingOfSeveralPagesIsCompleteAlsoWhileItsKeysAreDeleted() throws Exception {
        List<String> keys = IntStream.range(0, KEYS_PER_PAGE + 50)
                .mapToObj(i -> "logs/" + i % 3 + "/" + i)
                .toList();
        inParallel(keys.stream()
                .<Callable<Boolean>>map(key -> () -> put(store, key))
                .toList());
        assertThat(list("logs/")).containsExactlyInAnyOrderElementsOf(keys);

        List<String> deleted = new ArrayList<>();
        list("logs/", key -> {
            try {
                store.delete(key);
                deleted.add(key);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(deleted).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(list("logs/")).isEmpty();
    }

    @Test
    void aListingHasTheSizesAndBeginsAfterAKeyThatNeedNotExist() throws IOException {
        for (int number : List.of(5, 1, 4, 2)) {
            store.putIfAbsent("points/" + number, new byte[number]);
        }
        put(store, "tails/1");
        Listing.Page rest =
                new Listing.Page(List.of(new Listing.Entry("points/4", 4), new Listing.Entry("points/5", 5)), true);

        assertThat(store.list("points/", "points/2").next()).isEqualTo(rest);
        assertThat(store.list("points/", "points/3").next()).isEqualTo(rest);
        assertThat(store.list("points/", "points/5").next()).isEqualTo(new Listing.Page(List.of(), true));
    }

    @Test
    void aMissingBucketDoesNotLookEmpty() {
        try (ObjectStore missing = openMissingBucket()) {
            assertThatThrownBy(() -> missing.get("points/1"))
                    .isInstanceOf(StoreRefusedException.class)
                    .hasMessageContaining("does not exist");
            assertThatThrownBy(() -> missing.list("points/", "").next())
                    .isInstanceOf(StoreRefusedException.class)
                    .hasMessageContaining("does not exist");
            assertThatThrownBy(() -> put(missing, "points/1")).isInstanceOf(StoreRefusedException.class);
        }
    }

    private static boolean put(ObjectStore target, String key) throws IOException {
        return target.putIfAbsent(key, key.getBytes(UTF_8));
    }

    private List<String> list(String directory) throws IOException {
        List<String> keys = new ArrayList<>();
        list(directory, keys::add);
        return keys;
    }

    private void list(String directory, Consumer<String> keys) throws IOException {
        Listing listing = store.list(directory, "");
        Listing.Page page;
        do {
            page = listing.next();
            assertThat(page.objects()).hasSizeLessThanOrEqualTo(KEYS_PER_PAGE);
            page.objects().forEach(object -> keys.accept(object.key()));
        } while (!page.isLast());
    }

    private List<Boolean> inParallel(List<Callable<Boolean>> tasks) throws Exception {
        return results(threads.invokeAll(tasks));
    }

    private static List<Boolean> results(List<Future<Boolean>> futures) throws Exception {
        List<Boolean> results = new ArrayList<>();
        for (Future<Boolean> result : futures) {
            results.add(result.get());
        }
        return results;
    }
}
