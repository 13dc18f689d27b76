package io.minikafka.broker.tool.dump;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that can be dumped.
 *
 * @param offset the offset in its name; 0 for a checkpoint
 * @param state {@code .deleted}, {@code .cleaned} or {@code .swap} at the end of its name, if the file is not part of
 *     the log now; else empty
 */
record LogFile(Path path, FileKind kind, long offset, String state) {
    private static final int DIGITS = 20;

    /** Empty if the name is not that of a log file. */
    static Optional<LogFile> of(Path path) {
        String name = path.getFileName().toString();
        if (name.endsWith(FileKind.CHECKPOINT.suffix())) {
            return Optional.of(new LogFile(path, FileKind.CHECKPOINT, 0, ""));
        }
        String state = "";
        for (String known : new String[] {".deleted", ".cleaned", ".swap"}) {
            if (name.endsWith(known)) {
                state = known;
                name = name.substring(0, name.length() - known.length());
            }
        }
        for (FileKind kind : FileKind.values()) {
            if (name.length() == DIGITS + kind.suffix().length() && name.endsWith(kind.suffix())) {
                try {
                    return Optional.of(new LogFile(path, kind, Long.parseLong(name.substring(0, DIGITS)), state));
                } catch (NumberFormatException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    /** The file of another kind for the same segment. It need not exist. */
    LogFile sibling(FileKind other) {
        String name = path.getFileName().toString();
        String digits = name.substring(0, DIGITS);
        return new LogFile(path.resolveSibling(digits + other.suffix() + state), other, offset, state);
    }

    /** The folder of the file, also for a relative path. */
    Path folder() {
        return path.toAbsolutePath().normalize().getParent();
    }

    String name() {
        return path.getFileName().toString();
    }
}
