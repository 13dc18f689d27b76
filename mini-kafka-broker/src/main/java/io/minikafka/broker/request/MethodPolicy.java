package io.minikafka.broker.request;

import static io.minikafka.broker.request.MethodPolicy.Effect.AUDITED;
import static io.minikafka.broker.request.MethodPolicy.Effect.READ_ONLY;
import static io.minikafka.broker.request.MethodPolicy.Effect.REDACTED;
import static io.minikafka.broker.request.MethodPolicy.Effect.UNAUDITED;
import static io.minikafka.broker.request.RequestKind.LISTING;
import static io.minikafka.broker.request.RequestKind.OTHER;
import static io.minikafka.broker.request.RequestKind.WAITING;
import static io.minikafka.broker.request.Throttling.BATCHES_OUT;
import static io.minikafka.broker.request.Throttling.BYTES_IN;
import static io.minikafka.broker.request.Throttling.BYTES_OUT;
import static io.minikafka.broker.request.Throttling.BY_TIME;
import static io.minikafka.broker.request.Throttling.NEVER;
import static io.minikafka.broker.request.WhenServed.AFTER_DISCONNECT;
import static io.minikafka.broker.request.WhenServed.BEFORE_LOGIN;
import static io.minikafka.broker.request.WhenServed.LOGGED_IN;
import static io.minikafka.common.acl.AclOperation.ALTER;
import static io.minikafka.common.acl.AclOperation.ALTER_CONFIGS;
import static io.minikafka.common.acl.AclOperation.CLUSTER_ACTION;
import static io.minikafka.common.acl.AclOperation.DESCRIBE;
import static io.minikafka.common.acl.AclOperation.DESCRIBE_CONFIGS;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.Receive;
import io.minikafka.common.api.SettleDeadLetters;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The table of what is true of each JSON-RPC method. It has no default, so a new method does not compile without its row. The first
 * request loads it. Kafka's protocol has its own table, {@code KafkaApi}; {@code Forwarder} decides which broker serves a request.
 *
 * @param clusterPermission what the sender must be allowed to do with the whole cluster
 * @param forwardedKind the kind of a request that other brokers serve
 */
