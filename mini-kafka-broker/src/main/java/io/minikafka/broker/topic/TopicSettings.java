package io.minikafka.broker.topic;

import io.minikafka.common.config.Parser;
import io.minikafka.common.record.Compression;
import java.util.ArrayList;
import java.util.List;

/** The table of the topic configs whose default is a setting of the broker. */
final class TopicSettings {
    static final String DELETE = "delete";
    static final String COMPACT = "compact";

    static final TopicSetting<Integer> MAX_MESSAGE_BYTES = TopicSetting.of(
            "max.message.bytes",
            "message.max.bytes",
            "1048588",
            Parser.int32(0, Integer.MAX_VALUE),
            "Largest batch as it is stored, in bytes");
    static final TopicSetting<String> COMPRESSION_TYPE = TopicSetting.of(
            "compression.type",
            "compression.type",
            TopicCompression.PRODUCER,
            Parser.oneOf(TopicCompression.NAMES),
            "How batches are stored: as the producer compressed them, uncompressed, or in one codec. Compressing again costs"
                    + " processor time, and large batches wait for it");
    static final TopicSetting<Integer> GZIP_LEVEL =
            levelOf(Compression.GZIP, "-1 takes about 20 ms for 1 MB, 9 twice that");
    static final TopicSetting<Integer> LZ4_LEVEL = levelOf(Compression.LZ4, "9 takes about 2 ms for 1 MB, 17 some 70");
    static final TopicSetting<Integer> ZSTD_LEVEL =
            levelOf(Compression.ZSTD, "3 takes about 5 ms for 1 MB, 19 half a second");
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
            "Largest size of a segment, in bytes; then the log rolls");
    static final TopicSetting<Long> SEGMENT_MS = TopicSetting.of(
            "segment.ms",
            "log.roll.ms",
            "604800000",
            Parser.int64(1, Long.MAX_VALUE),
            "Largest age of a segment, in ms; then the log rolls, even if nothing is appended");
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
            "Largest size of an index, in bytes; then the log rolls. It always has room for one entry");
    static final TopicSetting<List<String>> CLEANUP_POLICY = TopicSetting.of(
            "cleanup.policy",
            "log.cleanup.policy",
            DELETE,
            Parser.anyNumberOf(Parser.oneOf(DELETE, COMPACT)),
            "delete removes old segments, compact keeps the last record of each key; both are possible, and nothing keeps all records");
    static final TopicSetting<Long> RETENTION_MS = TopicSetting.of(
                    "retention.ms",
                    "log.retention.ms",
                    "604800000",
                    Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
                    "With delete: how long records are kept, in ms, counted from the newest one of a segment; -1 for ever")
            .withTopicRange(Parser.int64(-1, Long.MAX_VALUE));
    static final TopicSetting<Long> RETENTION_BYTES = TopicSetting.of(
            "retention.bytes",
            "log.retention.bytes",
            "-1",
            Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
            "With delete: how many bytes a partition keeps; its oldest segments are deleted while the rest has as many. Below 0"
                    + " for no limit");
    static final TopicSetting<Long> DELETE_RETENTION_MS = TopicSetting.of(
            "delete.retention.ms",
            "log.cleaner.delete.retention.ms",
            "86400000",
            Parser.int64(0, Long.MAX_VALUE),
            "With compact: how long a tombstone (a record without value) stays after its first compaction, in ms");
    static final TopicSetting<Double> MIN_CLEANABLE_RATIO = TopicSetting.of(
            "min.cleanable.dirty.ratio",
            "log.cleaner.min.cleanable.ratio",
            "0.5",
            Parser.float64(0, 1),
            "With compact: a log is compacted again when this part of it is dirty, which means not compacted yet");
    static final TopicSetting<Long> MIN_COMPACTION_LAG_MS = TopicSetting.of(
            "min.compaction.lag.ms",
            "log.cleaner.min.compaction.lag.ms",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "With compact: how long a record stays uncompacted at least, in ms");
    static final TopicSetting<Long> MAX_COMPACTION_LAG_MS = TopicSetting.of(
            "max.compaction.lag.ms",
            "log.cleaner.max.compaction.lag.ms",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "With compact: how long a record stays uncompacted at most, even if the log is hardly dirty, in ms");
    static final TopicSetting<String> FLUSH_POLICY = TopicSetting.of(
            "flush.policy",
            "log.flush.policy",
            "os",
            Parser.oneOf("os", "interval", "commit"),
            "When records are synced to disk at the latest: os with the next checkpoint, interval within flush.ms (a second"
                    + " if that has no limit), commit before they are acknowledged");
    static final TopicSetting<Long> FLUSH_MS = TopicSetting.of(
            "flush.ms",
            "log.flush.interval.ms",
            "9223372036854775807",
            Parser.int64(0, Long.MAX_VALUE),
            "How long a record waits at most until its sync to disk begins, in ms; the response does not wait for it");
    static final TopicSetting<Long> FLUSH_MESSAGES = TopicSetting.of(
            "flush.messages",
            "log.flush.interval.messages",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "A write that brings the unsynced records of a partition to this number is synced to disk before it is"
                    + " acknowledged; 1 syncs each write");

    static final List<TopicSetting<?>> ALL = withClusterSettings(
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
                "With compression.type " + codec.configName()
                        + ": the compression level. Higher levels make smaller batches and take longer: " + figures);
    }

    private static List<TopicSetting<?>> withClusterSettings(TopicSetting<?>... own) {
        List<TopicSetting<?>> all = new ArrayList<>(List.of(own));
        all.addAll(ClusterSettings.ALL);
        return List.copyOf(all);
    }
}
