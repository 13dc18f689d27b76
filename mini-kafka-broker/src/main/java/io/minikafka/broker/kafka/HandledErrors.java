package io.minikafka.broker.kafka;

import static io.minikafka.common.error.ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.CONCURRENT_TRANSACTIONS;
import static io.minikafka.common.error.ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
import static io.minikafka.common.error.ErrorCode.COORDINATOR_NOT_AVAILABLE;
import static io.minikafka.common.error.ErrorCode.CORRUPT_MESSAGE;
import static io.minikafka.common.error.ErrorCode.DUPLICATE_SEQUENCE_NUMBER;
import static io.minikafka.common.error.ErrorCode.FENCED_INSTANCE_ID;
import static io.minikafka.common.error.ErrorCode.FENCED_LEADER_EPOCH;
import static io.minikafka.common.error.ErrorCode.FENCED_MEMBER_EPOCH;
import static io.minikafka.common.error.ErrorCode.FENCED_STATE_EPOCH;
import static io.minikafka.common.error.ErrorCode.FETCH_SESSION_ID_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
import static io.minikafka.common.error.ErrorCode.GROUP_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.GROUP_ID_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.GROUP_MAX_SIZE_REACHED;
import static io.minikafka.common.error.ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC;
import static io.minikafka.common.error.ErrorCode.ILLEGAL_GENERATION;
import static io.minikafka.common.error.ErrorCode.ILLEGAL_SASL_STATE;
import static io.minikafka.common.error.ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
import static io.minikafka.common.error.ErrorCode.INCONSISTENT_TOPIC_ID;
import static io.minikafka.common.error.ErrorCode.INTERNAL_ERROR;
import static io.minikafka.common.error.ErrorCode.INVALID_COMMIT_OFFSET_SIZE;
import static io.minikafka.common.error.ErrorCode.INVALID_FETCH_SESSION_EPOCH;
import static io.minikafka.common.error.ErrorCode.INVALID_GROUP_ID;
import static io.minikafka.common.error.ErrorCode.INVALID_PARAMS;
import static io.minikafka.common.error.ErrorCode.INVALID_PARTITIONS;
import static io.minikafka.common.error.ErrorCode.INVALID_PRODUCER_EPOCH;
import static io.minikafka.common.error.ErrorCode.INVALID_PRODUCER_ID_MAPPING;
import static io.minikafka.common.error.ErrorCode.INVALID_RECORD;
import static io.minikafka.common.error.ErrorCode.INVALID_RECORD_STATE;
import static io.minikafka.common.error.ErrorCode.INVALID_REGULAR_EXPRESSION;
import static io.minikafka.common.error.ErrorCode.INVALID_REPLICATION_FACTOR;
import static io.minikafka.common.error.ErrorCode.INVALID_REQUEST;
import static io.minikafka.common.error.ErrorCode.INVALID_REQUIRED_ACKS;
import static io.minikafka.common.error.ErrorCode.INVALID_SESSION_TIMEOUT;
import static io.minikafka.common.error.ErrorCode.INVALID_SHARE_SESSION_EPOCH;
import static io.minikafka.common.error.ErrorCode.INVALID_TIMESTAMP;
import static io.minikafka.common.error.ErrorCode.INVALID_TOPIC_EXCEPTION;
import static io.minikafka.common.error.ErrorCode.INVALID_TRANSACTION_TIMEOUT;
import static io.minikafka.common.error.ErrorCode.INVALID_TXN_STATE;
import static io.minikafka.common.error.ErrorCode.KAFKA_INVALID_REQUEST;
import static io.minikafka.common.error.ErrorCode.KAFKA_STORAGE_ERROR;
import static io.minikafka.common.error.ErrorCode.LEADER_NOT_AVAILABLE;
import static io.minikafka.common.error.ErrorCode.MEMBER_ID_REQUIRED;
import static io.minikafka.common.error.ErrorCode.MESSAGE_TOO_LARGE;
import static io.minikafka.common.error.ErrorCode.METHOD_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.NETWORK_EXCEPTION;
import static io.minikafka.common.error.ErrorCode.NON_EMPTY_GROUP;
import static io.minikafka.common.error.ErrorCode.NOT_CONTROLLER;
import static io.minikafka.common.error.ErrorCode.NOT_COORDINATOR;
import static io.minikafka.common.error.ErrorCode.NOT_ENOUGH_REPLICAS;
import static io.minikafka.common.error.ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
import static io.minikafka.common.error.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.minikafka.common.error.ErrorCode.OFFSET_METADATA_TOO_LARGE;
import static io.minikafka.common.error.ErrorCode.OFFSET_NOT_AVAILABLE;
import static io.minikafka.common.error.ErrorCode.OFFSET_OUT_OF_RANGE;
import static io.minikafka.common.error.ErrorCode.OPERATION_NOT_ATTEMPTED;
import static io.minikafka.common.error.ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static io.minikafka.common.error.ErrorCode.PARSE_ERROR;
import static io.minikafka.common.error.ErrorCode.POLICY_VIOLATION;
import static io.minikafka.common.error.ErrorCode.PRODUCER_FENCED;
import static io.minikafka.common.error.ErrorCode.REBALANCE_IN_PROGRESS;
import static io.minikafka.common.error.ErrorCode.RECORD_LIST_TOO_LARGE;
import static io.minikafka.common.error.ErrorCode.REQUEST_TIMED_OUT;
import static io.minikafka.common.error.ErrorCode.SHARE_SESSION_LIMIT_REACHED;
import static io.minikafka.common.error.ErrorCode.SHARE_SESSION_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.STALE_MEMBER_EPOCH;
import static io.minikafka.common.error.ErrorCode.STREAMS_INVALID_TOPOLOGY;
import static io.minikafka.common.error.ErrorCode.THROTTLING_QUOTA_EXCEEDED;
import static io.minikafka.common.error.ErrorCode.TOPIC_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.TRANSACTIONAL_ID_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.TRANSACTION_ABORTABLE;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_LEADER_EPOCH;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_MEMBER_ID;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_PRODUCER_ID;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_SERVER_ERROR;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_TOPIC_ID;
import static io.minikafka.common.error.ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
import static io.minikafka.common.error.ErrorCode.UNRELEASED_INSTANCE_ID;
import static io.minikafka.common.error.ErrorCode.UNSTABLE_OFFSET_COMMIT;
import static io.minikafka.common.error.ErrorCode.UNSUPPORTED_ASSIGNOR;
import static io.minikafka.common.error.ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
import static io.minikafka.common.error.ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT;
import static io.minikafka.common.error.ErrorCode.UNSUPPORTED_VERSION;

