package io.minikafka.broker.log.segment;

import java.io.IOException;
import java.nio.file.Path;

/** Something other than this broker cut, extended, moved or deleted the file of a segment that is in use. */
public final class SegmentChangedException extends IOException {
    private static final long serialVersionUID = 1L;

    private SegmentChangedException(String message) {
        super(message);
    }

    static SegmentChangedException size(Path file, long expectedBytes, long bytes) {
        return new SegmentChangedException(
                "something else changed " + file + ", which has " + bytes + " bytes instead of " + expectedBytes);
    }

    static SegmentChangedException content(Path file, long position) {
        return new SegmentChangedException("something else changed " + file + ", which has other bytes before position "
                + position + " than the broker wrote");
    }

    static SegmentChangedException missing(Path file) {
        return new SegmentChangedException("something else deleted or moved " + file);
    }

    static SegmentChangedException unreadable(Path file, IOException cause) {
        return new SegmentChangedException("something else damaged " + file + ": " + cause.getMessage());
    }
}
