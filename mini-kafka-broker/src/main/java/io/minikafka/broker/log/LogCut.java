package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentBatches;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/**
 * Closes the log of a follower and removes its end, or all of it, from the files. A crash at any moment leaves a log without
 * gaps. Regions that are still in use stay as they were.
 *
 * <p>Threads: the one that opens the log again afterwards.
 */
final class LogCut {
    private final PartitionLog log;
    private final FileSystem files;

    LogCut(PartitionLog log) {
        this.log = log;
        this.files = log.files();
    }

    /** Removes the batches that have {@code offset} or a later one. Returns the offset after the last batch that is left. */
    long cutTo(long offset) throws IOException {
        Segment cut;
        SegmentBatches.ReadEnd end;
        try {
            LogView last = log.stop();
            int index = last.indexOf(offset);
            cut = last.segment(index);
            end = last.segment(index)
                    .whileUsed(() -> last.segment(index).batches().endBefore(offset, last.bytesOf(index)));
            deleteAfter(index, last);
        } finally {
            log.close();
        }
        cut(cut, end.position());

        return end.offset();
    }

    /** Removes all batches. The log that is opened next begins at {@code startOffset}, after a record of {@code epochBefore}, if that is known. */
    void restartAt(long startOffset, int epochBefore) throws IOException {
        try {
            LogView last = log.stop();
            StartMark.remove(files, log.folder());
            deleteAfter(-1, last);
        } finally {
            log.close();
        }
        if (startOffset < log.logStartOffset()) {
            // A crash must not leave the old start with the new epochs, or the follower would go on from there.
            LogStart.store(files, log.folder(), 0);
        }
        if (epochBefore >= 0) {
            LeaderEpochs.storeOnly(files, log.folder(), epochBefore, startOffset - 1);
        } else {
            LeaderEpochs.delete(files, log.folder());
        }
        Segment.create(files, log.folder(), startOffset, log.config()).release();
        LogStart.store(files, log.folder(), startOffset); // its fsync covers the names of that segment, too
    }

    /** Deletes the last segment first, so that a crash leaves no gap. */
    private void deleteAfter(int index, LogView last) throws IOException {
        for (int i = last.segmentCount() - 1; i > index; i--) {
            last.segment(i).delete(log.storage());
            files.syncFolder(log.folder());
        }
    }

    private void cut(Segment segment, int bytes) throws IOException {
        if (segment.tryRetain()) {
            try {
                // Somebody reads the file, so a copy of its beginning takes its place.
                SegmentFiles.copy(files, segment.channel(), 0, bytes, segment.path());
            } finally {
                segment.release();
            }
        } else {
            try (FileChannel channel = files.open(segment.path(), StandardOpenOption.WRITE)) {
                channel.truncate(bytes);
                channel.force(true);
            }
        }
    }
}
