package io.minikafka.test;

import io.minikafka.broker.storage.FileSystem;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one broker, in {@code java.io.tmpdir/mini-kafka-PID-NUMBER}. A folder that is open when the process exits goes then. The first start in a process deletes the folders
 * of processes that have ended without doing so. It knows them by a mark, not by their name alone. Threads: any.
 */
final class TestFolder implements AutoCloseable {
    static final String MARK = "delete-after-test";

    private static final AtomicBoolean CLEANED = new AtomicBoolean();
    private static final AtomicInteger CREATED = new AtomicInteger();

    private final Path path;
    private final boolean keep;
    private final AtomicInteger streams = new AtomicInteger();

    private TestFolder(Path path, boolean keep) {
        this.path = path;
        this.keep = keep;
    }

    /** Creates a folder that nobody else has. */
    static TestFolder create() {
        return create(Path.of(System.getProperty("java.io.tmpdir")), Boolean.getBoolean("minikafka.test.keep"));
    }

    static TestFolder create(Path parent, boolean keep) {
        try {
            if (!Files.isDirectory(parent)) { // it may be a symbolic link
                Files.createDirectories(parent);
            }
            Path path = newFolder(parent);
            FileSystem.local().restrictToOwner(path);
            if (!keep) {
                Files.createFile(path.resolve(MARK));
                AtExit.OPEN.add(path);
            }
            return new TestFolder(path, keep);
        } catch (IOException e) {
            throw new UncheckedIOException("no folder for the broker can be created in " + parent, e);
        }
    }

    private static Path newFolder(Path parent) throws IOException {
        while (true) {
            String name = "mini-kafka-" + ProcessHandle.current().pid() + "-" + CREATED.incrementAndGet();
            try {
                return Files.createDirectory(parent.resolve(name));
            } catch (FileAlreadyExistsException e) {
                // An earlier process, or one in another container, had the same id.
            }
        }
    }

    /** Deletes, in the background, what ended processes have left. The first broker need not wait for that to start. */
    void cleanUp() {
        if (!keep && !CLEANED.getAndSet(true)) {
            Thread.ofPlatform().name("mini-kafka-test-cleanup").daemon().start(() -> deleteAbandoned(path.getParent()));
        }
    }

    /** What the broker stores. */
    Path data() {
        return path.resolve("data");
    }

    /** The bucket, if the test wants tiered storage and names none. */
    Path bucket() {
        return path.resolve("bucket");
    }

    /** For the state of one application with Kafka Streams. In a shared folder it would outlive its records. */
    Path newStreamsState() {
        return path.resolve("streams-" + streams.incrementAndGet());
    }

    /** Deletes everything, unless {@code -Dminikafka.test.keep=true}. */
    @Override
    public void close() {
        if (keep) {
            return;
        }
        AtExit.OPEN.remove(path);
        try {
            delete(path);
        } catch (IOException | UncheckedIOException e) {
            // Kafka Streams may still write its state. A later process deletes what is left.
        }
    }

    /** Java deletes the files after all shutdown hooks have ended, so the broker serves the clients that those close. */
    private static final class AtExit {
        static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

        static {
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(AtExit::run, "mini-kafka-test-exit"));
            } catch (IllegalStateException e) {
                // The process is exiting already. A later one deletes what is left.
            }
        }

        /** Other hooks may make a broker create further files, so a daemon looks for those until Java begins to delete. */
        private static void run() {
            register();
            Thread.ofPlatform().name("mini-kafka-test-exit").daemon().start(() -> {
                try {
                    while (!OPEN.isEmpty()) {
                        Await.pause();
                        register();
                    }
                } catch (IllegalStateException e) {
                    // Java has begun to delete.
                }
            });
        }

        private static void register() {
            OPEN.forEach(folder -> register(folder.toFile()));
        }

        /** Java deletes in the opposite order. */
        private static void register(File file) {
            file.deleteOnExit();
            File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
            if (children != null) {
                Arrays.stream(children).forEach(AtExit::register);
            }
        }
    }

    /** Deletes the folders in {@code parent} whose process has ended. */
    static void deleteAbandoned(Path parent) {
        Pattern expected = Pattern.compile("mini-kafka-(\\d{1,18})-\\d+");
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent)) {
            for (Path folder : folders) {
                Matcher name = expected.matcher(folder.getFileName().toString());
                if (name.matches()
                        && Files.exists(folder.resolve(MARK))
                        && hasEnded(Long.parseLong(name.group(1)))
                        && !isLocked(folder)) {
                    delete(folder);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // Not ours to delete, or another process is deleting it. No test depends on it.
        }
    }

    private static boolean hasEnded(long pid) {
        return ProcessHandle.of(pid).isEmpty();
    }

    /** A container that shares the folder for temporary files has processes that we cannot see. */
    private static boolean isLocked(Path folder) throws IOException {
        Path lock = folder.resolve("data").resolve(".lock");
        if (!Files.exists(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock ours = channel.tryLock()) {
            return ours == null;
        }
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        Path mark = folder.resolve(MARK);
        List<Path> deepestFirst;
        try (Stream<Path> files = Files.walk(folder)) {
            deepestFirst = files.skip(1)
                    .filter(file -> !file.equals(mark))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path file : deepestFirst) {
            Files.deleteIfExists(file);
        }
        Files.deleteIfExists(mark); // last: if Windows keeps a file that is open, a later process tries again
        Files.deleteIfExists(folder);
    }
}
