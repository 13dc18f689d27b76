package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An empty file with a random name in the folder of a partition. Deleting it, or the folder, voids all entries with its id. That needs
 * neither disk space nor a working journal. The folder of the journal is removed only after all marks, so a mark without it shows a loss.
 */
public record JournalMark(Path folder, long id) {
    private static final String PREFIX = "journal-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f]{16}");

    public static List<JournalMark> in(FileSystem files, Path folder) throws IOException {
        return among(files.list(folder), folder);
    }

    /** The marks among {@code paths}, which are the files in {@code folder}. */
    public static List<JournalMark> among(Collection<Path> paths, Path folder) {
        return paths.stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith(PREFIX) && NAME.matcher(name).matches())
                .map(name -> new JournalMark(folder, HexFormat.fromHexDigitsToLong(name.substring(PREFIX.length()))))
                .toList();
    }

    /** The mark that {@code entry} needs. */
    public static JournalMark of(Path dataFolder, JournalEntry entry) {
        return new JournalMark(dataFolder.resolve(entry.partition()), entry.markId());
    }

    public Path path() {
        return folder.resolve(PREFIX + HexFormat.of().toHexDigits(id));
    }

    /** The caller syncs the folder. */
    public void create(FileSystem files) throws IOException {
        files.open(path(), StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
    }
}
