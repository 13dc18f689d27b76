package io.minikafka.broker.metadata;

import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the brokers of a cluster understand of each other. Each registers with the newest format that it has. So a new kind of
 * command or change gets a new format, and waits until the last broker is upgraded: an older one would ignore half of the
 * command, or could not go on after the change.
 *
 * <p>The metadata keeps the highest format that has been {@linkplain #inUse in use}, and the controller admits no broker below it.
 * A command raises it to its {@link MetadataCommand#format}. What is stored without a command, for example a new kind of record
 * in an internal topic, needs {@link MetadataStore#useFormat} first.
 */
public final class MetadataFormat {
    /** Of brokers that do not say which one they have. */
    public static final int FIRST = 1;

    /** {@link MetadataCommand.CreatePartitions} can name the brokers. */
    static final int CHOSEN_REPLICAS = 2;

    /** A new user can come with ACLs, and a change of quotas keeps those that it does not name. */
    static final int USERS_WITH_ACLS = 3;

    /** A topic can have {@code flush.ms=0}. */
    static final int IMMEDIATE_FLUSH = 4;

    /** A topic can have each config of Kafka in Kafka's range, and brokers have {@link BrokerConfigs}. */
    static final int KAFKA_CONFIGS = 5;

    /** Groups have {@link GroupConfigs}, topics have configs for queues, and coordinators store share groups. */
    public static final int QUEUES = 6;

    /** The topic of the schema registry is internal, and topics have configs for validation. */
    public static final int SCHEMAS = 7;

    /** There are mirrors, topics that they copy, and producer resets in their logs. */
    public static final int MIRRORS = 8;

    /** The metadata has the highest format in use, and the controller knows {@link MetadataCommand.UseFormat}. */
    public static final int STORED_FORMAT = 9;

    /** Mirrors store their {@link MirrorHistory} and the progress of partitions, and leaders report all that a promotion checks. */
    public static final int MIRROR_HISTORY = 9;

    /** The records of a Protobuf schema may have message indexes that do not count its map fields. */
    public static final int DECLARED_INDEXES = 9;

    /** The schema registry has the setting {@code normalize} and the option {@code resolved}, and knows the default context. */
    public static final int REGISTRY_FIELDS = 9;

    /** A schema may have a size or a form that release 8d47a080 cannot parse. */
    public static final int NEW_SCHEMA_FORMS = 9;

    /** The leaders of queues know the methods {@code reserveWorker} and {@code writeDeadLetter}. */
    public static final int QUEUE_PEERS = 9;

    /** A group can have a {@link GroupConfigs#DEAD_LETTER_USER}. */
    static final int DEAD_LETTER_USERS = 9;

    /** Group coordinators keep a revocation that has no new member epoch. */
    public static final int REVOCATIONS_IN_SAME_EPOCH = 9;

    /** Group coordinators protect the lists of dead letters that were retried or discarded out of order. */
    public static final int SETTLED_DEAD_LETTERS = 9;

    /** Brokers take part in the rounds of a bucket, and compact no further than it has saved. */
    public static final int BUCKET = 9;

    /** Group coordinators store streams groups. */
    public static final int STREAMS_GROUPS = 9;

    /** A topic can have {@link TopicImage#initialPartitions}, and a group {@link GroupConfigs#ACCEPTED_GROWN_TOPICS}. */
    public static final int GROWN_TOPICS = 9;

    /** A leader tells its followers where its log may lack tombstones and markers. */
    public static final int REPORTED_TOMBSTONES = 9;

    /** The controller checks the configs that a command {@linkplain MetadataCommand.AlterConfigs#expected expects}. */
    static final int EXPECTED_CONFIGS = 9;

    /** Nodes know the method {@code describeRetention}. */
    public static final int COMPARED_RETENTION = 10;

    /** Brokers know the method {@code readIntact}. */
    public static final int REPAIRS = 10;

    /** The first format that release 9a2d52a28 does not know. It belongs to format 5 of the data folder. */
    static final int TENTH = 10;

    /** {@link BrokerConfigs} can pause deletion, and have the retention of offsets and the history of the bucket. */
    static final int DELETION_SETTINGS = 10;

    /** A topic can have a {@link TopicRestore}, and leaders fill it from the bucket. */
    public static final int RESTORED_TOPICS = 10;

    /** The first format that release 64e12db1c does not know. It belongs to format 6 of the data folder. */
    static final int ELEVENTH = 11;

    /** Topics and groups can have the configs that Kafka 4.4 introduced. */
    static final int KAFKA_4_4_CONFIGS = 11;

    /** The controller takes a broker out of the ISRs when its heartbeat asks for that. */
    public static final int STEP_ASIDE = 11;

    /** The first format that release 80856147c does not know. It belongs to format 7 of the data folder. */
    static final int TWELFTH = 12;

    /** An ACL can name a group of users, and a {@link GroupConfigs#DEAD_LETTER_USER} can have groups. */
    static final int USER_GROUPS = 12;

    /** Transaction coordinators read the partitions that a transactional id has reserved. */
    public static final int RESERVED_PARTITIONS = 13;

    public static final int NEWEST = 13;

    /** For each format of a data folder, from 1 on: the format that a broker needs for whatever such a folder may have. */
    private static final int[] OF_FOLDERS = {FIRST, FIRST, MIRRORS, STORED_FORMAT, TENTH, ELEVENTH, TWELFTH, NEWEST};

    private MetadataFormat() {}

    /** What a broker must have to serve everything that a data folder of this format may contain. */
    public static int ofFolder(int folderFormat) {
        return OF_FOLDERS[folderFormat - 1];
    }

    /**
     * The highest format that the cluster has used. Releases before {@link #STORED_FORMAT} did not store it, so the content of
     * the image is examined, too.
     */
    public static int inUse(MetadataImage image) {
        int oldest = NEWEST;
        for (BrokerImage broker : image.brokers().values()) {
            oldest = Math.min(oldest, broker.format());
        }
        int format = image.format();
        if (oldest >= QUEUES && oldest < STORED_FORMAT) {
            format = Math.max(format, oldest); // such brokers create share groups without a trace in the metadata
        }
        for (FolderFeature feature : MetadataFeatures.of(image)) {
            // A node may get a role during a rolling upgrade, and the older brokers still have to be able to restart.
            if (feature != FolderFeature.NODE_ROLES || oldest >= KAFKA_CONFIGS) {
                format = Math.max(format, ofFolder(feature.format()));
            }
        }
        return format;
    }

    /**
     * Returns a format that was read from the metadata.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_VERSION} if it is that of a later release
     */
    static int requireKnown(int format) {
        if (format > NEWEST) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the cluster uses metadata format " + format + ", and this release knows up to " + NEWEST
                            + "; upgrade the broker");
        }
        return format;
    }

    /** What a broker must have to serve a topic with these configs. */
    static int ofConfigs(Map<String, String> configs) {
        Set<FolderFeature> features = MetadataFeatures.of(configs);
        if (features.contains(FolderFeature.KAFKA_4_4_CONFIGS)) {
            return KAFKA_4_4_CONFIGS;
        }
        if (features.contains(FolderFeature.BUCKET)) {
            return BUCKET;
        }
        if (features.contains(FolderFeature.SCHEMAS)) {
            return SCHEMAS;
        }
        if (features.contains(FolderFeature.QUEUE_TOPICS)) {
            return QUEUES;
        }
        if (features.contains(FolderFeature.KAFKA_TOPIC_CONFIGS)) {
            return KAFKA_CONFIGS;
        }
        return features.contains(FolderFeature.IMMEDIATE_FLUSH) ? IMMEDIATE_FLUSH : FIRST;
    }

    /** The ids of the brokers that do not understand the command. */
    public static List<Integer> tooOld(Map<Integer, BrokerImage> brokers, MetadataCommand command) {
        return tooOld(brokers, command.format());
    }

    /** The same for a format. */
    public static List<Integer> tooOld(Map<Integer, BrokerImage> brokers, int format) {
        return brokers.values().stream()
                .filter(broker -> broker.format() < format)
                .map(BrokerImage::id)
                .toList();
    }

    /**
     * Returns the command if all brokers understand it.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_VERSION} if not
     */
    public static <C extends MetadataCommand> C requireAll(Map<Integer, BrokerImage> brokers, C command) {
        requireAll(brokers, command.format());
        return command;
    }

    /** The same check for a format. */
    public static void requireAll(Map<Integer, BrokerImage> brokers, int format) {
        List<Integer> older = tooOld(brokers, format);
        if (!older.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the brokers " + older + " have to be upgraded before the cluster can do this");
        }
    }
}
