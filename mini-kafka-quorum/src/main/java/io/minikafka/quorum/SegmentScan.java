package io.minikafka.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/**
 * How far a segment file of Ratis is intact. The file has a header, entries, and then perhaps preallocated zeros. An entry has
 * its length as a varint, a protobuf message, and the CRC-32C of both ({@code SegmentedRaftLogOutputStream} of Ratis 3.3).
 *
 * @param entries how many intact ones follow the header without a gap
 * @param end the position behind them; 0 if the header is wrong
 * @param rest what the file has from there on
 */
record SegmentScan(int entries, int end, Rest rest) {
    /** The tag of the term, which is the first field of each message. JSON has no such byte, so searching is quick. */
    private static final int FIRST_TAG = 8;

    enum Rest {
        /** At most zeros. */
        NOTHING,
        /** Bytes that contain no intact entry. */
        FRAGMENT,
        INTACT_ENTRIES
    }

    static SegmentScan of(byte[] file) {
        int headerBytes = SegmentedRaftLogFormat.getHeaderLength();
        if (file.length < headerBytes || SegmentedRaftLogFormat.matchHeader(file, 0, headerBytes) < headerBytes) {
            return new SegmentScan(0, 0, rest(file, 0));
        }
        int entries = 0;
        int end = headerBytes;
        for (int size = entrySize(file, end); size > 0; size = entrySize(file, end)) {
            entries++;
            end += size;
        }
        return new SegmentScan(entries, end, rest(file, end));
    }

    /** Tries each position, because the length of a damaged entry may be wrong. */
    private static Rest rest(byte[] file, int from) {
        Rest rest = Rest.NOTHING;
        for (int position = from; position < file.length; position++) {
            if (file[position] != 0) {
                if (entrySize(file, position) > 0) {
                    return Rest.INTACT_ENTRIES;
                }
                rest = Rest.FRAGMENT;
            }
        }
        return rest;
    }

    /** The bytes of the intact entry at this position; 0 if there is none. */
    private static int entrySize(byte[] file, int position) {
        CodedInputStream in = CodedInputStream.newInstance(file, position, file.length - position);
        int length;
        try {
            length = in.readRawVarint32();
        } catch (IOException e) {
            return 0; // no varint
        }
        int message = position + in.getTotalBytesRead();
        if (length <= 0 || length > file.length - message - Integer.BYTES || file[message] != FIRST_TAG) {
            return 0;
        }
        int checked = message + length - position;
        CRC32C crc = new CRC32C();
        crc.update(file, position, checked);
        return ByteBuffer.wrap(file).getInt(position + checked) == (int) crc.getValue() ? checked + Integer.BYTES : 0;
    }
}
