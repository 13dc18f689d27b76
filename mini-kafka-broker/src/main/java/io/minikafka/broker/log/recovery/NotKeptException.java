package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.segment.SegmentAppender;
import java.io.IOException;
import java.nio.file.Path;

/** Recovery could not copy what it has to remove from a segment, for instance because the disk is full. Nothing is removed. */
final class NotKeptException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient SegmentAppender end;

    /** @param end where the damage begins */
    NotKeptException(SegmentAppender end, Path copy, IOException cause) {
        super(
                end.segment().path() + " is damaged at position " + end.sizeInBytes() + ", where offset "
                        + end.nextOffset() + " belongs, and what follows could not be copied to " + copy + ": "
                        + cause.getMessage() + "; make room on the disk",
                cause);
        this.end = end;
    }

    SegmentAppender end() {
        return end;
    }
}
