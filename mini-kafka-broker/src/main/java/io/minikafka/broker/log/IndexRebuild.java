package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds broken indexes of a segment from its batches.
 *
 * <p>Threads: any may ask for it; the storage thread does it.
 */
final class IndexRebuild {
    private static final Logger LOG = LoggerFactory.getLogger(IndexRebuild.class);

    private final TopicPartition partition;
    private final LogContext context;
    private final LogWriter writer;

    IndexRebuild(TopicPartition partition, LogContext context, LogWriter writer) {
        this.partition = partition;
        this.context = context;
        this.writer = writer;
    }

    /** Does not wait. Without a free place in the queue, the indexes stay unused until the next start. */
    void schedule(Segment segment) {
        context.onStorageThread(partition, () -> run(segment));
    }

    private void run(Segment segment) {
        try {
            if (writer.retainClosed(segment)) {
                try {
                    run(partition, segment, writer.config());
                } finally {
                    segment.release();
                }
            }
        } catch (IOException e) {
            if (!writer.isClosed()) {
                LOG.error("{}: the indexes of {} could not be rebuilt and stay unused", partition, segment.path(), e);
            }
        }
    }

    /** The same at once, for a segment to which nobody appends. */
    static void run(TopicPartition partition, Segment segment, LogConfig config) throws IOException {
        int bytes = segment.sealedBytes();
        int whole = BatchWalker.wholeBytes(segment, bytes);
        if (whole < bytes) {
            LOG.error("{}: {} is damaged at position {}; its indexes are kept", partition, segment.path(), whole);
            segment.keepIndex();
            return;
        }
        SegmentAppender.rebuilding(segment, bytes, config, 0).finishIndexes();
        segment.indexRepaired();
        LOG.info("{}: the indexes of {} are rebuilt", partition, segment.path());
    }
}