import io.minikafka.common.error.ErrorCode;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The errors that Kafka's clients handle in the response of each API. Clients have a fixed list for most APIs, and any other error ends
 * their poll loop or their transaction, even one that they retry elsewhere. So an error of shared code gets a substitute from the list.
 *
 * <p>The lists are those of kafka-clients 4.4.0, in the classes that each row names, without the temporary errors that librdkafka takes as
 * final. A row also has the refusals that no retry can mend, such as INVALID_GROUP_ID: clients are right to give up on them.
 *
 * <p>Threads: any. A row does not change once it is in the table.
 */
final class HandledErrors {
    /** Nothing is wrong with the request, and it may succeed later. The connection of a login that has ended is closed at the retry. */
    private static final Set<ErrorCode> TEMPORARY = EnumSet.of(
            LEADER_NOT_AVAILABLE,
            NOT_LEADER_OR_FOLLOWER,
            REQUEST_TIMED_OUT,
            NETWORK_EXCEPTION,
            COORDINATOR_LOAD_IN_PROGRESS,
            COORDINATOR_NOT_AVAILABLE,
            NOT_COORDINATOR,
            NOT_ENOUGH_REPLICAS,
            NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            NOT_CONTROLLER,
            CONCURRENT_TRANSACTIONS,
            KAFKA_STORAGE_ERROR,
            OFFSET_NOT_AVAILABLE,
            THROTTLING_QUOTA_EXCEEDED,
            ILLEGAL_SASL_STATE);

