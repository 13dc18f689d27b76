package io.minikafka.broker.log.cleaner;

import io.minikafka.common.record.RecordCursor;
import java.io.IOException;

/** Knows which records of a compaction pass have no later record with the same key. */
interface LatestRecords {
    /** The record must have a key, must not be aborted, and must lie before the end of the pass. */
    boolean isLatest(RecordCursor record) throws IOException;
}
