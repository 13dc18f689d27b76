package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Parser;
import io.minikafka.common.record.Compression;
import java.util.ArrayList;
import java.util.List;

/** The table of the topic configs whose default is a setting of the broker. */
public final class TopicSettings {
    static final String DELETE = "delete";
    static final String COMPACT = "compact";

    static final TopicSetting<Integer> MAX_MESSAGE_BYTES = TopicSetting.of(
            "max.message.bytes",
            "message.max.bytes",
            "1048588",
            Parser.int32(0, Integer.MAX_VALUE),
            "Maximum size of a record batch as stored (after any compression), in bytes");
    static final TopicSetting<String> COMPRESSION_TYPE = TopicSetting.of(
            "compression.type",
            "compression.type",
            TopicCompression.PRODUCER,
            Parser.oneOf(TopicCompression.NAMES),
            "Compression of stored batches; producer keeps the codec that the producer used. Recompressing costs CPU"
                    + " time and delays large batches");
    static final TopicSetting<Integer> GZIP_LEVEL =
            levelOf(Compression.GZIP, "1 MB takes about 20 ms at level -1, and twice as long at 9");
    static final TopicSetting<Integer> LZ4_LEVEL =
            levelOf(Compression.LZ4, "1 MB takes about 2 ms at level 9, and 70 ms at 17");
    static final TopicSetting<Integer> ZSTD_LEVEL =
            levelOf(Compression.ZSTD, "1 MB takes about 5 ms at level 3, and half a second at 19");
    static final TopicSetting<String> TIMESTAMP_TYPE = TopicSetting.of(
            "message.timestamp.type",
            "log.message.timestamp.type",
            "CreateTime",
            Parser.oneOf("CreateTime", "LogAppendTime"),
            "Whether records keep the timestamp of the producer or get the time of the append");
    static final TopicSetting<Long> TIMESTAMP_BEFORE_MAX_MS = TopicSetting.of(
            "message.timestamp.before.max.ms",
            "log.message.timestamp.before.max.ms",
            "9223372036854775807",
            Parser.int64(0, Long.MAX_VALUE),
            "With CreateTime: how far the timestamp of a new record may be in the past, in ms");
    static final TopicSetting<Long> TIMESTAMP_AFTER_MAX_MS = TopicSetting.of(
            "message.timestamp.after.max.ms",
            "log.message.timestamp.after.max.ms",
            "3600000",
            Parser.int64(0, Long.MAX_VALUE),
            "With CreateTime: how far the timestamp of a new record may be in the future, in ms");
    static final TopicSetting<Integer> SEGMENT_BYTES = TopicSetting.of(
            "segment.bytes",
            "log.segment.bytes",
            "1073741824",
            Parser.int32(1024, Integer.MAX_VALUE),
            "Size at which the log rolls to a new segment, in bytes");
    static final TopicSetting<Long> SEGMENT_MS = TopicSetting.of(
            "segment.ms",
            "log.roll.ms",
            "604800000",
            Parser.int64(1, Long.MAX_VALUE),
            "Segment age at which the log rolls to a new segment, even if nothing is appended, in ms");
    static final TopicSetting<Integer> INDEX_INTERVAL_BYTES = TopicSetting.of(
            "index.interval.bytes",
            "log.index.interval.bytes",
            "4096",
            Parser.int32(0, Integer.MAX_VALUE),
            "How many bytes of the log lie between two index entries");
    static final TopicSetting<Integer> SEGMENT_INDEX_BYTES = TopicSetting.of(
            "segment.index.bytes",
            "log.index.size.max.bytes",
            "10485760",
            Parser.int32(4, Integer.MAX_VALUE),
            "Index size at which the log rolls to a new segment, in bytes. An index always has room for at least one entry");
    static final TopicSetting<List<String>> CLEANUP_POLICY = TopicSetting.of(
            "cleanup.policy",
            "log.cleanup.policy",
            DELETE,
            Parser.anyNumberOf(Parser.oneOf(DELETE, COMPACT)),
            "The policy delete removes old segments, and compact keeps the latest record of each key. They can be"
                    + " combined, and an empty list keeps all records");
    static final TopicSetting<Long> RETENTION_MS = TopicSetting.of(
                    "retention.ms",
                    "log.retention.ms",
                    "604800000",
                    Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
                    "How long the delete policy keeps a segment, measured from its newest record, in ms; -1 means no limit")
            .withTopicRange(Parser.int64(-1, Long.MAX_VALUE));
    static final TopicSetting<Long> RETENTION_BYTES = TopicSetting.of(
            "retention.bytes",
            "log.retention.bytes",
            "-1",
            Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
            "How many bytes per partition the delete policy keeps; a negative value means no limit. The oldest segments"
                    + " are deleted as long as at least this many bytes remain");
    static final TopicSetting<Long> LOCAL_RETENTION_MS = TopicSetting.of(
            "local.retention.ms",
            "log.local.retention.ms",
            "-2",
            Parser.int64(-2, Long.MAX_VALUE),
            "How long a tiered topic keeps a segment on the broker's disk, in ms; -2 means the same as retention.ms, and"
                    + " -1 no limit. It must not exceed retention.ms");
    static final TopicSetting<Long> LOCAL_RETENTION_BYTES = TopicSetting.of(
            "local.retention.bytes",
            "log.local.retention.bytes",
            "-2",
            Parser.int64(-2, Long.MAX_VALUE),
            "How many bytes per partition a tiered topic keeps on the broker's disk; -2 means the same as"
                    + " retention.bytes, and -1 no limit. It must not exceed retention.bytes");
    static final TopicSetting<Long> DELETE_RETENTION_MS = TopicSetting.of(
            "delete.retention.ms",
            "log.cleaner.delete.retention.ms",
            "86400000",
            Parser.int64(0, Long.MAX_VALUE),
            "How long a compacted topic keeps a tombstone (a record with a null value) after its first compaction, in ms");
    static final TopicSetting<Double> MIN_CLEANABLE_RATIO = TopicSetting.of(
            "min.cleanable.dirty.ratio",
            "log.cleaner.min.cleanable.ratio",
            "0.5",
            Parser.float64(0, 1),
            "Fraction of a log that must be dirty (not yet compacted) before the log is compacted again");
    static final TopicSetting<Long> MIN_COMPACTION_LAG_MS = TopicSetting.of(
            "min.compaction.lag.ms",
            "log.cleaner.min.compaction.lag.ms",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "Minimum time for which a record stays uncompacted, in ms");
    static final TopicSetting<Long> MAX_COMPACTION_LAG_MS = TopicSetting.of(
            "max.compaction.lag.ms",
            "log.cleaner.max.compaction.lag.ms",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "Maximum time for which a record stays uncompacted, even if the log has not reached its minimum dirty ratio, in ms");
    static final TopicSetting<String> FLUSH_POLICY = TopicSetting.of(
            "flush.policy",
            "log.flush.policy",
            "commit",
            Parser.oneOf("os", "interval", "commit"),
            "When records are synced to disk: before they are acknowledged (commit), within flush.ms (interval), or by the"
                    + " next checkpoint (os). With interval, flush.ms defaults to one second");
    static final TopicSetting<Long> FLUSH_MS = TopicSetting.of(
            "flush.ms",
            "log.flush.interval.ms",
            "9223372036854775807",
            Parser.int64(0, Long.MAX_VALUE),
            "Maximum time before the broker starts to sync a record to disk, in ms. The acknowledgement does not wait for the sync");
    static final TopicSetting<Long> FLUSH_MESSAGES = TopicSetting.of(
            "flush.messages",
            "log.flush.interval.messages",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "Number of unsynced records in a partition that triggers a sync to disk; 1 syncs every write. The write"
                    + " that reaches this number is acknowledged only after the sync");

