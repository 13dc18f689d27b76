package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;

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
    public void list(String directory, Consumer<String> keys) throws IOException {
        keysBelow(directory).forEach(keys);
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
