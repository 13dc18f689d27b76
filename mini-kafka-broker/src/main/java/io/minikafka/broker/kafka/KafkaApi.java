package io.minikafka.broker.kafka;

import static io.minikafka.broker.kafka.KafkaApi.DependsOn.MEMBERS;
import static io.minikafka.broker.kafka.KafkaApi.DependsOn.SENDER;
import static io.minikafka.broker.request.RequestKind.LISTING;
import static io.minikafka.broker.request.RequestKind.OTHER;
import static io.minikafka.broker.request.RequestKind.WAITING;
import static io.minikafka.broker.request.Throttling.BATCHES_OUT;
import static io.minikafka.broker.request.Throttling.BYTES_IN;
import static io.minikafka.broker.request.Throttling.BY_TIME;
import static io.minikafka.broker.request.Throttling.NEVER;
import static io.minikafka.broker.request.WhenServed.AFTER_DISCONNECT;
import static io.minikafka.broker.request.WhenServed.BEFORE_LOGIN;
import static io.minikafka.broker.request.WhenServed.LOGGED_IN;

import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.RequestKind;
import io.minikafka.broker.request.Throttling;
import io.minikafka.broker.request.WhenServed;
import io.minikafka.wire.ApiSpec;
import io.minikafka.wire.message.ApiSpecs;
import java.util.List;

/**
 * The table of the APIs of Kafka's protocol that the broker serves. A row has the API's key, the lowest and highest version that
 * clients are offered, and how its requests are served. No column has a default.
 */