    /** A request that no client of Kafka sends, or a bug of the broker: any API may fail with these. */
    private static final Set<ErrorCode> OF_ANY_API = EnumSet.of(
            UNKNOWN_SERVER_ERROR,
            INTERNAL_ERROR,
            KAFKA_INVALID_REQUEST,
            PARSE_ERROR,
            INVALID_REQUEST,
            METHOD_NOT_FOUND,
            INVALID_PARAMS);

    /** The first version of an error that Apache Kafka sends in no version of the API. */
    private static final int NO_VERSION = Integer.MAX_VALUE;

    private static final Map<KafkaApi, HandledErrors> TABLE = new EnumMap<>(KafkaApi.class);

    static {
        for (KafkaApi api : KafkaApi.values()) {
            TABLE.put(api, row(api));
        }
    }

    private final Map<ErrorCode, Integer> firstVersions = new EnumMap<>(ErrorCode.class);
    private final Map<ErrorCode, ErrorCode> substitutes = new EnumMap<>(ErrorCode.class);

    private HandledErrors() {
        OF_ANY_API.forEach(this::with);
    }

    /** What clients get in place of {@code error}, often the same. Empty if the table has no answer, which is a bug of the broker. */
    static Optional<ErrorCode> forClients(KafkaApi api, int version, ErrorCode error) {
        HandledErrors row = TABLE.get(api);
        ErrorCode sent = error;
        while (sent != null && version < row.firstVersions.getOrDefault(sent, NO_VERSION)) {
            sent = row.substitutes.get(sent);
        }
        return Optional.ofNullable(sent);
    }

