package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Reads all intact frames of a file. An invalid frame is damage if anything was written after it, because it was on the disk by then.
 * Otherwise it is an interrupted write, which was never acknowledged, or what the file had before: zeros, or frames with another id.
 * A frame that the disk cannot read is always damage, and so are bytes where an interrupted write would have left zeros.
 */
public final class JournalReader {
    /** Receives what a file contains, in order. Positions are those in the file. */
    public interface Visitor {
        void entry(JournalEntry entry, int batchesAt) throws IOException;

        void damaged(int position, String what);

        void interrupted(int position);
    }

    /** The operating system reads whole pages, so a bad sector fails all of its page. */
    private static final int PAGE_BYTES = 4096;

    private static final int SECTOR_BYTES = 512;

    private final long fileId;
    private final FileChannel channel;
    private final int size;
    private final ByteBuffer buffer;
    private int unreadableUpTo; // the end of the last page that could not be read

    private JournalReader(long fileId, FileChannel channel, int size) {
        this.fileId = fileId;
        this.channel = channel;
        this.size = size;
        this.buffer = ByteBuffer.allocate(Math.min(size, Frame.MAX_BYTES));
    }

    public static void read(FileSystem files, JournalFile file, Visitor visitor) throws IOException {
        read(files, file, file.path(), visitor);
    }

    /** The same for a file that has been renamed to {@code path}. */
    public static void read(FileSystem files, JournalFile file, Path path, Visitor visitor) throws IOException {
        boolean hasSuccessor = isBegun(files, file.successor()); // first, because a broker may be writing
        try (FileChannel channel = files.open(path, StandardOpenOption.READ)) {
            int size = (int) Math.min(channel.size(), Integer.MAX_VALUE);
            new JournalReader(file.id(), channel, size).visit(visitor, hasSuccessor);
        }
    }

    /** A file that cannot be read reports that itself. */
    private static boolean isBegun(FileSystem files, JournalFile file) {
        try (FileChannel channel = files.open(file.path(), StandardOpenOption.READ)) {
            return new JournalReader(file.id(), channel, (int) Math.min(channel.size(), Frame.HEADER_BYTES))
                    .hasHeader(0);
        } catch (IOException e) {
            return false;
        }
    }

    private void visit(Visitor visitor, boolean hasSuccessor) throws IOException {
        int position = 0;
        while (position < size) {
            if (loadFrame(position)) {
                if (buffer.limit() == Frame.HEADER_BYTES) {
                    return;
                }
                visitEntries(position, visitor);
                position += buffer.limit();
            } else {
                int next = findHeader(position + 1);
                if (next == size) {
                    break;
                }
                visitor.damaged(position, (next - position) + " bytes are not a valid frame");
                position = next;
            }
        }
        if (hasSuccessor) {
            visitor.damaged(position, "the end of the file is damaged or missing");
        } else if (position < unreadableUpTo) {
            visitor.damaged(position, "the end of the file cannot be read");
        } else if (isGarbled(position)) {
            visitor.damaged(position, "the last block that was written is garbled");
        } else if (hasHeader(position)) {
            visitor.interrupted(position);
        }
    }

    /**
     * Whether the sector in which the invalid frame ends has bytes that no write has put there. That shows only in a file that was filled with
     * zeros, and if the header lies in one sector, which is written whole or not at all.
     */
    private boolean isGarbled(int position) throws IOException {
        int body = position + Frame.HEADER_BYTES;
        if (position == 0 || body > size || position / SECTOR_BYTES != body / SECTOR_BYTES) {
            return false;
        }
        long end = hasHeader(position) ? body + Integer.toUnsignedLong(buffer.getInt(Frame.LENGTH_AT)) : body;
        return end < size - SECTOR_BYTES
                && isZero(size - SECTOR_BYTES, SECTOR_BYTES)
                && !isZero((int) end, Math.floorMod(-end, SECTOR_BYTES));
    }

    private boolean isZero(int position, int bytes) throws IOException {
        load(position, bytes);
        return Arrays.equals(buffer.array(), 0, bytes, new byte[bytes], 0, bytes);
    }

    private void visitEntries(int position, Visitor visitor) throws IOException {
        buffer.position(Frame.HEADER_BYTES);
        while (buffer.hasRemaining()) {
            JournalEntry entry = JournalEntry.readFrom(buffer);
            visitor.entry(entry, position + buffer.position());
            buffer.position(buffer.position() + entry.bytes());
        }
    }

    /** Returns whether the buffer now has an intact frame. */
    private boolean loadFrame(int position) throws IOException {
        if (!hasHeader(position)) {
            return false;
        }
        int length = buffer.getInt(Frame.LENGTH_AT);
        if (length < 0 || length > Math.min(size - position, Frame.MAX_BYTES) - Frame.HEADER_BYTES) {
            return false;
        }
        return load(position, Frame.HEADER_BYTES + length) && buffer.getInt(Frame.CRC_AT) == Frame.crcOf(buffer);
    }

    private boolean hasHeader(int position) throws IOException {
        if (size - position < Frame.HEADER_BYTES) {
            return false;
        }
        load(position, Frame.HEADER_BYTES);
        return isHeader(0, position);
    }

    /** Returns the position of the next header, or else the size of the file. */
    private int findHeader(int from) throws IOException {
        int position = from;
        while (size - position >= Frame.HEADER_BYTES) {
            load(position, Math.min(size - position, buffer.capacity()));
            for (int i = 0; i <= buffer.limit() - Frame.HEADER_BYTES; i++) {
                if (isHeader(i, position)) {
                    return position;
                }
                position++;
            }
        }
        return size;
    }

    private boolean isHeader(int index, int position) {
        return buffer.getLong(index) == fileId && buffer.getInt(index + Frame.POSITION_AT) == position;
    }

    /** Returns false if some pages cannot be read. The buffer has zeros in their place. */
    private boolean load(int position, int bytes) throws IOException {
        if (tryRead(buffer.clear().limit(bytes), position)) {
            return true;
        }
        boolean isWhole = true;
        for (int from = 0; from < bytes; ) {
            int upTo = Math.min(bytes, from + PAGE_BYTES - (position + from) % PAGE_BYTES);
            if (!tryRead(buffer.slice(from, upTo - from), position + from)) {
                Arrays.fill(buffer.array(), from, upTo, (byte) 0);
                unreadableUpTo = Math.max(unreadableUpTo, position + upTo);
                isWhole = false;
            }
            from = upTo;
        }
        return isWhole;
    }

    private boolean tryRead(ByteBuffer target, int position) throws IOException {
        try {
            FileSystem.readFully(channel, target, position);
            return true;
        } catch (ClosedChannelException | EOFException e) {
            throw e; // no failure of the disk
        } catch (IOException e) {
            return false;
        }
    }
}
