package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * The local files behind a page cache that is empty at first. Each operation on chosen files that a real disk could delay waits until the
 * test lets it pass. A read of cached pages never waits. Fsyncs are not done.
 *
 * <p>Threads: any.
 */
public final class SteppedDisk extends ForwardingDisk {
    private static final int PAGE_BYTES = 4096;
    private static final long READ_NANOS = 1_000_000;

    /** An operation that waits until {@code pass} is completed. */
    public record Step(String kind, Path file, String thread, CompletableFuture<Void> pass) {}

    private final Map<Path, BitSet> cachedPages = new ConcurrentHashMap<>(); // each guarded by its monitor
    private final Queue<Step> waiting = new ArrayDeque<>(); // its monitor guards it and held
    private final LongAdder bytesRead = new LongAdder();
    private final LongAdder diskReads = new LongAdder();
    private final Queue<Path> openedUncached = new ConcurrentLinkedQueue<>();
    private Predicate<Path> held = file -> false;

    public SteppedDisk() {
        super(FileSystem.local());
    }

    public void hold(Predicate<Path> files) {
        synchronized (waiting) {
            held = files;
        }
    }

    /** The operation that has waited longest. The caller has to let it pass. */
    public Optional<Step> next() {
        synchronized (waiting) {
            return Optional.ofNullable(waiting.poll());
        }
    }

    /** Lets all pass, now and later. */
    public void release() {
        hold(file -> false);
        for (Optional<Step> step = next(); step.isPresent(); step = next()) {
            step.get().pass.complete(null);
        }
    }

    private void step(String kind, Path file) {
        Step step = new Step(kind, file, Thread.currentThread().getName(), new CompletableFuture<>());
        synchronized (waiting) {
            if (!held.test(file)) {
                return;
            }
            waiting.add(step);
        }
        step.pass.join();
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        step(List.of(options).contains(StandardOpenOption.CREATE) ? "create" : "open", file);
        if (List.of(options).contains(Option.UNCACHED)) {
            openedUncached.add(file);
        }
        return new SteppedChannel(file, below.open(file, options));
    }

    @Override
    public List<Path> list(Path folder) throws IOException {
        step("list", folder);
        return super.list(folder);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        step("create", folder);
        super.createFolders(folder);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        step("rename", from);
        below.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        step("delete", path);
        super.delete(path);
    }

    @Override
    public void syncFolder(Path folder) {
        step("sync", folder);
    }

    /** Removes the first bytes of each file from the page cache. */
    public void evict(int bytes) {
        evict(0, bytes);
    }

    /** Removes the bytes between these positions of each file from the page cache. */
    public void evict(int from, int upTo) {
        for (BitSet pages : cachedPages.values()) {
            synchronized (pages) {
                pages.clear(from / PAGE_BYTES, upTo / PAGE_BYTES);
            }
        }
    }

    /** The time that reads have spent on the disk. */
    public long readNanos() {
        return diskReads.sum() * READ_NANOS;
    }

    public List<Path> openedUncached() {
        return List.copyOf(openedUncached);
    }

    /** Of all files, from the cache or not. */
    public long bytesRead() {
        return bytesRead.sum();
    }

    private final class SteppedChannel extends ForwardingChannel {
        private final Path file;
        private final BitSet pages;

        SteppedChannel(Path file, FileChannel real) {
            super(real);
            this.file = file;
            this.pages = cachedPages.computeIfAbsent(file, first -> new BitSet());
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            load(position, target.remaining());
            return super.read(target, position);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            load(position, count);
            return super.transferTo(position, count, target);
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            step("write", file);
            cache(position, position + source.remaining());
            return super.write(source, position);
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            step("truncate", file);
            return super.truncate(size);
        }

        @Override
        public void force(boolean metaData) {
            step("sync", file);
        }

        private void load(long position, long bytes) throws IOException {
            long end = Math.min(size(), position + bytes);
            bytesRead.add(Math.max(0, end - position));
            boolean isCached;
            synchronized (pages) {
                isCached =
                        end <= position || pages.nextClearBit((int) (position / PAGE_BYTES)) > (end - 1) / PAGE_BYTES;
            }
            if (!isCached) {
                step("read", file);
                diskReads.increment();
                takeTimeOfDisk();
                cache(position, end);
            }
        }

        /** The broker tells a read from the disk by its duration. */
        private static void takeTimeOfDisk() {
            long startNanos = System.nanoTime();
            while (System.nanoTime() - startNanos < READ_NANOS) {
                LockSupport.parkNanos(READ_NANOS / 10);
            }
        }

        private void cache(long from, long upTo) {
            synchronized (pages) {
                pages.set((int) (from / PAGE_BYTES), (int) ((upTo + PAGE_BYTES - 1) / PAGE_BYTES));
            }
        }
    }
}