public enum KafkaApi {
    /** Versions 0 to 2 are offered but not served: without them librdkafka switches compression off (KAFKA-18659). */
    PRODUCE(0, 0, 13, WAITING, AFTER_DISCONNECT, BYTES_IN, SENDER),
    FETCH(1, 4, 18, WAITING, LOGGED_IN, BATCHES_OUT, SENDER),
    LIST_OFFSETS(2, 1, 11, OTHER, LOGGED_IN, BY_TIME, SENDER),
    METADATA(3, 0, 13, OTHER, LOGGED_IN, BY_TIME, SENDER),
    OFFSET_COMMIT(8, 2, 10, OTHER, AFTER_DISCONNECT, BY_TIME, SENDER),
    OFFSET_FETCH(9, 1, 10, LISTING, LOGGED_IN, BY_TIME, SENDER),
    FIND_COORDINATOR(10, 0, 6, OTHER, LOGGED_IN, BY_TIME, SENDER),
    JOIN_GROUP(11, 0, 9, WAITING, LOGGED_IN, BY_TIME, MEMBERS),
    HEARTBEAT(12, 0, 4, WAITING, LOGGED_IN, NEVER, MEMBERS),
    LEAVE_GROUP(13, 0, 5, OTHER, AFTER_DISCONNECT, BY_TIME, SENDER),
    SYNC_GROUP(14, 0, 5, WAITING, LOGGED_IN, BY_TIME, MEMBERS),
    DESCRIBE_GROUPS(15, 0, 6, LISTING, LOGGED_IN, BY_TIME, SENDER),
    LIST_GROUPS(16, 0, 5, LISTING, LOGGED_IN, BY_TIME, SENDER),
    SASL_HANDSHAKE(17, 0, 1, OTHER, BEFORE_LOGIN, BY_TIME, SENDER),
    API_VERSIONS(18, 0, 5, OTHER, BEFORE_LOGIN, NEVER, SENDER),
    CREATE_TOPICS(19, 2, 7, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DELETE_TOPICS(20, 1, 6, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DELETE_RECORDS(21, 0, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    /** Version 6 may still change. */
    INIT_PRODUCER_ID(22, 0, 5, OTHER, LOGGED_IN, BY_TIME, SENDER),
    OFFSET_FOR_LEADER_EPOCH(23, 2, 4, OTHER, LOGGED_IN, BY_TIME, SENDER),
    /** Later versions are for brokers. */
    ADD_PARTITIONS_TO_TXN(24, 0, 3, OTHER, LOGGED_IN, BY_TIME, SENDER),
    ADD_OFFSETS_TO_TXN(25, 0, 4, OTHER, LOGGED_IN, BY_TIME, SENDER),
    END_TXN(26, 0, 5, OTHER, AFTER_DISCONNECT, BY_TIME, SENDER),
    WRITE_TXN_MARKERS(27, 1, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    TXN_OFFSET_COMMIT(28, 0, 6, OTHER, AFTER_DISCONNECT, BY_TIME, SENDER),
    DESCRIBE_ACLS(29, 1, 3, LISTING, LOGGED_IN, BY_TIME, SENDER),
    CREATE_ACLS(30, 1, 3, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DELETE_ACLS(31, 1, 3, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_CONFIGS(32, 1, 4, LISTING, LOGGED_IN, BY_TIME, SENDER),
    ALTER_CONFIGS(33, 0, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_LOG_DIRS(35, 1, 5, LISTING, LOGGED_IN, BY_TIME, SENDER),
    SASL_AUTHENTICATE(36, 0, 2, OTHER, BEFORE_LOGIN, BY_TIME, SENDER),
    CREATE_PARTITIONS(37, 0, 3, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DELETE_GROUPS(42, 0, 3, OTHER, LOGGED_IN, BY_TIME, SENDER),
    ELECT_LEADERS(43, 0, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    INCREMENTAL_ALTER_CONFIGS(44, 0, 1, OTHER, LOGGED_IN, BY_TIME, SENDER),
    ALTER_PARTITION_REASSIGNMENTS(45, 0, 1, OTHER, LOGGED_IN, BY_TIME, SENDER),
    LIST_PARTITION_REASSIGNMENTS(46, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    OFFSET_DELETE(47, 0, 0, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_CLIENT_QUOTAS(48, 0, 1, LISTING, LOGGED_IN, BY_TIME, SENDER),
    ALTER_CLIENT_QUOTAS(49, 0, 1, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_USER_SCRAM_CREDENTIALS(50, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    ALTER_USER_SCRAM_CREDENTIALS(51, 0, 0, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_QUORUM(55, 0, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_CLUSTER(60, 0, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_PRODUCERS(61, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    UNREGISTER_BROKER(64, 0, 0, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_TRANSACTIONS(65, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    LIST_TRANSACTIONS(66, 0, 2, LISTING, LOGGED_IN, BY_TIME, SENDER),
    CONSUMER_GROUP_HEARTBEAT(68, 0, 1, OTHER, AFTER_DISCONNECT, NEVER, SENDER),
    CONSUMER_GROUP_DESCRIBE(69, 0, 1, LISTING, LOGGED_IN, BY_TIME, SENDER),
    LIST_CONFIG_RESOURCES(74, 0, 1, LISTING, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_TOPIC_PARTITIONS(75, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    SHARE_GROUP_HEARTBEAT(76, 1, 1, OTHER, AFTER_DISCONNECT, NEVER, SENDER),
    SHARE_GROUP_DESCRIBE(77, 1, 1, LISTING, LOGGED_IN, BY_TIME, SENDER),
    SHARE_FETCH(78, 1, 2, WAITING, LOGGED_IN, BATCHES_OUT, SENDER),
    SHARE_ACKNOWLEDGE(79, 1, 2, OTHER, LOGGED_IN, BY_TIME, SENDER),
    STREAMS_GROUP_HEARTBEAT(88, 0, 1, OTHER, AFTER_DISCONNECT, NEVER, SENDER),
    /** Version 1 is for descriptions of topologies, and for assignors that are plugins. */
    STREAMS_GROUP_DESCRIBE(89, 0, 0, LISTING, LOGGED_IN, BY_TIME, SENDER),
    DESCRIBE_SHARE_GROUP_OFFSETS(90, 0, 1, LISTING, LOGGED_IN, BY_TIME, SENDER),
    ALTER_SHARE_GROUP_OFFSETS(91, 0, 0, OTHER, LOGGED_IN, BY_TIME, SENDER),
    DELETE_SHARE_GROUP_OFFSETS(92, 0, 0, OTHER, LOGGED_IN, BY_TIME, SENDER);

    /** Whose requests a response may have to wait for. */
    enum DependsOn {
        /** Only those of its sender, and the writes that a fetch waits for. */
        SENDER,

        /** Also those of the other members of a group. */
        MEMBERS
    }

    private static final KafkaApi[] BY_KEY = new KafkaApi[128];

    static {
        for (KafkaApi api : values()) {
            BY_KEY[api.key] = api;
        }
    }

    final int key;
    final int lowestVersion;
    final int highestVersion;
    final RequestKind kind;
    final WhenServed whenServed;
    final Throttling throttling;
    final DependsOn dependsOn;

    @SuppressWarnings("ImmutableEnumChecker") // a record of numbers and a name
    public final ApiSpec spec;

    KafkaApi(
            int key,
            int lowestVersion,
            int highestVersion,
            RequestKind kind,
            WhenServed whenServed,
            Throttling throttling,
            DependsOn dependsOn) {
        this.key = key;
        this.lowestVersion = lowestVersion;
        this.highestVersion = highestVersion;
        this.kind = kind;
        this.whenServed = whenServed;
        this.throttling = throttling;
        this.dependsOn = dependsOn;
        this.spec = ApiSpecs.ALL.stream()
                .filter(api -> api.key() == key)
                .findFirst()
                .orElseThrow();
    }

    /** The API with this number; null if the broker does not serve it. */
    static KafkaApi of(int key) {
        return key < 0 || key >= BY_KEY.length ? null : BY_KEY[key];
    }

    /** A controller listener offers only what Kafka's admin client sends with {@code bootstrap.controllers}. */
    boolean isOfferedIn(ListenerScope scope) {
        return scope == ListenerScope.ALL
                || List.of(
                                API_VERSIONS,
                                DESCRIBE_CLUSTER,
                                DESCRIBE_QUORUM,
                                UNREGISTER_BROKER,
                                DESCRIBE_CONFIGS,
                                INCREMENTAL_ALTER_CONFIGS,
                                DESCRIBE_ACLS,
                                CREATE_ACLS,
                                DELETE_ACLS,
                                ALTER_PARTITION_REASSIGNMENTS,
                                LIST_PARTITION_REASSIGNMENTS)
                        .contains(this);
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

    /** The method's name in statistics: that of the JSON-RPC method that does the same, if there is one. */
    String methodName() {
        return Character.toLowerCase(spec.name().charAt(0)) + spec.name().substring(1);
    }

    /** What all lists of a request may have. Kafka's admin client names all groups in one. */
    int maxElements() {
        return switch (this) {
            case FIND_COORDINATOR,
                    OFFSET_FETCH,
                    DESCRIBE_GROUPS,
                    DELETE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS -> Offload.MAX_GROUPS;
            default -> Offload.MAX_ELEMENTS;
        };
    }
}