    private static HandledErrors row(KafkaApi api) {
        return switch (api) {
            case PRODUCE -> produce();
            case FETCH -> // FetchCollector, FetchSessionHandler
                ofLeader()
                        .with(
                                OFFSET_OUT_OF_RANGE,
                                CORRUPT_MESSAGE,
                                UNKNOWN_TOPIC_ID,
                                INCONSISTENT_TOPIC_ID,
                                OFFSET_NOT_AVAILABLE)
                        .with(FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_TOPIC_ID_ERROR)
                        .since(6, KAFKA_STORAGE_ERROR);
            case LIST_OFFSETS -> // OffsetFetcherUtils, ListOffsetsHandler
                ofLeader()
                        .with(LEADER_NOT_AVAILABLE, KAFKA_STORAGE_ERROR, UNSUPPORTED_FOR_MESSAGE_FORMAT)
                        .with(UNSUPPORTED_VERSION, CORRUPT_MESSAGE)
                        .since(5, OFFSET_NOT_AVAILABLE)
                        .substitute(LEADER_NOT_AVAILABLE, OFFSET_NOT_AVAILABLE);
            case OFFSET_FOR_LEADER_EPOCH -> // OffsetsForLeaderEpochUtils
                ofLeader().with(LEADER_NOT_AVAILABLE, KAFKA_STORAGE_ERROR, OFFSET_NOT_AVAILABLE);
            case DESCRIBE_PRODUCERS -> ofLeader().with(INVALID_TOPIC_EXCEPTION); // DescribeProducersHandler
            case METADATA, DESCRIBE_TOPIC_PARTITIONS -> // Metadata, TopicMetadataFetcher
                retrying(UNKNOWN_TOPIC_OR_PARTITION)
                        .with(UNKNOWN_TOPIC_ID, INVALID_TOPIC_EXCEPTION, TOPIC_AUTHORIZATION_FAILED)
                        .with(INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, POLICY_VIOLATION);
            case FIND_COORDINATOR -> // CoordinatorRequestManager, CoordinatorStrategy
                retrying(COORDINATOR_NOT_AVAILABLE)
                        .with(GROUP_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED, INVALID_GROUP_ID);
            case JOIN_GROUP -> // AbstractCoordinator
                ofMember()
                        .with(COORDINATOR_LOAD_IN_PROGRESS, MEMBER_ID_REQUIRED, INCONSISTENT_GROUP_PROTOCOL)
                        .with(INVALID_SESSION_TIMEOUT, GROUP_MAX_SIZE_REACHED, UNSUPPORTED_VERSION)
                        .substitute(UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION);
            case SYNC_GROUP -> ofMember().with(ILLEGAL_GENERATION, INCONSISTENT_GROUP_PROTOCOL);
            case HEARTBEAT -> ofMember().with(ILLEGAL_GENERATION);
            case LEAVE_GROUP -> ofMember().with(COORDINATOR_LOAD_IN_PROGRESS);
            case CONSUMER_GROUP_HEARTBEAT -> // AbstractHeartbeatRequestManager, ConsumerHeartbeatRequestManager
                ofGroup()
                        .with(UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID)
                        .with(GROUP_ID_NOT_FOUND, GROUP_MAX_SIZE_REACHED, TOPIC_AUTHORIZATION_FAILED)
                        .with(UNSUPPORTED_ASSIGNOR, UNSUPPORTED_VERSION, INVALID_REGULAR_EXPRESSION)
                        .with(INVALID_TOPIC_EXCEPTION, INCONSISTENT_GROUP_PROTOCOL);
            case OFFSET_COMMIT -> // ConsumerCoordinator, CommitRequestManager
                ofCommit()
                        .with(REBALANCE_IN_PROGRESS, STALE_MEMBER_EPOCH)
                        .since(10, UNKNOWN_TOPIC_ID)
                        .substitute(UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID);
            case TXN_OFFSET_COMMIT -> // TransactionManager
                ofCommit()
                        .withTransactions(NO_VERSION)
                        .since(6, UNKNOWN_TOPIC_ID)
                        .since(6, STALE_MEMBER_EPOCH)
                        .substitute(COORDINATOR_LOAD_IN_PROGRESS, CONCURRENT_TRANSACTIONS)
                        .substitute(UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID)
                        .substitute(
                                ILLEGAL_GENERATION, STALE_MEMBER_EPOCH, REBALANCE_IN_PROGRESS); // they abort and go on
            case OFFSET_FETCH -> // ConsumerCoordinator, CommitRequestManager
                ofGroup()
                        .with(UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH, UNSTABLE_OFFSET_COMMIT)
                        .with(UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, TOPIC_AUTHORIZATION_FAILED);
            case CONSUMER_GROUP_DESCRIBE -> // DescribeConsumerGroupsHandler, which tries DescribeGroups after
                // UNSUPPORTED_VERSION
                ofGroup().with(GROUP_ID_NOT_FOUND, TOPIC_AUTHORIZATION_FAILED, MESSAGE_TOO_LARGE, UNSUPPORTED_VERSION);
            case DESCRIBE_GROUPS, SHARE_GROUP_DESCRIBE -> // Describe…GroupsHandler
                ofGroup().with(GROUP_ID_NOT_FOUND, TOPIC_AUTHORIZATION_FAILED, MESSAGE_TOO_LARGE);
            case DELETE_GROUPS -> // DeleteGroupsHandler
                ofGroup().with(GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP, UNSTABLE_OFFSET_COMMIT);
            case OFFSET_DELETE -> // DeleteConsumerGroupOffsetsHandler
                ofGroup()
                        .with(GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP, UNSTABLE_OFFSET_COMMIT)
                        .with(GROUP_SUBSCRIBED_TO_TOPIC, UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED);
            case STREAMS_GROUP_HEARTBEAT -> // StreamsGroupHeartbeatRequestManager
                ofGroup()
                        .with(UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID)
                        .with(GROUP_ID_NOT_FOUND, GROUP_MAX_SIZE_REACHED, TOPIC_AUTHORIZATION_FAILED)
                        .with(STREAMS_INVALID_TOPOLOGY, UNSUPPORTED_VERSION);
            case STREAMS_GROUP_DESCRIBE -> // DescribeStreamsGroupsHandler
                ofGroup().with(GROUP_ID_NOT_FOUND, TOPIC_AUTHORIZATION_FAILED, MESSAGE_TOO_LARGE, UNSUPPORTED_VERSION);
            case SHARE_GROUP_HEARTBEAT -> // AbstractHeartbeatRequestManager, ShareHeartbeatRequestManager
                ofGroup()
                        .with(UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, GROUP_ID_NOT_FOUND, GROUP_MAX_SIZE_REACHED)
                        .with(TOPIC_AUTHORIZATION_FAILED, INVALID_TOPIC_EXCEPTION, UNSUPPORTED_VERSION);
            case SHARE_FETCH -> // ShareFetchCollector, ShareSessionHandler
                ofShareSession().with(SHARE_SESSION_LIMIT_REACHED, CORRUPT_MESSAGE, OFFSET_NOT_AVAILABLE);
            case SHARE_ACKNOWLEDGE -> // ShareConsumeRequestManager; also for the acknowledgements of a ShareFetch
                ofShareSession()
                        .with(INVALID_RECORD_STATE, REQUEST_TIMED_OUT)
                        .substitute(REQUEST_TIMED_OUT, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE)
                        .substitute(REQUEST_TIMED_OUT, NOT_COORDINATOR);
            case DESCRIBE_SHARE_GROUP_OFFSETS, ALTER_SHARE_GROUP_OFFSETS, DELETE_SHARE_GROUP_OFFSETS ->
                ofGroup() // ListShareGroupOffsetsHandler, AlterShareGroupOffsetsHandler, DeleteShareGroupOffsetsHandler
                        .with(GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP, GROUP_MAX_SIZE_REACHED, UNSUPPORTED_VERSION)
                        .with(UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED, INVALID_TOPIC_EXCEPTION)
                        .with(OFFSET_OUT_OF_RANGE, MESSAGE_TOO_LARGE);
            case LIST_GROUPS, LIST_TRANSACTIONS -> // KafkaAdminClient, ListTransactionsHandler
                retrying(COORDINATOR_NOT_AVAILABLE).with(COORDINATOR_LOAD_IN_PROGRESS, INVALID_REGULAR_EXPRESSION);
            case INIT_PRODUCER_ID -> // TransactionManager
                ofTransaction(4).with(CLUSTER_AUTHORIZATION_FAILED, INVALID_TRANSACTION_TIMEOUT);
            case ADD_PARTITIONS_TO_TXN ->
                ofTransaction(2)
                        .with(UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED, OPERATION_NOT_ATTEMPTED)
                        .with(INVALID_TOPIC_EXCEPTION)
                        .substitute(UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID);
            case ADD_OFFSETS_TO_TXN -> ofTransaction(2).with(GROUP_AUTHORIZATION_FAILED, INVALID_GROUP_ID);
            case END_TXN -> ofTransaction(2);
            case DESCRIBE_TRANSACTIONS -> // DescribeTransactionsHandler
                ofCoordinator().with(TRANSACTIONAL_ID_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_NOT_FOUND);
            case API_VERSIONS,
                    SASL_HANDSHAKE,
                    SASL_AUTHENTICATE,
                    CREATE_TOPICS,
                    DELETE_TOPICS,
                    CREATE_PARTITIONS,
                    DELETE_RECORDS,
                    WRITE_TXN_MARKERS,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    LIST_CONFIG_RESOURCES,
                    DESCRIBE_LOG_DIRS,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    LIST_PARTITION_REASSIGNMENTS,
                    DESCRIBE_CLIENT_QUOTAS,
                    ALTER_CLIENT_QUOTAS,
                    DESCRIBE_USER_SCRAM_CREDENTIALS,
                    ALTER_USER_SCRAM_CREDENTIALS,
                    DESCRIBE_QUORUM,
                    DESCRIBE_CLUSTER,
                    UNREGISTER_BROKER ->
                new HandledErrors().with(ErrorCode.values()); // the one call fails with any error, by its name
        };
    }