public record MethodPolicy(
        Optional<AclOperation> clusterPermission,
        RequestKind kind,
        RequestKind forwardedKind,
        Effect effect,
        WhenServed whenServed,
        Throttling throttling) {
    /** No permission for the cluster. The handler asks for permissions where it gets its data. */
    private static final AclOperation NONE = null;

    private static final Map<ApiMethod, MethodPolicy> TABLE = new EnumMap<>(ApiMethod.class); // complete when loaded

    static {
        for (ApiMethod method : ApiMethod.values()) {
            TABLE.put(method, rowOf(method));
        }
    }

    /** Whether a method changes something, and what the audit log shows of it. */
    public enum Effect {
        /**
         * It only reads, and may take long. As a notification it does nothing: without responses, the broker would not notice that
         * the client has disconnected, and could work for it for hours.
         */
        READ_ONLY,

        /** It is the routine work of producers, consumers or brokers, or a login, which has audit lines of its own. */
        UNAUDITED,

        /** It changes something other than records. The audit log shows the whole request. */
        AUDITED,

        /** It is audited, and its request holds secrets. {@link ChangeAudit} says what the log shows of it. */
        REDACTED
    }

    public static MethodPolicy of(ApiMethod method) {
        return TABLE.get(method);
    }

    public boolean isAudited() {
        return effect == AUDITED || effect == REDACTED;
    }

    /** A step of a redrive writes records, although it contains none. The other steps of that method write none. */
    Throttling throttlingOf(ApiMethod method, ApiRequest<?> request) {
        if ((method == ApiMethod.FETCH && ((Fetch.Request) request).json)
                || (method == ApiMethod.RECEIVE && ((Receive.Request) request).format == Receive.Format.JSON)) {
            return BYTES_OUT;
        }
        boolean copies = method == ApiMethod.SETTLE_DEAD_LETTERS
                && request instanceof SettleDeadLetters.Request step
                && step.action.equals(SettleDeadLetters.RETRY)
                && !step.dryRun;
        return copies ? BYTES_IN : throttling;
    }

    /** Only reads in JSON are forwarded. */
    Throttling forwardedThrottling() {
        return throttling == BATCHES_OUT ? BYTES_OUT : throttling;
    }

    private static MethodPolicy rowOf(ApiMethod method) {
        return switch (method) {
            case API_VERSIONS -> row(NONE, OTHER, UNAUDITED, BEFORE_LOGIN, NEVER);
            case RPC_DISCOVER -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case METADATA -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case CREATE_TOPICS, DELETE_TOPICS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            // Forwarded writes go one at a time, or each connection could have a thousand wait for other brokers.
            case PRODUCE ->
                row(NONE, WAITING, UNAUDITED, AFTER_DISCONNECT, BYTES_IN).forwardedAs(OTHER);
            // The records of a forwarded fetch stay in the heap until the last leader has responded.
            case FETCH -> row(NONE, WAITING, READ_ONLY, LOGGED_IN, BATCHES_OUT).forwardedAs(LISTING);
            case LIST_OFFSETS -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case FIND_COORDINATOR -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case CONSUMER_GROUP_HEARTBEAT -> row(NONE, OTHER, UNAUDITED, AFTER_DISCONNECT, NEVER);
            case OFFSET_COMMIT -> row(NONE, OTHER, UNAUDITED, AFTER_DISCONNECT, BY_TIME);
            case OFFSET_FETCH -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case LIST_GROUPS, DESCRIBE_GROUPS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DELETE_GROUPS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case INIT_PRODUCER_ID -> row(NONE, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case DELETE_RECORDS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case CREATE_PARTITIONS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_CONFIGS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ALTER_CONFIGS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_LOG_DIRS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ALTER_OFFSETS, DELETE_OFFSETS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_BROKER, DESCRIBE_HISTORY -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case TXN_OFFSET_COMMIT, END_TXN -> row(NONE, OTHER, UNAUDITED, AFTER_DISCONNECT, BY_TIME);
            case LIST_TRANSACTIONS, DESCRIBE_TRANSACTIONS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DESCRIBE_PRODUCERS, DESCRIBE_HOLDS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ABORT_TRANSACTION -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_CLUSTER, CHECK_STOP, CHECK_REMOVAL -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DESCRIBE_LINKS -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case CHECK_LINK -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_RETENTION, DESCRIBE_DISKS -> row(DESCRIBE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case REGISTER_BROKER, BROKER_HEARTBEAT -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case ALTER_PARTITIONS, CHANGE_METADATA -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case FOLLOW_METADATA -> row(DESCRIBE, WAITING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ELECT_LEADERS, REASSIGN_PARTITIONS, REMOVE_BROKER -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case ADD_PARTITIONS_TO_TXN, WRITE_TXN_MARKERS -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_LAG -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case CHECK_COMPACTION -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case READ_INTACT -> row(CLUSTER_ACTION, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            // It only reads, but can keep the disk busy.
            case CHECK_LOG -> row(ALTER, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case DESCRIBE_DAMAGE -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DISMISS_LOSSES -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case FIND_TRANSACTION -> row(CLUSTER_ACTION, OTHER, UNAUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_BUCKET -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case RESTORE_TOPIC -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_TOPIC_RESTORE -> row(ALTER, WAITING, READ_ONLY, LOGGED_IN, BY_TIME);
            case SAVE_BUCKET -> row(ALTER, WAITING, AUDITED, LOGGED_IN, BY_TIME);
            case BUCKET_STEP -> row(CLUSTER_ACTION, WAITING, UNAUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_USERS -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case CREATE_USER, CHANGE_PASSWORD -> row(ALTER, OTHER, REDACTED, LOGGED_IN, BY_TIME);
            case DELETE_USER -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case CREATE_TOKEN, DELETE_TOKEN -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case ALTER_SCRAM_CREDENTIALS -> row(ALTER, OTHER, REDACTED, LOGGED_IN, BY_TIME);
            case AUTHENTICATE -> row(NONE, OTHER, UNAUDITED, BEFORE_LOGIN, BY_TIME);
            case DESCRIBE_ACLS -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case CREATE_ACLS, DELETE_ACLS -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case EXPLAIN_ACCESS -> row(DESCRIBE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case CHECK_ACCESS_CHANGE -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DESCRIBE_REFUSALS -> row(DESCRIBE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case DESCRIBE_QUOTAS -> row(DESCRIBE_CONFIGS, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ALTER_QUOTAS -> row(ALTER_CONFIGS, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            // As a notification it would lock records that nobody gets.
            case RECEIVE ->
                row(NONE, WAITING, READ_ONLY, LOGGED_IN, BATCHES_OUT).forwardedAs(LISTING);
            case ACKNOWLEDGE ->
                row(NONE, WAITING, UNAUDITED, AFTER_DISCONNECT, BY_TIME).forwardedAs(OTHER);
            case SHARE_GROUP_HEARTBEAT -> row(NONE, OTHER, UNAUDITED, AFTER_DISCONNECT, NEVER);
            case DESCRIBE_QUEUES -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DELETE_SHARE_GROUP_OFFSETS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case CREATE_QUEUE, SETTLE_DEAD_LETTERS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            // It waits for a thread of its own, and would hold up the listings of other clients meanwhile.
            case PLAN_MOVES -> row(DESCRIBE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case COUNT_DEAD_LETTERS, CHECK_LOSS -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            // They wait for other brokers, which may be listing too.
            case DESCRIBE_FLOW, DESCRIBE_THROUGHPUT -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case COUNT_JOBS, LIST_POSITIONS -> row(CLUSTER_ACTION, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case LOAD_QUEUE, WRITE_QUEUE -> row(CLUSTER_ACTION, WAITING, UNAUDITED, LOGGED_IN, BY_TIME);
            case RESERVE_WORKER, WRITE_DEAD_LETTER -> row(CLUSTER_ACTION, WAITING, UNAUDITED, LOGGED_IN, BY_TIME);
            // These wait for the parser. Reads that another broker forwards behind them must not.
            case REGISTER_SCHEMA ->
                row(NONE, WAITING, AUDITED, LOGGED_IN, BY_TIME).forwardedAs(OTHER);
            case FIND_SCHEMA ->
                row(NONE, WAITING, READ_ONLY, LOGGED_IN, BY_TIME).forwardedAs(OTHER);
            case CHECK_SCHEMA, CHECK_SCHEMA_IMPORT ->
                row(NONE, WAITING, READ_ONLY, LOGGED_IN, BY_TIME).forwardedAs(OTHER);
            case GET_SCHEMA -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case LIST_SCHEMAS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case DELETE_SCHEMAS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DESCRIBE_SUBJECTS -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case ALTER_SUBJECTS -> row(NONE, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case CHANGE_SCHEMAS -> row(ALTER, OTHER, AUDITED, LOGGED_IN, BY_TIME);
            case DECODE_RECORDS -> row(NONE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ENCODE_RECORDS -> row(NONE, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case CREATE_MIRROR -> row(ALTER, OTHER, REDACTED, LOGGED_IN, BY_TIME);
            case DESCRIBE_MIRRORS -> row(DESCRIBE, LISTING, READ_ONLY, LOGGED_IN, BY_TIME);
            case ALTER_MIRROR -> row(ALTER, OTHER, REDACTED, LOGGED_IN, BY_TIME);
            // It changes nothing, but reads whole topics with the mirror's login.
            case VERIFY_MIRROR -> row(ALTER, OTHER, READ_ONLY, LOGGED_IN, BY_TIME);
            case MIRROR_OFFSETS -> row(CLUSTER_ACTION, WAITING, UNAUDITED, LOGGED_IN, BY_TIME);
        };
    }

    private static MethodPolicy row(
            AclOperation forCluster, RequestKind kind, Effect effect, WhenServed whenServed, Throttling throttling) {
        return new MethodPolicy(Optional.ofNullable(forCluster), kind, kind, effect, whenServed, throttling);
    }

    private MethodPolicy forwardedAs(RequestKind other) {
        return new MethodPolicy(clusterPermission, kind, other, effect, whenServed, throttling);
    }
}