    public static final List<TopicSetting<?>> ALL = withClusterSettings(
            MAX_MESSAGE_BYTES,
            COMPRESSION_TYPE,
            GZIP_LEVEL,
            LZ4_LEVEL,
            ZSTD_LEVEL,
            TIMESTAMP_TYPE,
            TIMESTAMP_BEFORE_MAX_MS,
            TIMESTAMP_AFTER_MAX_MS,
            SEGMENT_BYTES,
            SEGMENT_MS,
            INDEX_INTERVAL_BYTES,
            SEGMENT_INDEX_BYTES,
            CLEANUP_POLICY,
            RETENTION_MS,
            RETENTION_BYTES,
            LOCAL_RETENTION_MS,
            LOCAL_RETENTION_BYTES,
            DELETE_RETENTION_MS,
            MIN_CLEANABLE_RATIO,
            MIN_COMPACTION_LAG_MS,
            MAX_COMPACTION_LAG_MS,
            FLUSH_POLICY,
            FLUSH_MS,
            FLUSH_MESSAGES);

    private TopicSettings() {}

    private static TopicSetting<Integer> levelOf(Compression codec, String figures) {
        String name = "compression." + codec.configName() + ".level";
        return TopicSetting.of(
                name,
                name,
                Integer.toString(codec.defaultLevel()),
                codec.levels(),
                "Compression level for compression.type=" + codec.configName()
                        + ". Higher levels compress better but are slower: " + figures);
    }

    private static List<TopicSetting<?>> withClusterSettings(TopicSetting<?>... own) {
        List<TopicSetting<?>> all = new ArrayList<>(List.of(own));
        all.addAll(ClusterSettings.ALL);
        return List.copyOf(all);
    }
}
