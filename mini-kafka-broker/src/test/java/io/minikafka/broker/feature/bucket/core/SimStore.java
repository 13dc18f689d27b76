package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The store of the simulation. It delays, refuses, stores without answering, and lands PUTs late. */
final class SimStore {
    private static final int PAGE_SIZE = 16;

    final MemoryStore content = new MemoryStore(new TreeMap<>());
    final SimChain chain;
    private final SimWorld world;
    private final List<Runnable> inFlight = new ArrayList<>();
    long requests;

    /** False for tests that damage the bucket on purpose. */
    boolean isWatched = true;

    SimStore(SimWorld world) {
        this.world = world;
        this.chain = new SimChain(world, content);
    }

    /** @param wait is called before and after each request; it throws if the caller was killed meanwhile */
    Bucket connect(SimCluster cluster, Runnable wait) {
        return new Bucket("sim://bucket", new Client(cluster, wait));
    }

    void landOne() {
        if (!inFlight.isEmpty()) {
            inFlight.remove(world.random.nextInt(inFlight.size())).run();
        }
    }

    void landAll() {
        while (!inFlight.isEmpty()) {
            landOne();
        }
    }

    private final class Client implements ObjectStore {
        private final SimCluster cluster;
        private final Runnable wait;
        private int failuresLeft; // an outage outlasts the repetitions of a request

        Client(SimCluster cluster, Runnable wait) {
            this.cluster = cluster;
            this.wait = wait;
        }

        @Override
        public boolean putIfAbsent(String key, byte[] bytes) throws IOException {
            boolean isPoint = key.startsWith(ObjectKeys.POINTS);
            world.check(
                    !cluster.isStaleCopy || key.equals(ObjectKeys.FORMAT),
                    () -> "a stale copy of a data directory writes " + key);
            if (world.faultOneIn(isPoint ? 10 : 150)) {
                inFlight.add(() -> world.reachIf(store(key, bytes) && isPoint, Situation.POINT_LANDED_LATE));
                failuresLeft = world.oneIn(3) ? 0 : 2;
                throw new IOException("timed out");
            }
            return request(() -> store(key, bytes), isPoint ? 12 : 100);
        }

        private boolean store(String key, byte[] bytes) {
            boolean isNew = content.objects.putIfAbsent(key, bytes) == null;
            if (isNew && isWatched) {
                ObjectKeys.numberOfPoint(key).ifPresent(number -> chain.stored(number, cluster));
            }
            return isNew;
        }

        @Override
        public Optional<byte[]> get(String key) throws IOException {
            return request(() -> Optional.ofNullable(content.objects.get(key)), 200);
        }

        @Override
        public Listing list(String directory, String after) {
            AtomicReference<String> position = new AtomicReference<>(after);
            return () -> MemoryStore.advance(
                    position, request(() -> content.page(directory, position.get(), PAGE_SIZE), 200));
        }

        @Override
        public void delete(String key) throws IOException {
            request(() -> chain.delete(key, cluster), 200);
        }

        @Override
        public void close() {}

        private <T> T request(Supplier<T> effect, int answersPerLoss) throws IOException {
            requests++;
            wait.run();
            if (world.faultOneIn(80)) {
                world.nowMs += world.random.nextInt(2 * (int) world.limits.uploadMs());
            }
            if (world.hasFaults && failuresLeft > 0) {
                failuresLeft--;
                throw new IOException("no connection");
            }
            if (world.faultOneIn(600)) {
                world.reach(Situation.STORE_REFUSED);
                throw new StoreRefusedException("access denied");
            }
            T result = effect.get();
            wait.run();
            if (world.faultOneIn(answersPerLoss)) {
                world.reachIf(Boolean.TRUE.equals(result), Situation.STORED_WITHOUT_ANSWER);
                failuresLeft = world.oneIn(3) ? 2 : 0;
                throw new IOException("no answer");
            }
            return result;
        }
    }
}
