package io.minikafka.broker.kafka;

import io.minikafka.broker.request.RequestKind;
import io.minikafka.wire.ApiSpec;
import io.minikafka.wire.message.ApiSpecs;
import java.util.EnumSet;
import java.util.Set;

/** The APIs of Kafka's protocol that the broker serves, each with the versions that it offers to clients. */
enum KafkaApi {
    /** Versions 0 to 2 are offered but not served: without them librdkafka switches compression off (KAFKA-18659). */
    PRODUCE(0, 0, 13),
    FETCH(1, 4, 18),
    LIST_OFFSETS(2, 1, 11),
    METADATA(3, 0, 13),
    OFFSET_COMMIT(8, 2, 10),
    OFFSET_FETCH(9, 1, 10),
    /** Version 6 is for share groups. */
    FIND_COORDINATOR(10, 0, 5),
    JOIN_GROUP(11, 0, 9),
    HEARTBEAT(12, 0, 4),
    LEAVE_GROUP(13, 0, 5),
    SYNC_GROUP(14, 0, 5),
    DESCRIBE_GROUPS(15, 0, 6),
    LIST_GROUPS(16, 0, 5),
    SASL_HANDSHAKE(17, 0, 1),
    API_VERSIONS(18, 0, 4),
    CREATE_TOPICS(19, 2, 7),
    DELETE_TOPICS(20, 1, 6),
    DELETE_RECORDS(21, 0, 2),
    /** Version 6 may still change. */
    INIT_PRODUCER_ID(22, 0, 5),
    OFFSET_FOR_LEADER_EPOCH(23, 2, 4),
    /** Later versions are for brokers. */
    ADD_PARTITIONS_TO_TXN(24, 0, 3),
    ADD_OFFSETS_TO_TXN(25, 0, 4),
    END_TXN(26, 0, 5),
    WRITE_TXN_MARKERS(27, 1, 2),
    TXN_OFFSET_COMMIT(28, 0, 5),
    DESCRIBE_ACLS(29, 1, 3),
    CREATE_ACLS(30, 1, 3),
    DELETE_ACLS(31, 1, 3),
    DESCRIBE_CONFIGS(32, 1, 4),
    ALTER_CONFIGS(33, 0, 2),
    DESCRIBE_LOG_DIRS(35, 1, 5),
    SASL_AUTHENTICATE(36, 0, 2),
    CREATE_PARTITIONS(37, 0, 3),
    DELETE_GROUPS(42, 0, 2),
    ELECT_LEADERS(43, 0, 2),
    INCREMENTAL_ALTER_CONFIGS(44, 0, 1),
    ALTER_PARTITION_REASSIGNMENTS(45, 0, 1),
    LIST_PARTITION_REASSIGNMENTS(46, 0, 0),
    OFFSET_DELETE(47, 0, 0),
    DESCRIBE_CLIENT_QUOTAS(48, 0, 1),
    ALTER_CLIENT_QUOTAS(49, 0, 1),
    DESCRIBE_USER_SCRAM_CREDENTIALS(50, 0, 0),
    ALTER_USER_SCRAM_CREDENTIALS(51, 0, 0),
    DESCRIBE_QUORUM(55, 0, 2),
    DESCRIBE_CLUSTER(60, 0, 2),
    DESCRIBE_PRODUCERS(61, 0, 0),
    UNREGISTER_BROKER(64, 0, 0),
    DESCRIBE_TRANSACTIONS(65, 0, 0),
    LIST_TRANSACTIONS(66, 0, 2),
    CONSUMER_GROUP_HEARTBEAT(68, 0, 1),
    CONSUMER_GROUP_DESCRIBE(69, 0, 1),
    LIST_CONFIG_RESOURCES(74, 0, 1),
    DESCRIBE_TOPIC_PARTITIONS(75, 0, 0);

    /** They may wait for other members of a group. */
    static final Set<KafkaApi> OF_MEMBERS = EnumSet.of(JOIN_GROUP, SYNC_GROUP, HEARTBEAT);

    /**
     * What clients may send last before they disconnect, without waiting for the answer. So it is served even if they have gone.
     */
    static final Set<KafkaApi> OUTLIVE_SENDER =
            EnumSet.of(PRODUCE, OFFSET_COMMIT, LEAVE_GROUP, CONSUMER_GROUP_HEARTBEAT, TXN_OFFSET_COMMIT, END_TXN);

    private static final KafkaApi[] BY_KEY = new KafkaApi[128];

    static {
        for (KafkaApi api : values()) {
            BY_KEY[api.key] = api;
        }
    }

    final int key;
    final int lowestVersion;
    final int highestVersion;

    @SuppressWarnings("ImmutableEnumChecker") // a record of numbers and a name
    final ApiSpec spec;

    KafkaApi(int key, int lowestVersion, int highestVersion) {
        this.key = key;
        this.lowestVersion = lowestVersion;
        this.highestVersion = highestVersion;
        this.spec = ApiSpecs.ALL.stream()
                .filter(api -> api.key() == key)
                .findFirst()
                .orElseThrow();
    }

    /** The API with this number; null if the broker does not serve it. */
    static KafkaApi of(int key) {
        return key < 0 || key >= BY_KEY.length ? null : BY_KEY[key];
    }

    /** Whether the broker can read and answer this version. */
    boolean serves(int version) {
        return version >= Math.max(lowestVersion, spec.lowestVersion()) && version <= highestVersion;
    }

    /** Whether requests and answers of this version have compact lengths and tagged fields. */
    boolean isFlexible(int version) {
        return version >= spec.firstFlexibleVersion();
    }

    /** Whether the answer's head has tagged fields: never for ApiVersions, whose client may not know that version yet. */
    boolean hasTagsInAnswerHead(int version) {
        return isFlexible(version) && this != API_VERSIONS;
    }

    RequestKind kind() {
        return switch (this) {
            case PRODUCE, FETCH, JOIN_GROUP, SYNC_GROUP, HEARTBEAT -> RequestKind.WAITING;
            case OFFSET_FETCH,
                    LIST_GROUPS,
                    DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    DESCRIBE_CONFIGS,
                    LIST_CONFIG_RESOURCES,
                    DESCRIBE_LOG_DIRS,
                    DESCRIBE_TOPIC_PARTITIONS,
                    LIST_PARTITION_REASSIGNMENTS,
                    LIST_TRANSACTIONS,
                    DESCRIBE_TRANSACTIONS,
                    DESCRIBE_PRODUCERS,
                    DESCRIBE_USER_SCRAM_CREDENTIALS,
                    DESCRIBE_ACLS,
                    DESCRIBE_CLIENT_QUOTAS -> RequestKind.LISTING;
            default -> RequestKind.OTHER;
        };
    }

    /** Whether clients may use it before they have logged in. */
    boolean isForStrangers() {
        return this == API_VERSIONS || this == SASL_HANDSHAKE || this == SASL_AUTHENTICATE;
    }

    /** The method's name in statistics: that of the JSON-RPC method that does the same, if there is one. */
    String methodName() {
        return Character.toLowerCase(spec.name().charAt(0)) + spec.name().substring(1);
    }
}
