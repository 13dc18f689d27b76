package io.minikafka.broker.storage;

/**
 * What a data folder can get that older versions would misread, with the first format that has it. A version refuses a
 * folder whose format it does not know.
 *
 * <p>A feature that stores something new adds a row with the format of its release, and calls {@link DataFolder#require}
 * before it writes. docs/internals/file-formats.md gets a row that begins with its description. A release that adds rows takes the next number. The number of a row never changes.
 */
public enum FolderFeature {
    CLUSTER(2, "the metadata of a cluster"),
    TRANSACTIONS(2, "transactions"),
    SECURITY(2, "users, permissions or quotas"),
    CLASSIC_GROUPS(2, "a group of the classic protocol"),
    REGEX_SUBSCRIPTIONS(2, "a subscription by regular expression"),
    NEWER_TOPIC_CONFIGS(2, "a topic config that older versions do not know"),
    IMMEDIATE_FLUSH(3, "a topic with flush.ms=0"),
    KAFKA_TOPIC_CONFIGS(3, "a topic config, or a value of one, that older versions refuse"),
    BROKER_CONFIGS(3, "settings that were changed while the broker ran"),
    NODE_ROLES(3, "a node that is only a broker, or only a controller"),
    GROUP_CONFIGS(3, "configs of a group"),
    QUEUE_TOPICS(3, "a topic config for queues"),
    SHARE_GROUPS(3, "a share group"),
    SCHEMAS(3, "schemas, or a topic config for their validation"),
    MIRRORS(3, "a mirror"),
    MIRROR_HISTORY(4, "the history of a mirror"),
    DECLARED_INDEXES(4, "a Protobuf schema with a nested message after a map field"),
    NORMALIZE_CONFIG(4, "the setting normalize of the schema registry"),
    NEW_SCHEMA_FORMS(4, "a schema that earlier releases cannot parse"),
    DEAD_LETTER_USER(4, "a dead-letter topic that was named by a user who is no administrator"),
    SETTLED_DEAD_LETTERS(4, "a list of dead letters that were retried or discarded out of order"),
    BUCKET(4, "a bucket, or the result of a restore"),
    STREAMS_GROUPS(4, "a streams group"),
    GROWN_TOPICS(4, "the initial number of partitions of a topic, or a group that accepts grown topics"),
    METADATA_FORMAT_9(4, "metadata of format 9"),
    DELETION_SETTINGS(5, "paused deletion, or a dynamic retention of offsets or restore points"),
    RESTORED_TOPICS(5, "a topic that was restored into a running broker"),
    JOURNAL(5, "a journal"),
    METADATA_FORMAT_10(5, "metadata of format 10"),
    KAFKA_4_4_CONFIGS(6, "a topic or group config that Kafka 4.4 introduced"),
    METADATA_FORMAT_11(6, "metadata of format 11"),
    USER_GROUPS(7, "a group of users in an ACL, or among those of the user who named a dead-letter topic"),
    METADATA_FORMAT_12(7, "metadata of format 12"),
    RESERVED_PARTITIONS(8, "a transaction that reserves partitions for the next one"),
    METADATA_FORMAT_13(8, "metadata of format 13");

    private final int format;
    private final String description;

    FolderFeature(int format, String description) {
        this.format = format;
        this.description = description;
    }

    public int format() {
        return format;
    }

    public String description() {
        return description;
    }

    /** The newest format that this version reads. */
    public static int newestFormat() {
        int newest = 0;
        for (FolderFeature feature : values()) {
            newest = Math.max(newest, feature.format);
        }
        return newest;
    }
}
