package io.minikafka.broker.sim;

import io.minikafka.broker.cluster.replica.ReplicaLog;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The real log of a replica, used as a leader and a follower use it. */
final class SimDiskLog implements ReplicaLog {
    private static final LogSpec SPEC =
            new LogSpec("id", new LogConfig(1_000, 3_600_000, 100, 1 << 20, TimestampType.CREATE_TIME), true);

    private final SimDisk disk;
    private final TopicPartition id;
    private PartitionLog log;

    SimDiskLog(SimDisk disk, TopicPartition id) {
        this.disk = disk;
        this.id = id;
        open();
    }

    /** The broker has started. */
    void open() {
        log = disk.logs().openLog(id, SPEC);
    }

    void delete() {
        disk.logs().deleteLog(id);
    }

    void lead(int epoch) {
        log.replica().lead(epoch);
    }

    void follow() {
        log.replica().follow();
    }

    @Override
    public long startOffset() {
        return log.logStartOffset();
    }

    @Override
    public long endOffset() {
        return log.logEndOffset();
    }

    @Override
    public int lastEpoch() {
        return endOffset() == startOffset() ? -1 : log.epochs().latest();
    }

    @Override
    public int epochBeforeStart() {
        return log.epochs().at(log.logStartOffset() - 1);
    }

    @Override
    public EpochEnd endOf(int epoch) {
        return log.epochs().endOf(epoch);
    }

    /** The leader writes. */
    void append(SimBatch batch) {
        log.append(bytes(batch), batch.epoch());
    }

    /** The leader has sent it. */
    void copy(SimBatch batch) {
        ByteBuffer bytes = bytes(batch);
        RecordBatch.at(bytes, 0).assign(endOffset(), batch.epoch());
        log.replica().append(bytes);
    }

    private static ByteBuffer bytes(SimBatch batch) {
        return Batches.batch(0, Long.toString(batch.value()));
    }

    void truncate(long end) {
        log = disk.logs().cutTo(id, end);
        log.replica().follow();
    }

    void restartAt(long offset) {
        log = disk.logs().restartAt(id, offset, -1);
        log.replica().follow();
    }

    void deleteBefore(long offset) {
        log.deleteRecordsBefore(offset);
    }

    /** All batches as text, for a comparison. */
    List<String> content() {
        List<String> content = new ArrayList<>();
        for (long next = startOffset(); next < endOffset(); ) {
            try (LogRegion region = log.read(next, 10_000, endOffset())) {
                for (RecordBatch batch : RecordBatches.in(region.readFully())) {
                    try (RecordCursor records = batch.records()) {
                        records.next();
                        content.add(new String(records.value(), StandardCharsets.UTF_8) + "@"
                                + batch.partitionLeaderEpoch());
                    }
                    next = batch.nextOffset();
                }
            }
        }
        return content;
    }
}