    /** Sender, TransactionManager. All versions retry NOT_ENOUGH_REPLICAS, and know that nothing was written. */
    private static HandledErrors produce() {
        return retrying(NOT_ENOUGH_REPLICAS)
                .with(NOT_LEADER_OR_FOLLOWER, LEADER_NOT_AVAILABLE, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT)
                .with(UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID, INVALID_TOPIC_EXCEPTION)
                .with(TOPIC_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED)
                .with(CORRUPT_MESSAGE, INVALID_RECORD, INVALID_TIMESTAMP, MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE)
                .with(
                        INVALID_REQUIRED_ACKS,
                        UNSUPPORTED_COMPRESSION_TYPE,
                        UNSUPPORTED_FOR_MESSAGE_FORMAT,
                        POLICY_VIOLATION)
                .with(OUT_OF_ORDER_SEQUENCE_NUMBER, DUPLICATE_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID)
                .with(INVALID_PRODUCER_EPOCH, INVALID_PRODUCER_ID_MAPPING, INVALID_TXN_STATE, PRODUCER_FENCED)
                .since(4, KAFKA_STORAGE_ERROR)
                .since(12, CONCURRENT_TRANSACTIONS)
                .substitute(NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR)
                .substitute(INVALID_PRODUCER_EPOCH, TRANSACTION_ABORTABLE); // all versions abort and go on
    }

