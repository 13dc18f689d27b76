package io.minikafka.broker.feature.bucket.store;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A bucket in a directory. An object is written to a temporary file, synced, and then gets its name by a hard link, which fails if the
 * name exists.
 */
public final class FolderStore implements ObjectStore {
    private static final String INCOMING = ".incoming";
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final int MAX_LINK_ATTEMPTS = 10;
    private static final Pattern NO_ROOM = Pattern.compile("(?i)no space left|quota exceeded|not enough space");

    /** Java copies each write and read into a buffer of its size outside the heap, and keeps that for the thread. */
    private static final int CHUNK_BYTES = 256 << 10;

    /** How Unix and Windows say that a file system has no hard links. Java has no exception for that. */
    private static final Pattern NO_LINKS = Pattern.compile("not (supported|permitted|implemented)|Incorrect function");

    private final Path root;
    private final Links links;
    private final FileSystem files = FileSystem.local();
    private volatile boolean isPrepared;

    /** Creates a hard link, as {@link Files#createLink} does. */
    interface Links {
        void create(Path link, Path existing) throws IOException;
    }

    public FolderStore(Path root) {
        this(root, Files::createLink);
    }

    FolderStore(Path root, Links links) {
        this.links = links;
        this.root = root;
    }

    @Override
    public boolean putIfAbsent(String key, byte[] content) throws IOException {
        Path target = root.resolve(key);
        Path temporary = root.resolve(INCOMING).resolve(UUID.randomUUID().toString());
        try {
            prepare();
            write(temporary, content);
            boolean isNew = publish(target, temporary);
            files.syncFolder(target.getParent());
            return isNew;
        } catch (AccessDeniedException e) {
            throw denied(e);
        } catch (NoSuchFileException e) {
            isPrepared = false; // somebody has deleted or unmounted the directory
            throw new IOException(e.getFile() + " does not exist any more", e);
        } catch (IOException e) {
            throw isFull(e) ? new StoreFullException(e.getMessage()) : e;
        } finally {
            temporary.toFile().delete();
        }
    }

    /** Java has only the system's text for this error. The free space tells if that is in another language. */
    private boolean isFull(IOException failure) {
        return !(failure instanceof StoreRefusedException)
                && (NO_ROOM.matcher(String.valueOf(failure.getMessage())).find()
                        || (root.toFile().getTotalSpace() > 0 && root.toFile().getUsableSpace() == 0));
    }

    /** Creates only the last directory of the root's path, so that a typing error does not become a backup on the wrong disk. */
    private void prepare() throws IOException {
        if (isPrepared) {
            return;
        }
        requireRoot();
        createDirectory(root);
        createDirectory(root.resolve(INCOMING));
        long abandonedMs = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
        for (Path file : files.list(root.resolve(INCOMING))) {
            if (file.toFile().lastModified() < abandonedMs) {
                files.delete(file);
            }
        }
        isPrepared = true;
    }

    private void requireRoot() throws IOException {
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new StoreRefusedException(root + " is not a directory");
        }
        if (!Files.exists(root) && !Files.isDirectory(root.getParent())) {
            throw new StoreRefusedException("the directory " + root.getParent() + " does not exist");
        }
    }

    private void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (!directory.equals(root) && !directory.getParent().equals(root)) {
            createDirectory(directory.getParent());
        }
        try {
            Files.createDirectory(directory);
            files.restrictToOwner(directory); // the objects have all records and password verifiers
        } catch (FileAlreadyExistsException e) {
            if (!attributesOf(directory).isDirectory()) {
                throw new StoreRefusedException(directory + " is not a directory");
            }
        }
        files.syncFolder(directory.getParent());
    }

    /** Unlike {@link Files#isDirectory}, this tells a removed directory from a file: it throws {@link NoSuchFileException}. */
    static BasicFileAttributes attributesOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    private static void write(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int at = 0; at < content.length; at += CHUNK_BYTES) {
                FileSystem.writeFully(
                        channel, ByteBuffer.wrap(content, at, Math.min(CHUNK_BYTES, content.length - at)), at);
            }
            channel.force(true);
        }
    }

    /** Until the link exists, a {@link #delete} on any broker may remove the empty directory. */
    private boolean publish(Path target, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                createDirectory(target.getParent());
                return link(target, file);
            } catch (NoSuchFileException e) {
                if (attempt == MAX_LINK_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private boolean link(Path target, Path file) throws IOException {
        try {
            links.create(target, file);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (UnsupportedOperationException e) {
            throw noLinks();
        } catch (FileSystemException e) {
            throw NO_LINKS.matcher(String.valueOf(e.getReason())).find() ? noLinks() : e;
        }
    }

    private StoreRefusedException noLinks() {
        return new StoreRefusedException("the file system of " + root + " has no hard links, which keep brokers from"
                + " overwriting each other's backup; use one that has them, or an S3 store");
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        requireRoot();
        try (FileChannel channel = FileChannel.open(root.resolve(key))) {
            byte[] content = new byte[Math.toIntExact(channel.size())];
            for (int at = 0; at < content.length; at += CHUNK_BYTES) {
                FileSystem.readFully(
                        channel, ByteBuffer.wrap(content, at, Math.min(CHUNK_BYTES, content.length - at)), at);
            }
            return Optional.of(content);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            throw denied(e);
        }
    }

    @Override
    public Listing list(String directory, String after) {
        Listing pages = new FolderListing(root, directory, after);
        return () -> {
            requireRoot();
            try {
                return pages.next();
            } catch (AccessDeniedException e) {
                throw denied(e);
            }
        };
    }

    /** Syncs the directory, because restore points have to disappear in the order in which they are deleted. */
    @Override
    public void delete(String key) throws IOException {
        Path file = root.resolve(key);
        try {
            Files.delete(file);
            files.syncFolder(file.getParent());
        } catch (NoSuchFileException e) {
            // Another call has deleted the object, or its empty directory.
        } catch (AccessDeniedException e) {
            throw denied(e);
        }
        removeIfEmpty(file.getParent());
    }

    /** Keeps the top directories and symbolic links. The file system refuses to remove a directory that has an entry. */
    private void removeIfEmpty(Path directory) {
        if (directory.getNameCount() > root.getNameCount() + 1
                && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                && directory.toFile().delete()) {
            removeIfEmpty(directory.getParent());
        }
    }

    private static StoreRefusedException denied(AccessDeniedException e) {
        return new StoreRefusedException("the broker's user has no permission for " + e.getFile());
    }

    @Override
    public void close() {}
}
