package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** The names of a segment's files: the base offset in twenty digits, and a suffix for the kind. */
public final class SegmentFiles {
    public static final String LOG = ".log";
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TRANSACTION_INDEX = ".txnindex";
    public static final String SNAPSHOT = ".snapshot";

    /** Suffix of files that are no longer part of the log; they are deleted after the last reader has closed them. */
    public static final String DELETED = ".deleted";

    /** Suffix of files that compaction has written and that are not yet part of the log. */
    public static final String CLEANED = ".cleaned";

    /** Suffix of batches that recovery could not leave in the log, because offsets before them are missing. */
    public static final String SET_ASIDE = ".log.set-aside";

    /** Suffix of an empty file beside them. It tells a start if somebody has brought them back. */
    public static final String SET_ASIDE_MARK = ".set-aside";

    /** Suffix of bytes in which recovery found no valid batch of the log, although some follow. */
    public static final String DAMAGED = ".damaged";

    /** The files of a segment, the batches last. */
    public static final List<String> SUFFIXES = List.of(INDEX, TIME_INDEX, TRANSACTION_INDEX, LOG);

    private static final int DIGITS = 20;
    private static final int PIECE_BYTES = 256 << 10;

    private SegmentFiles() {}

    public static Path path(Path folder, long baseOffset, String suffix) {
        String digits = Long.toString(baseOffset);
        return folder.resolve("0".repeat(DIGITS - digits.length()) + digits + suffix);
    }

    /** Deletes the files of a segment, the batches last: after a crash, they show what else is left. */
    public static void delete(FileSystem files, Path folder, long baseOffset) throws IOException {
        for (String suffix : SUFFIXES) {
            files.delete(path(folder, baseOffset, suffix));
        }
    }

    /** Takes a segment out of the log, but keeps its batches. */
    public static void setAside(FileSystem files, Path folder, long baseOffset) throws IOException {
        markSetAside(files, folder, baseOffset);
        files.rename(path(folder, baseOffset, LOG), path(folder, baseOffset, SET_ASIDE));
        delete(files, folder, baseOffset);
    }

    public static void markSetAside(FileSystem files, Path folder, long baseOffset) throws IOException {
        files.createIfMissing(path(folder, baseOffset, SET_ASIDE_MARK));
    }

    /** Copies a part of an open file. After a crash or a failure {@code target} is whole, or as it was. */
    public static void copy(FileSystem files, FileChannel source, int from, int to, Path target) throws IOException {
        Path copy = target.resolveSibling(target.getFileName() + ".tmp");
        try (FileChannel channel = files.overwrite(copy)) {
            ByteBuffer piece = ByteBuffer.allocate(Math.min(to - from, PIECE_BYTES));
            for (int at = from; at < to; at += piece.limit()) {
                piece.clear().limit(Math.min(piece.capacity(), to - at));
                FileSystem.readFully(source, piece, at);
                FileSystem.writeFully(channel, piece.flip(), at - from);
            }
            channel.force(true);
        } catch (IOException e) {
            try {
                files.delete(copy); // other logs need the room
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        files.rename(copy, target);
        files.syncFolder(target.getParent());
    }

    /** The base offset in the name; empty if the file does not have this suffix. */
    public static OptionalLong baseOffset(Path file, String suffix) {
        String name = file.getFileName().toString();
        if (name.length() != DIGITS + suffix.length() || !name.endsWith(suffix)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(name.substring(0, DIGITS)));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
