package io.minikafka.broker.log.recovery;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty file {@code start-OFFSET.tmp} of a replica, or of a log whose start has moved. It distinguishes lost first segments from
 * those that retention has deleted, and those from leftovers. Renaming it takes no disk space. Releases that would not keep it up to date delete it because of its suffix.
 *
 * <p>Threads: the one that changes the files of the log.
 */
public final class StartMark {
    private static final Logger LOG = LoggerFactory.getLogger(StartMark.class);
    private static final Pattern NAME = Pattern.compile("start-([0-9]{1,18})\\.tmp");

    private StartMark() {}

    public static OptionalLong offsetOf(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(1))) : OptionalLong.empty();
    }

    public static OptionalLong find(Collection<Path> files) {
        return files.stream().flatMapToLong(file -> offsetOf(file).stream()).max();
    }

    /** To be called before segments are deleted. If the mark cannot be written, there is none afterwards. */
    public static void set(FileSystem files, Path folder, long offset) throws IOException {
        OptionalLong before = find(files.list(folder));
        if (before.equals(OptionalLong.of(offset))) {
            return;
        }
        try {
            if (before.isPresent()) {
                files.rename(path(folder, before.getAsLong()), path(folder, offset));
            } else {
                files.createIfMissing(path(folder, offset));
            }
        } catch (IOException e) {
            LOG.debug("{} could not be written", path(folder, offset), e);
            remove(files, folder);
        }
        files.syncFolder(folder);
    }

    /** The caller syncs the folder. */
    public static void remove(FileSystem files, Path folder) throws IOException {
        for (Path file : files.list(folder)) {
            if (offsetOf(file).isPresent()) {
                files.delete(file);
            }
        }
    }

    private static Path path(Path folder, long offset) {
        return folder.resolve("start-" + offset + ".tmp");
    }
}
