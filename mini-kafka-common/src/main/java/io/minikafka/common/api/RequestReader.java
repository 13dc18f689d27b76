package io.minikafka.common.api;

import io.minikafka.common.rpc.JsonObject;

/**
 * Reads the params of each method. This is no column of {@link ApiMethod}, because that would load the classes of all requests:
 * clients send few of them, and loading takes a tenth of the time in which a broker starts inside a test.
 */
final class RequestReader {
    private RequestReader() {}

    static ApiRequest<?> read(ApiMethod method, JsonObject params) {
        switch (method) {
            case API_VERSIONS:
                return ApiVersions.Request.read(params);
            case METADATA:
                return Metadata.Request.read(params);
            case CREATE_TOPICS:
                return CreateTopics.Request.read(params);
            case DELETE_TOPICS:
                return DeleteTopics.Request.read(params);
            case PRODUCE:
                return Produce.Request.read(params);
            case FETCH:
                return Fetch.Request.read(params);
            case LIST_OFFSETS:
                return ListOffsets.Request.read(params);
            case FIND_COORDINATOR:
                return FindCoordinator.Request.read(params);
            case CONSUMER_GROUP_HEARTBEAT:
                return ConsumerGroupHeartbeat.Request.read(params);
            case OFFSET_COMMIT:
                return OffsetCommit.Request.read(params);
            case OFFSET_FETCH:
                return OffsetFetch.Request.read(params);
            case LIST_GROUPS:
                return ListGroups.Request.read(params);
            case DESCRIBE_GROUPS:
                return DescribeGroups.Request.read(params);
            case DELETE_GROUPS:
                return DeleteGroups.Request.read(params);
            case INIT_PRODUCER_ID:
                return InitProducerId.Request.read(params);
            case DELETE_RECORDS:
                return DeleteRecords.Request.read(params);
            case CREATE_PARTITIONS:
                return CreatePartitions.Request.read(params);
            case DESCRIBE_CONFIGS:
                return DescribeConfigs.Request.read(params);
            case ALTER_CONFIGS:
                return AlterConfigs.Request.read(params);
            case DESCRIBE_LOG_DIRS:
                return DescribeLogDirs.Request.read(params);
            case ALTER_OFFSETS:
                return AlterOffsets.Request.read(params);
            case DESCRIBE_BROKER:
                return DescribeBroker.Request.read(params);
            case DESCRIBE_HISTORY:
                return DescribeHistory.Request.read(params);
            case TXN_OFFSET_COMMIT:
                return TxnOffsetCommit.Request.read(params);
            case END_TXN:
                return EndTxn.Request.read(params);
            case LIST_TRANSACTIONS:
                return ListTransactions.Request.read(params);
            case DESCRIBE_TRANSACTIONS:
                return DescribeTransactions.Request.read(params);
            case DESCRIBE_PRODUCERS:
                return DescribeProducers.Request.read(params);
            case ABORT_TRANSACTION:
                return AbortTransaction.Request.read(params);
            case DESCRIBE_CLUSTER:
                return DescribeCluster.Request.read(params);
            case REGISTER_BROKER:
                return RegisterBroker.Request.read(params);
            case BROKER_HEARTBEAT:
                return BrokerHeartbeat.Request.read(params);
            case ALTER_PARTITIONS:
                return AlterPartitions.Request.read(params);
            case CHANGE_METADATA:
                return ChangeMetadata.Request.read(params);
            case FOLLOW_METADATA:
                return FollowMetadata.Request.read(params);
            case ELECT_LEADERS:
                return ElectLeaders.Request.read(params);
            case REASSIGN_PARTITIONS:
                return ReassignPartitions.Request.read(params);
            case REMOVE_BROKER:
                return RemoveBroker.Request.read(params);
            case ADD_PARTITIONS_TO_TXN:
                return AddPartitionsToTxn.Request.read(params);
            case WRITE_TXN_MARKERS:
                return WriteTxnMarkers.Request.read(params);
            case DESCRIBE_LAG:
                return DescribeLag.Request.read(params);
            case FIND_TRANSACTION:
                return FindTransaction.Request.read(params);
            case DESCRIBE_USERS:
                return DescribeUsers.Request.read(params);
            case CREATE_USER:
                return CreateUser.Request.read(params);
            case CHANGE_PASSWORD:
                return ChangePassword.Request.read(params);
            case DELETE_USER:
                return DeleteUser.Request.read(params);
            case CREATE_TOKEN:
                return CreateToken.Request.read(params);
            case DELETE_TOKEN:
                return DeleteToken.Request.read(params);
            case ALTER_SCRAM_CREDENTIALS:
                return AlterScramCredentials.Request.read(params);
            case AUTHENTICATE:
                return Authenticate.Request.read(params);
            case DESCRIBE_ACLS:
                return DescribeAcls.Request.read(params);
            case CREATE_ACLS:
                return CreateAcls.Request.read(params);
            case DELETE_ACLS:
                return DeleteAcls.Request.read(params);
            case EXPLAIN_ACCESS:
                return ExplainAccess.Request.read(params);
            case DESCRIBE_REFUSALS:
                return DescribeRefusals.Request.read(params);
            case DESCRIBE_QUOTAS:
                return DescribeQuotas.Request.read(params);
            case ALTER_QUOTAS:
                return AlterQuotas.Request.read(params);
            case RECEIVE:
                return Receive.Request.read(params);
            case ACKNOWLEDGE:
                return Acknowledge.Request.read(params);
            case SHARE_GROUP_HEARTBEAT:
                return ShareGroupHeartbeat.Request.read(params);
            case DESCRIBE_QUEUES:
                return DescribeQueues.Request.read(params);
            case DELETE_SHARE_GROUP_OFFSETS:
                return DeleteShareGroupOffsets.Request.read(params);
            case LOAD_QUEUE:
            case WRITE_QUEUE:
            case RESERVE_WORKER:
            case WRITE_DEAD_LETTER:
                return new QueueState.Request(method, new QueueState.Fields(params));
            case REGISTER_SCHEMA:
                return RegisterSchema.Request.read(params);
            case FIND_SCHEMA:
                return FindSchema.Request.read(params);
            case CHECK_SCHEMA:
                return CheckSchema.Request.read(params);
            case CHECK_SCHEMA_IMPORT:
                return CheckSchemaImport.Request.read(params);
            case GET_SCHEMA:
                return GetSchema.Request.read(params);
            case LIST_SCHEMAS:
                return ListSchemas.Request.read(params);
            case DELETE_SCHEMAS:
                return DeleteSchemas.Request.read(params);
            case DESCRIBE_SUBJECTS:
                return DescribeSubjects.Request.read(params);
            case ALTER_SUBJECTS:
                return AlterSubjects.Request.read(params);
            case DECODE_RECORDS:
                return DecodeRecords.Request.read(params);
            case ENCODE_RECORDS:
                return EncodeRecords.Request.read(params);
            case CREATE_MIRROR:
                return CreateMirror.Request.read(params);
            case DESCRIBE_MIRRORS:
                return DescribeMirrors.Request.read(params);
            case ALTER_MIRROR:
                return AlterMirror.Request.read(params);
            case VERIFY_MIRROR:
                return VerifyMirror.Request.read(params);
            case MIRROR_OFFSETS:
                return new MirrorOffsets.Request(params);
        }
        throw new IllegalStateException("no reader for " + method);
    }
}
