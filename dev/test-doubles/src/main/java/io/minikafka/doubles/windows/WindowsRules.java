package io.minikafka.doubles.windows;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What Windows refuses. All paths are those of the real file system.
 *
 * <p>An open file can be renamed, because Java opens channels with FILE_SHARE_DELETE (the JDK's WindowsChannelFactory). It cannot
 * be replaced, and its folder cannot be renamed. It cannot be deleted here either: some versions of Windows keep its name until it
 * is closed.
 *
 * <p>Threads: any. {@code lock} guards {@code open}, and makes each check one step with its change.
 */
final class WindowsRules {
    private static final Pattern FORBIDDEN =
            Pattern.compile("(?i)(con|prn|aux|nul|com[0-9]|lpt[0-9])(\\..*)?|.*[<>:\"|?*\\\\].*|.*[^.][. ]+");

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<FileChannel, Path> open = new HashMap<>();

    interface Step<T> {
        T run() throws IOException;
    }

    /** The path with the case that its names have on the disk, as far as they exist. There is no {@code /proc}. */
    Path stored(Path path) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        if (absolute.startsWith("/proc")) {
            throw new NoSuchFileException(path.toString());
        }
        if (absolute.getParent() == null || Files.exists(absolute)) {
            return absolute;
        }
        Path folder = stored(absolute.getParent());
        String name = absolute.getFileName().toString();
        if (FORBIDDEN.matcher(name).matches()) {
            throw refused("using the name", path);
        }
        if (!Files.isDirectory(folder)) {
            return folder.resolve(name);
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(folder.resolve(name));
        }
    }

    FileChannel open(Path file, Step<FileChannel> opening) throws IOException {
        return locked(() -> {
            if (Files.isDirectory(file)) {
                throw refused("opening the folder", file);
            }
            FileChannel channel = opening.run();
            open.put(channel, file);
            return channel;
        });
    }

    void delete(Path path) throws IOException {
        locked(() -> {
            if (open.containsValue(path)) {
                throw refused("deleting the open file", path);
            }
            Files.delete(path);
            return path;
        });
    }

    void move(Path from, Path to, Step<Path> moving) throws IOException {
        locked(() -> {
            if (open.containsValue(to) || Files.isDirectory(to)) {
                throw refused("replacing the open file or the folder", to);
            }
            if (open.values().stream().anyMatch(file -> file.getParent().startsWith(from))) {
                throw refused("renaming the folder of an open file", from);
            }
            moving.run();
            open.replaceAll((channel, file) -> file.equals(from) ? to : file);
            return to;
        });
    }

    private <T> T locked(Step<T> step) throws IOException {
        lock.lock();
        try {
            open.keySet().removeIf(channel -> !channel.isOpen());
            return step.run();
        } finally {
            lock.unlock();
        }
    }

    /** Also prints it: a test sees refusals that the program catches. */
    private static AccessDeniedException refused(String action, Path path) {
        System.err.println(WindowsProvider.REFUSED + action + " " + path);
        return new AccessDeniedException(path.toString());
    }
}
