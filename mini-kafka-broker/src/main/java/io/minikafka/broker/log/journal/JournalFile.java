package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names a file of the journal. The first id is random, so that no client can imitate a frame inside a record.
 *
 * @param folder of the journal
 */
public record JournalFile(Path folder, long id) {
    /** In the data folder. */
    public static final String FOLDER = "journal";

    private static final String SUFFIX = ".journal";
    private static final String DAMAGED = ".damaged";
    private static final int DIGITS = 16;
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}\\" + SUFFIX);

    public static List<JournalFile> in(FileSystem files, Path folder) throws IOException {
        return files.list(folder).stream().flatMap(file -> of(file).stream()).toList();
    }

    /** Empty for any other file. */
    public static Optional<JournalFile> of(Path file) {
        String name = file.getFileName().toString();
        return NAME.matcher(name).matches()
                ? Optional.of(new JournalFile(file.resolveSibling(""), HexFormat.fromHexDigitsToLong(name, 0, DIGITS)))
                : Optional.empty();
    }

    /** The file whose {@link #damagedPath} this is; empty for any other. */
    public static Optional<JournalFile> ofDamaged(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(SUFFIX + DAMAGED)
                ? of(file.resolveSibling(name.substring(0, name.length() - DAMAGED.length())))
                : Optional.empty();
    }

    /** Where the replay keeps the file if it is damaged. */
    public Path damagedPath() {
        return folder.resolve(path().getFileName() + DAMAGED);
    }

    public Path path() {
        return folder.resolve(HexFormat.of().toHexDigits(id) + SUFFIX);
    }

    /** The file that gets a frame only after this one has been finished with an empty frame. */
    public JournalFile successor() {
        return new JournalFile(folder, id + 1);
    }
}
