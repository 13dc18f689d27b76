package io.minikafka.broker.storage;

import java.nio.file.Path;
import java.util.AbstractList;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.RandomAccess;
import java.util.Set;

/** The files of a folder with very many. It keeps only their names, which take a quarter of the heap of their paths. Immutable. */
final class LargeListing extends AbstractList<Path> implements RandomAccess {
    /** For fewer names, making each path only once is worth the memory. */
    static final int MIN_NAMES = 3_000;

    private final Path folder;
    private final String[] names;

    /** Sorts and keeps the array. */
    LargeListing(Path folder, String[] names) {
        Arrays.sort(names);
        this.folder = folder;
        this.names = names;
    }

    @Override
    public Path get(int index) {
        return folder.resolve(names[index]);
    }

    @Override
    public int size() {
        return names.length;
    }

    @Override
    public boolean contains(Object other) {
        return other instanceof Path path
                && folder.equals(path.getParent())
                && Arrays.binarySearch(names, path.getFileName().toString()) >= 0;
    }

    Set<Path> asSet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Path> iterator() {
                return LargeListing.this.iterator();
            }

            @Override
            public int size() {
                return names.length;
            }

            @Override
            public boolean contains(Object other) {
                return LargeListing.this.contains(other);
            }
        };
    }
}
