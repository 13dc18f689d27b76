package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** A store in memory without faults. */
class MemoryStore implements ObjectStore {
    final NavigableMap<String, byte[]> objects;

    MemoryStore(NavigableMap<String, byte[]> objects) {
        this.objects = objects;
    }

    @Override
    public boolean putIfAbsent(String key, byte[] content) throws IOException {
        return objects.putIfAbsent(key, content) == null;
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        return Optional.ofNullable(objects.get(key));
    }

    @Override
    public Listing list(String directory, String after) {
        AtomicReference<String> position = new AtomicReference<>(after);
        return () -> advance(position, page(directory, position.get(), Listing.PAGE_SIZE));
    }

    Listing.Page page(String directory, String after, int size) {
        List<Listing.Entry> found = objects.tailMap(after.isEmpty() ? directory : after, false).entrySet().stream()
                .takeWhile(object -> object.getKey().startsWith(directory))
                .limit(size + 1L)
                .map(object -> new Listing.Entry(object.getKey(), object.getValue().length))
                .toList();
        return new Listing.Page(found.subList(0, Math.min(size, found.size())), found.size() <= size);
    }

    static Listing.Page advance(AtomicReference<String> position, Listing.Page page) {
        page.objects().forEach(object -> position.set(object.key()));
        return page;
    }

    @Override
    public void delete(String key) throws IOException {
        objects.remove(key);
    }

    @Override
    public void close() {}

    List<String> keysBelow(String directory) {
        return new ArrayList<>(objects.subMap(directory, directory + '~').keySet());
    }
}