    private static HandledErrors ofLeader() {
        return retrying(NOT_LEADER_OR_FOLLOWER)
                .with(
                        UNKNOWN_TOPIC_OR_PARTITION,
                        TOPIC_AUTHORIZATION_FAILED,
                        FENCED_LEADER_EPOCH,
                        UNKNOWN_LEADER_EPOCH);
    }

    /** A leader that has lost the state of a queue has lost its locks, as if another broker were the leader. */
    private static HandledErrors ofShareSession() {
        return ofLeader()
                .with(UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID, KAFKA_STORAGE_ERROR)
                .with(SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH)
                .with(GROUP_AUTHORIZATION_FAILED, INVALID_GROUP_ID, GROUP_ID_NOT_FOUND)
                .substitute(NOT_LEADER_OR_FOLLOWER, FENCED_STATE_EPOCH);
    }

    private static HandledErrors ofCoordinator() {
        return retrying(COORDINATOR_NOT_AVAILABLE).with(NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS);
    }

    private static HandledErrors ofGroup() {
        return ofCoordinator().with(GROUP_AUTHORIZATION_FAILED, INVALID_GROUP_ID);
    }

    /** Of a classic group. COORDINATOR_LOAD_IN_PROGRESS in a heartbeat or in SyncGroup would end the consumer. */
    private static HandledErrors ofMember() {
        return retrying(COORDINATOR_NOT_AVAILABLE)
                .with(NOT_COORDINATOR, GROUP_AUTHORIZATION_FAILED, INVALID_GROUP_ID)
                .with(UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, REBALANCE_IN_PROGRESS)
                .substitute(UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND);
    }

    private static HandledErrors ofCommit() {
        return ofGroup()
                .with(REQUEST_TIMED_OUT, UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, FENCED_INSTANCE_ID)
                .with(UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED)
                .with(OFFSET_METADATA_TOO_LARGE, INVALID_COMMIT_OFFSET_SIZE, GROUP_ID_NOT_FOUND);
    }

    private static HandledErrors ofTransaction(int firstVersionWithFenced) {
        return ofCoordinator().with(CONCURRENT_TRANSACTIONS).withTransactions(firstVersionWithFenced);
    }

    /** Kafka Streams gives up after TRANSACTION_ABORTABLE for a transaction that has timed out, but begins again after PRODUCER_FENCED. */
    private HandledErrors withTransactions(int firstVersionWithFenced) {
        return with(
                        TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                        INVALID_TXN_STATE,
                        INVALID_PRODUCER_ID_MAPPING,
                        INVALID_PRODUCER_EPOCH)
                .since(firstVersionWithFenced, PRODUCER_FENCED)
                .substitute(INVALID_PRODUCER_EPOCH, PRODUCER_FENCED)
                .substitute(PRODUCER_FENCED, TRANSACTION_ABORTABLE);
    }

    /** A row in which {@code retried} stands for each temporary error that clients do not handle. */
    private static HandledErrors retrying(ErrorCode retried) {
        HandledErrors row = new HandledErrors().with(retried);
        TEMPORARY.forEach(error -> row.substitute(retried, error));
        return row;
    }

    private HandledErrors with(ErrorCode... errors) {
        Arrays.stream(errors).forEach(error -> since(0, error));
        return this;
    }

    private HandledErrors since(int version, ErrorCode error) {
        firstVersions.put(error, version);
        return this;
    }

    /** Clients get {@code sent} for those of the errors that they do not handle in their version. */
    private HandledErrors substitute(ErrorCode sent, ErrorCode... errors) {
        Arrays.stream(errors).forEach(error -> substitutes.put(error, sent));
        return this;
    }
}
