package io.minikafka.common.api;

import io.minikafka.common.rpc.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The method table: the name of each method in the protocol. {@link RequestReader} reads their params. Append only. */
public enum ApiMethod {
    API_VERSIONS("apiVersions"),
    METADATA("metadata"),
    CREATE_TOPICS("createTopics"),
    DELETE_TOPICS("deleteTopics"),
    PRODUCE("produce"),
    FETCH("fetch"),
    LIST_OFFSETS("listOffsets"),
    FIND_COORDINATOR("findCoordinator"),
    CONSUMER_GROUP_HEARTBEAT("consumerGroupHeartbeat"),
    OFFSET_COMMIT("offsetCommit"),
    OFFSET_FETCH("offsetFetch"),
    LIST_GROUPS("listGroups"),
    DESCRIBE_GROUPS("describeGroups"),
    DELETE_GROUPS("deleteGroups"),
    INIT_PRODUCER_ID("initProducerId"),
    DELETE_RECORDS("deleteRecords"),
    CREATE_PARTITIONS("createPartitions"),
    DESCRIBE_CONFIGS("describeConfigs"),
    ALTER_CONFIGS("alterConfigs"),
    DESCRIBE_LOG_DIRS("describeLogDirs"),
    ALTER_OFFSETS("alterOffsets"),
    DESCRIBE_BROKER("describeBroker"),
    DESCRIBE_HISTORY("describeHistory"),
    TXN_OFFSET_COMMIT("txnOffsetCommit"),
    END_TXN("endTxn"),
    LIST_TRANSACTIONS("listTransactions"),
    DESCRIBE_TRANSACTIONS("describeTransactions"),
    DESCRIBE_PRODUCERS("describeProducers"),
    ABORT_TRANSACTION("abortTransaction"),
    DESCRIBE_CLUSTER("describeCluster"),
    REGISTER_BROKER("registerBroker"),
    BROKER_HEARTBEAT("brokerHeartbeat"),
    ALTER_PARTITIONS("alterPartitions"),
    CHANGE_METADATA("changeMetadata"),
    FOLLOW_METADATA("followMetadata"),
    ELECT_LEADERS("electLeaders"),
    REASSIGN_PARTITIONS("reassignPartitions"),
    REMOVE_BROKER("removeBroker"),
    ADD_PARTITIONS_TO_TXN("addPartitionsToTxn"),
    WRITE_TXN_MARKERS("writeTxnMarkers"),
    DESCRIBE_LAG("describeLag"),
    FIND_TRANSACTION("findTransaction"),
    DESCRIBE_USERS("describeUsers"),
    CREATE_USER("createUser"),
    CHANGE_PASSWORD("changePassword"),
    DELETE_USER("deleteUser"),
    CREATE_TOKEN("createToken"),
    DELETE_TOKEN("deleteToken"),
    ALTER_SCRAM_CREDENTIALS("alterScramCredentials"),
    AUTHENTICATE("authenticate"),
    DESCRIBE_ACLS("describeAcls"),
    CREATE_ACLS("createAcls"),
    DELETE_ACLS("deleteAcls"),
    EXPLAIN_ACCESS("explainAccess"),
    DESCRIBE_REFUSALS("describeRefusals"),
    DESCRIBE_QUOTAS("describeQuotas"),
    ALTER_QUOTAS("alterQuotas"),
    RECEIVE("receive"),
    ACKNOWLEDGE("acknowledge"),
    SHARE_GROUP_HEARTBEAT("shareGroupHeartbeat"),
    DESCRIBE_QUEUES("describeQueues"),
    DELETE_SHARE_GROUP_OFFSETS("deleteShareGroupOffsets"),
    LOAD_QUEUE("loadQueue"),
    WRITE_QUEUE("writeQueue"),
    REGISTER_SCHEMA("registerSchema"),
    FIND_SCHEMA("findSchema"),
    CHECK_SCHEMA("checkSchema"),
    GET_SCHEMA("getSchema"),
    LIST_SCHEMAS("listSchemas"),
    DELETE_SCHEMAS("deleteSchemas"),
    DESCRIBE_SUBJECTS("describeSubjects"),
    ALTER_SUBJECTS("alterSubjects"),
    DECODE_RECORDS("decodeRecords"),
    ENCODE_RECORDS("encodeRecords"),
    CREATE_MIRROR("createMirror"),
    DESCRIBE_MIRRORS("describeMirrors"),
    ALTER_MIRROR("alterMirror"),
    MIRROR_OFFSETS("mirrorOffsets"),
    RESERVE_WORKER("reserveWorker"),
    WRITE_DEAD_LETTER("writeDeadLetter"),
    CHECK_SCHEMA_IMPORT("checkSchemaImport"),
    VERIFY_MIRROR("verifyMirror");

    private static final Map<String, ApiMethod> BY_NAME = new HashMap<>(); // complete when the class is loaded

    static {
        for (ApiMethod method : values()) {
            BY_NAME.put(method.wireName, method);
        }
    }

    private final String wireName;

    ApiMethod(String wireName) {
        this.wireName = wireName;
    }

    public String wireName() {
        return wireName;
    }

    /** Reads the params. Invalid params cause a {@code BrokerException} that names the field. */
    public ApiRequest<?> readRequest(JsonObject params) {
        return RequestReader.read(this, params);
    }

    public static Optional<ApiMethod> of(String wireName) {
        return Optional.ofNullable(BY_NAME.get(wireName));
    }

    public static List<String> wireNames() {
        return Arrays.stream(values()).map(ApiMethod::wireName).collect(Collectors.toUnmodifiableList());
    }
}
