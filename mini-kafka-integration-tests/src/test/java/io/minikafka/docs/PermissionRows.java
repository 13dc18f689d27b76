package io.minikafka.docs;

import static io.minikafka.docs.PermissionRows.Kind.HTTP;
import static io.minikafka.docs.PermissionRows.Kind.JSON;
import static io.minikafka.docs.PermissionRows.Kind.KAFKA;
import static io.minikafka.docs.PermissionRows.Kind.REST_PROXY;

import io.minikafka.docs.ExactPermissions.Permission;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * What each method, API and route needs. {@code NAME} stands for a topic, a group and a transactional id, {@code ID} for the id of
 * the topic, {@code NEW} for a topic that does not exist, {@code RECEIPT} for a receipt of the topic's first record.
 */
final class PermissionRows {
    private static final String PARTITION = "topic:'NAME',partition:0";
    private static final String PRODUCER = "transactionalId:'NAME',producerId:1,producerEpoch:0";
    private static final String ACL =
            "{type:'topic',pattern:'literal',name:'NAME',principal:'User:NAME',host:'*',operation:'read',permission:'allow'}";
    static final String IMPORTS = "in the mode IMPORT";
    static final String SUBJECT = "subject:'NAME-value'";
    static final String SCHEMA = "schema:'\"int\"'";
    private static final String BROKER = "clusterId:'c',brokerId:2,brokerEpoch:1";

    enum Kind {
        JSON,
        KAFKA,
        HTTP,
        REST_PROXY
    }

    /**
     * One way to use a method.
     *
     * @param entry its name
     * @param use when there are several ways; empty otherwise
     * @param needs permissions with commas between them; {@code or} stands between alternatives. With {@code of each} the answer
     *     leaves out what the client may not see
     * @param request params, a path with its body, or how the sample of a Kafka request differs
     */
    record Row(Kind kind, String entry, String use, String needs, String request) {
        List<Set<Permission>> waysIn() {
            return Arrays.stream(needs.replace(" of each", "").split(" or ", -1))
                    .map(Permission::allOf)
                    .toList();
        }

        /** Whether its group is a share group. */
        boolean isOfQueues() {
            return toString().matches("(?i).*(share|queue|receive|acknowledge|deadLetters).*");
        }

        boolean isOfSchemas() {
            return entry.matches(".*(Schema|Subject|codeRecords).*");
        }

        /** What the response has of a list's element. */
        String shown(String name) {
            return entry.equals("decodeRecords") ? "\"json\"" : '"' + name + (isOfSchemas() ? "-value\"" : "\"");
        }

        boolean isList() {
            return needs.contains(" of each");
        }

        @Override
        public String toString() {
            return entry + (use.isEmpty() ? "" : ", " + use);
        }
    }

    static final List<Row> ALL = List.of(
            json("apiVersions", "", "", "{}"),
            json("rpc.discover", "", "", "{}"),
            json("authenticate", "", "", "{user:'ann',password:'secret'}"),
            json("metadata", "", "DESCRIBE topic", "{topics:['NAME']}"),
            json("metadata", "all topics", "DESCRIBE topic of each", "{}"),
            json(
                    "metadata",
                    "creates a topic",
                    "DESCRIBE topic, CREATE topic or DESCRIBE topic, CREATE cluster",
                    "{topics:['NEW'],autoCreate:true}"),
            json("createTopics", "", "CREATE topic or CREATE cluster", "{topics:[{name:'NEW'}]}"),
            json("deleteTopics", "", "DELETE topic", "{topics:['NAME']}"),
            json("produce", "", "WRITE topic", "{partitions:[{topic:'NAME',records:[{value:'1'}]}]}"),
            json(
                    "produce",
                    "creates a topic",
                    "WRITE topic, CREATE topic or WRITE topic, CREATE cluster",
                    "{partitions:[{topic:'NEW',records:[{value:'1'}]}]}"),
            json(
                    "produce",
                    "in a transaction",
                    "WRITE topic, WRITE transactional id",
                    "{" + PRODUCER + ",partitions:[{" + PARTITION + ",baseSequence:0,records:[{value:'1'}]}]}"),
            json("fetch", "", "READ topic", "{maxWaitMs:0,partitions:[{" + PARTITION + ",offset:0}]}"),
            json(
                    "fetch",
                    "records in JSON",
                    "READ topic",
                    "{format:'json',maxWaitMs:0,partitions:[{" + PARTITION + ",offset:0}]}"),
            json(
                    "fetch",
                    "by another broker",
                    "CLUSTER_ACTION cluster",
                    "{replica:{id:2,epoch:1},partitions:[{" + PARTITION + ",offset:0}]}"),
            json("listOffsets", "", "DESCRIBE topic", "{partitions:[{" + PARTITION + ",timestamp:'latest'}]}"),
            json("findCoordinator", "of a group", "DESCRIBE group", "{keyType:'group',key:'NAME'}"),
            json(
                    "findCoordinator",
                    "of a transactional id",
                    "DESCRIBE transactional id",
                    "{keyType:'transaction',key:'NAME'}"),
            json(
                    "consumerGroupHeartbeat",
                    "",
                    "READ group, DESCRIBE topic",
                    "{groupId:'NAME',memberEpoch:0,subscribedTopics:['NAME']}"),
            json(
                    "offsetCommit",
                    "",
                    "READ group, READ topic",
                    "{groupId:'NAME',partitions:[{" + PARTITION + ",offset:0}]}"),
            json(
                    "offsetFetch",
                    "",
                    "DESCRIBE group, DESCRIBE topic",
                    "{groupId:'NAME',partitions:[{" + PARTITION + "}]}"),
            json("listGroups", "", "DESCRIBE group of each or DESCRIBE cluster", "{}"),
            json("describeGroups", "", "DESCRIBE group, DESCRIBE topic", "{groups:['NAME']}"),
            json("deleteGroups", "", "DELETE group", "{groups:['NAME']}"),
            json("initProducerId", "", "WRITE topic or IDEMPOTENT_WRITE cluster", "{}"),
            json("initProducerId", "for transactions", "WRITE transactional id", "{transactionalId:'NAME'}"),
            json("deleteRecords", "", "DELETE topic", "{partitions:[{" + PARTITION + ",offset:1}]}"),
            json("createPartitions", "", "ALTER topic", "{topics:[{name:'NAME',partitions:2}]}"),
            json("describeConfigs", "of a topic", "DESCRIBE_CONFIGS topic", "{topics:['NAME']}"),
            json("describeConfigs", "of the broker", "DESCRIBE_CONFIGS cluster", "{broker:true}"),
            json(
                    "alterConfigs",
                    "of a topic",
                    "ALTER_CONFIGS topic",
                    "{topics:[{name:'NAME',set:{'max.message.bytes':'2000'}}]}"),
            json(
                    "alterConfigs",
                    "of brokers",
                    "ALTER_CONFIGS cluster",
                    "{brokers:[{set:{'log.roll.ms':'604800000'}}]}"),
            json(
                    "alterConfigs",
                    "of loggers",
                    "ALTER_CONFIGS cluster",
                    "{validateOnly:true,brokers:[{loggers:true,set:{root:'INFO'}}]}"),
            json("describeConfigs", "of a group", "DESCRIBE_CONFIGS group", "{groups:['NAME']}"),
            json(
                    "alterConfigs",
                    "of a group",
                    "ALTER_CONFIGS group",
                    "{groups:[{name:'NAME',set:{'share.ordering':'key'}}]}"),
            json(
                    "alterConfigs",
                    "names a dead-letter topic",
                    "ALTER_CONFIGS group, WRITE topic",
                    "{groups:[{name:'NAME',set:{'errors.deadletterqueue.topic.name':'NAME'}}]}"),
            json("describeLogDirs", "", "DESCRIBE cluster", "{}"),
            json(
                    "alterOffsets",
                    "",
                    "READ group, READ topic",
                    "{groupId:'NAME',partitions:[{" + PARTITION + ",to:'earliest'}]}"),
            json(
                    "alterOffsets",
                    "of a share group",
                    "READ group, READ topic",
                    "{groupId:'NAME',share:true,partitions:[{" + PARTITION + ",to:'latest'}]}"),
            json("receive", "", "READ group, READ topic", "{group:'NAME',topics:['NAME'],maxWaitMs:0}"),
            json("acknowledge", "", "READ group, READ topic", "{group:'NAME',accept:['RECEIPT']}"),
            json(
                    "shareGroupHeartbeat",
                    "",
                    "READ group, DESCRIBE topic",
                    "{groupId:'NAME',memberId:'m',memberEpoch:0,subscribedTopics:['NAME']}"),
            json("describeQueues", "", "DESCRIBE group", "{groups:['NAME']}"),
            json(
                    "createQueue",
                    "of an existing topic, without dead letters",
                    "DESCRIBE group, READ group, DESCRIBE_CONFIGS group, ALTER_CONFIGS group, DESCRIBE topic, READ topic, DESCRIBE_CONFIGS topic",
                    "{groupId:'NEW',topic:'NAME',configs:{'errors.deadletterqueue.topic.name':''}}"),
            json("countDeadLetters", "", "DESCRIBE_CONFIGS group", "{groups:['NAME']}"),
            json(
                    "settleDeadLetters",
                    "lists",
                    "DESCRIBE group, DESCRIBE_CONFIGS group, DESCRIBE topic, READ topic",
                    "{groupId:'NAME',action:'list'}"),
            json(
                    "settleDeadLetters",
                    "discards",
                    "DESCRIBE group, DESCRIBE_CONFIGS group, READ group, DESCRIBE topic, READ topic, DESCRIBE transactional id, WRITE transactional id",
                    "{groupId:'NAME',action:'discard'}"),
            json(
                    "settleDeadLetters",
                    "retries with force",
                    "DESCRIBE group, DESCRIBE_CONFIGS group, READ group, DESCRIBE topic, READ topic, WRITE topic, DESCRIBE transactional id, WRITE transactional id",
                    "{groupId:'NAME',action:'retry',force:true}"),
            json(
                    "deleteOffsets",
                    "",
                    "DELETE group, READ topic",
                    "{groupId:'NAME',partitions:[{topic:'NAME',partition:0}]}"),
            json("deleteShareGroupOffsets", "", "DELETE group, READ topic", "{groupId:'NAME',topics:['NAME']}"),
            json(
                    "registerSchema",
                    "a new version",
                    "WRITE topic, DESCRIBE topic",
                    "{" + SUBJECT + ",schema:'\"long\"'}"),
            json("registerSchema", "a version that exists", "DESCRIBE topic", "{" + SUBJECT + "," + SCHEMA + "}"),
            json(
                    "registerSchema",
                    IMPORTS,
                    "WRITE topic, DESCRIBE topic, ALTER cluster",
                    "{" + SUBJECT + ",schema:'\"double\"',id:1000}"),
            json("findSchema", "", "DESCRIBE topic", "{" + SUBJECT + "," + SCHEMA + "}"),
            json("checkSchema", "", "DESCRIBE topic", "{" + SUBJECT + "," + SCHEMA + "}"),
            json(
                    "checkSchemaImport",
                    "of settings",
                    "ALTER_CONFIGS topic",
                    "{" + SUBJECT + ",settings:{compatibility:'NONE'}}"),
            json(
                    "checkSchemaImport",
                    "of a version",
                    "WRITE topic, DESCRIBE topic, ALTER_CONFIGS topic, ALTER cluster",
                    "{" + SUBJECT + ",versions:[{" + SUBJECT + ",version:9,id:999999,guid:''," + SCHEMA + "}]}"),
            json(
                    "changeSchemas",
                    "of settings",
                    "ALTER cluster, ALTER_CONFIGS topic",
                    "{steps:[{alter:{" + SUBJECT + ",compatibility:'NONE'}}]}"),
            json("getSchema", "", "DESCRIBE topic", "{" + SUBJECT + "}"),
            json("getSchema", "by id: for one of its subjects", "DESCRIBE topic", "{id:1}"),
            json("listSchemas", "", "DESCRIBE topic", "{" + SUBJECT + "}"),
            json("listSchemas", "all subjects", "DESCRIBE topic of each", "{}"),
            json("deleteSchemas", "", "DELETE topic", "{" + SUBJECT + "}"),
            json("describeSubjects", "", "DESCRIBE topic", "{" + SUBJECT + "}"),
            json("describeSubjects", "all subjects", "DESCRIBE topic of each", "{}"),
            json("alterSubjects", "of a subject", "ALTER_CONFIGS topic", "{" + SUBJECT + ",compatibility:'NONE'}"),
            json("alterSubjects", "global settings", "ALTER_CONFIGS cluster", "{compatibility:'NONE'}"),
            json(
                    "alterSubjects",
                    "the mode IMPORT",
                    "ALTER_CONFIGS topic, ALTER cluster",
                    "{" + SUBJECT + ",mode:'IMPORT',force:true}"),
            json(
                    "decodeRecords",
                    "for one of the schema's subjects",
                    "DESCRIBE topic of each",
                    "{records:[{value:{base64:'AAAAAAEC'}}]}"),
            json("encodeRecords", "", "DESCRIBE topic", "{" + SUBJECT + ",values:['1']}"),
            json("describeBroker", "", "DESCRIBE cluster", "{}"),
            json("describeHistory", "", "DESCRIBE cluster", "{}"),
            json(
                    "txnOffsetCommit",
                    "",
                    "WRITE transactional id, READ group, READ topic",
                    "{" + PRODUCER + ",groupId:'NAME',partitions:[{" + PARTITION + ",offset:0}]}"),
            json("endTxn", "", "WRITE transactional id", "{" + PRODUCER + ",committed:true}"),
            json("listTransactions", "", "DESCRIBE transactional id of each", "{}"),
            json("describeTransactions", "", "DESCRIBE transactional id", "{transactionalIds:['NAME']}"),
            json("describeHolds", "", "DESCRIBE topic", "{partitions:[{" + PARTITION + "}]}"),
            json("describeProducers", "", "READ topic", "{partitions:[{" + PARTITION + "}]}"),
            json("abortTransaction", "", "ALTER cluster", "{transactionalId:'NAME'}"),
            json("describeUsers", "", "DESCRIBE cluster", "{}"),
            json("createUser", "", "ALTER cluster", "{name:'NAME'}"),
            json("changePassword", "", "ALTER cluster", "{user:'NAME'}"),
            json("deleteUser", "", "ALTER cluster", "{name:'NAME'}"),
            json("createToken", "", "ALTER cluster", "{user:'NAME'}"),
            json("deleteToken", "", "ALTER cluster", "{id:'NAME'}"),
            json("alterScramCredentials", "", "ALTER cluster", "{users:[{name:'NAME',remove:['SCRAM-SHA-256']}]}"),
            json("describeAcls", "", "DESCRIBE cluster", "{}"),
            json("createAcls", "", "ALTER cluster", "{acls:[" + ACL + "]}"),
            json("deleteAcls", "", "ALTER cluster", "{filters:[" + ACL + "]}"),
            json(
                    "explainAccess",
                    "",
                    "DESCRIBE cluster",
                    "{principal:'User:ann',operation:'read',type:'topic',name:'NAME'}"),
            json("checkAccessChange", "", "DESCRIBE cluster", "{createAcls:[" + ACL + "]}"),
            json("checkLoss", "", "DESCRIBE topic", "{deleteTopics:['NAME']}"),
            json(
                    "checkLoss",
                    "of a topic's configs",
                    "DESCRIBE_CONFIGS topic",
                    "{topics:[{name:'NAME',set:{'retention.ms':'1'}}]}"),
            json(
                    "checkLoss",
                    "of a group's configs",
                    "DESCRIBE_CONFIGS group",
                    "{groups:[{name:'NAME',unset:['share.delay.enable']}]}"),
            json(
                    "checkLoss",
                    "of topic defaults",
                    "DESCRIBE_CONFIGS cluster",
                    "{brokers:[{set:{'log.retention.ms':'-1'}}]}"),
            json("describeFlow", "", "DESCRIBE topic", "{topic:'NAME'}"),
            json("describeFlow", "all topics", "DESCRIBE topic of each", "{}"),
            json("describeThroughput", "", "DESCRIBE cluster", "{}"),
            json("describeThroughput", "of a topic", "DESCRIBE topic", "{topic:'NAME'}"),
            json("describeThroughput", "of a group", "DESCRIBE group", "{groupId:'NAME',hours:24}"),
            json("describeRefusals", "", "DESCRIBE cluster", "{}"),
            json("describeQuotas", "", "DESCRIBE_CONFIGS cluster", "{}"),
            json("alterQuotas", "", "ALTER_CONFIGS cluster", "{changes:[{user:'NAME',set:{producer_byte_rate:5}}]}"),
            json("createMirror", "", "ALTER cluster", "{name:'NAME',source:''}"),
            json("describeMirrors", "", "DESCRIBE cluster", "{}"),
            json("alterMirror", "", "ALTER cluster", "{name:'NAME',action:'pause'}"),
            json("verifyMirror", "", "ALTER cluster", "{name:'NAME'}"),
            json("mirrorOffsets", "", "CLUSTER_ACTION cluster", "{}"),
            json("describeBucket", "", "DESCRIBE cluster", "{}"),
            json("restoreTopic", "", "ALTER cluster", "{topic:'gone',atMs:1}"),
            json("describeTopicRestore", "", "ALTER cluster", "{restoreId:'none'}"),
            json("saveBucket", "", "ALTER cluster", "{}"),
            json("bucketStep", "", "CLUSTER_ACTION cluster", "{}"),
            json("electLeaders", "", "ALTER cluster", "{partitions:[{" + PARTITION + "}]}"),
            json("reassignPartitions", "", "ALTER cluster", "{partitions:[{" + PARTITION + ",replicas:[1]}]}"),
            json("removeBroker", "", "ALTER cluster", "{brokerId:9}"),
            json("describeCluster", "", "DESCRIBE cluster", "{}"),
            json("checkStop", "", "DESCRIBE cluster", "{brokerId:9}"),
            json("planMoves", "", "DESCRIBE cluster", "{}"),
            json("checkRemoval", "", "DESCRIBE cluster", "{brokerId:9}"),
            json("describeRetention", "", "DESCRIBE cluster", "{}"),
            json("describeDisks", "", "DESCRIBE cluster", "{}"),
            json("describeLinks", "", "DESCRIBE cluster", "{}"),
            json("checkLink", "", "CLUSTER_ACTION cluster", "{clusterId:'other',reports:[],padding:'',answerBytes:0}"),
            json(
                    "describeDisks",
                    "by another broker",
                    "DESCRIBE cluster, CLUSTER_ACTION cluster",
                    "{hang:{brokerId:9,problem:'none',steppedAside:false}}"),
            json(
                    "registerBroker",
                    "",
                    "CLUSTER_ACTION cluster",
                    "{clusterId:'c',brokerId:2,folderId:'f',host:'h',port:1}"),
            json("brokerHeartbeat", "", "CLUSTER_ACTION cluster", "{" + BROKER + ",version:1}"),
            json("alterPartitions", "", "CLUSTER_ACTION cluster", "{" + BROKER + ",partitions:[]}"),
            json("changeMetadata", "", "CLUSTER_ACTION cluster", "{clusterId:'c',command:{}}"),
            json("followMetadata", "", "DESCRIBE cluster", "{clusterId:'c',version:0,maxWaitMs:0}"),
            json(
                    "addPartitionsToTxn",
                    "",
                    "CLUSTER_ACTION cluster",
                    "{" + PRODUCER + ",transactionVersion:2,partitions:[{" + PARTITION + ",topicId:'ID'}]}"),
            json(
                    "writeTxnMarkers",
                    "",
                    "CLUSTER_ACTION cluster",
                    "{producerId:1,producerEpoch:0,committed:false,coordinatorEpoch:0,transactionVersion:1,partitions:[{"
                            + PARTITION + ",topicId:'ID'}]}"),
            json("describeLag", "", "CLUSTER_ACTION cluster", "{partitions:[]}"),
            json(
                    "findTransaction",
                    "",
                    "CLUSTER_ACTION cluster",
                    "{" + PARTITION + ",topicId:'ID',producerId:1,producerEpoch:0,sinceMs:0}"),
            json(
                    "checkCompaction",
                    "",
                    "CLUSTER_ACTION cluster",
                    "{" + PARTITION + ",topicId:'ID',partitionEpoch:0,offset:0}"),
            json("readIntact", "", "CLUSTER_ACTION cluster", "{" + PARTITION + ",topicId:'ID',offset:0,endOffset:1}"),
            json("checkLog", "", "ALTER cluster", "{" + PARTITION + "}"),
            json("describeDamage", "", "DESCRIBE cluster", "{}"),
            json("dismissLosses", "", "ALTER cluster", "{}"),
            json("listPositions", "", "CLUSTER_ACTION cluster", "{offsetsPartitions:[],replicas:[]}"),
            json("countJobs", "", "CLUSTER_ACTION cluster", "{}"),
            json("loadQueue", "", "CLUSTER_ACTION cluster", "{}"),
            json("writeQueue", "", "CLUSTER_ACTION cluster", "{}"),
            json("reserveWorker", "", "CLUSTER_ACTION cluster", "{}"),
            json("writeDeadLetter", "", "CLUSTER_ACTION cluster", "{}"),
            kafka("Produce", "", "WRITE topic"),
            new Row(KAFKA, "Produce", "in a transaction", "WRITE topic, WRITE transactional id", "transactional"),
            kafka("Fetch", "", "READ topic"),
            kafka("ListOffsets", "", "DESCRIBE topic"),
            kafka("Metadata", "", "DESCRIBE topic"),
            kafka("OffsetCommit", "", "READ group, READ topic"),
            kafka("OffsetFetch", "", "DESCRIBE group, DESCRIBE topic"),
            kafka("FindCoordinator", "of a group", "DESCRIBE group"),
            kafka("JoinGroup", "", "READ group"),
            kafka("Heartbeat", "", "READ group"),
            kafka("LeaveGroup", "", "READ group"),
            kafka("SyncGroup", "", "READ group"),
            kafka("DescribeGroups", "", "DESCRIBE group"),
            kafka("ListGroups", "", "DESCRIBE group of each or DESCRIBE cluster"),
            kafka("SaslHandshake", "", ""),
            kafka("SaslAuthenticate", "", ""),
            kafka("ApiVersions", "", ""),
            kafka("CreateTopics", "", "CREATE topic or CREATE cluster"),
            kafka("DeleteTopics", "", "DELETE topic"),
            kafka("DeleteRecords", "", "DELETE topic"),
            kafka("InitProducerId", "", "WRITE topic or IDEMPOTENT_WRITE cluster"),
            new Row(KAFKA, "InitProducerId", "for transactions", "WRITE transactional id", "transactional"),
            kafka("OffsetForLeaderEpoch", "", "DESCRIBE topic"),
            kafka("AddPartitionsToTxn", "", "WRITE transactional id, WRITE topic"),
            kafka("AddOffsetsToTxn", "", "WRITE transactional id, READ group"),
            kafka("EndTxn", "", "WRITE transactional id"),
            kafka("WriteTxnMarkers", "", "ALTER cluster"),
            kafka("TxnOffsetCommit", "", "WRITE transactional id, READ group, READ topic"),
            kafka("DescribeAcls", "", "DESCRIBE cluster"),
            kafka("CreateAcls", "", "ALTER cluster"),
            kafka("DeleteAcls", "", "ALTER cluster"),
            new Row(KAFKA, "DescribeConfigs", "of a topic", "DESCRIBE_CONFIGS topic", "resource 2"),
            new Row(KAFKA, "DescribeConfigs", "of a broker", "DESCRIBE_CONFIGS cluster", "resource 4"),
            new Row(KAFKA, "DescribeConfigs", "of a group", "DESCRIBE_CONFIGS group", "resource 32"),
            new Row(KAFKA, "AlterConfigs", "of a topic", "ALTER_CONFIGS topic", "resource 2"),
            new Row(KAFKA, "AlterConfigs", "of a broker", "ALTER_CONFIGS cluster", "resource 4"),
            new Row(KAFKA, "AlterConfigs", "of a group", "ALTER_CONFIGS group", "resource 32"),
            kafka("DescribeLogDirs", "", "DESCRIBE cluster"),
            kafka("CreatePartitions", "", "ALTER topic"),
            kafka("DeleteGroups", "", "DELETE group"),
            kafka("ElectLeaders", "", "ALTER cluster"),
            new Row(KAFKA, "IncrementalAlterConfigs", "of a topic", "ALTER_CONFIGS topic", "resource 2"),
            new Row(KAFKA, "IncrementalAlterConfigs", "of a broker", "ALTER_CONFIGS cluster", "resource 4"),
            new Row(KAFKA, "IncrementalAlterConfigs", "of a group", "ALTER_CONFIGS group", "resource 32"),
            kafka("AlterPartitionReassignments", "", "ALTER cluster"),
            kafka("ListPartitionReassignments", "", "DESCRIBE cluster"),
            kafka("OffsetDelete", "", "DELETE group, READ topic"),
            kafka("DescribeClientQuotas", "", "DESCRIBE_CONFIGS cluster"),
            kafka("AlterClientQuotas", "", "ALTER_CONFIGS cluster"),
            kafka("DescribeUserScramCredentials", "", "DESCRIBE cluster"),
            kafka("AlterUserScramCredentials", "", "ALTER cluster"),
            kafka("DescribeQuorum", "", "DESCRIBE cluster"),
            kafka("DescribeCluster", "", ""),
            kafka("DescribeProducers", "", "READ topic"),
            kafka("UnregisterBroker", "", "ALTER cluster"),
            kafka("DescribeTransactions", "", "DESCRIBE transactional id"),
            kafka("ListTransactions", "", "DESCRIBE transactional id of each"),
            kafka("ConsumerGroupHeartbeat", "", "READ group, DESCRIBE topic"),
            kafka("ConsumerGroupDescribe", "", "DESCRIBE group"),
            kafka("ListConfigResources", "", "DESCRIBE_CONFIGS cluster"),
            kafka("DescribeTopicPartitions", "", "DESCRIBE topic"),
            kafka("ShareGroupHeartbeat", "", "READ group, DESCRIBE topic"),
            kafka("ShareGroupDescribe", "", "DESCRIBE group"),
            kafka("ShareFetch", "", "READ group, READ topic"),
            kafka("ShareAcknowledge", "", "READ group, READ topic"),
            kafka("StreamsGroupHeartbeat", "", "READ group, DESCRIBE topic"),
            kafka("StreamsGroupDescribe", "", "DESCRIBE group"),
            kafka("DescribeShareGroupOffsets", "", "DESCRIBE group, DESCRIBE topic"),
            kafka("AlterShareGroupOffsets", "", "READ group, READ topic"),
            kafka("DeleteShareGroupOffsets", "", "DELETE group, READ topic"),
            http("POST /rpc", "the method in it", "", "/rpc"),
            http(
                    "POST /queues/{…}/receive",
                    "",
                    "READ group, READ topic",
                    "/queues/NAME/receive {topics:['NAME'],maxWaitMs:0}"),
            http(
                    "POST /queues/{…}/acknowledge",
                    "",
                    "READ group, READ topic",
                    "/queues/NAME/acknowledge {accept:['RECEIPT']}"),
            http("GET /health/live", "", "", "/health/live"),
            http("GET /health/ready", "", "", "/health/ready"),
            http("GET /health/in-sync", "", "", "/health/in-sync"),
            http("GET /health/can-stop", "", "", "/health/can-stop?ignoreUnavoidable=true"),
            http("GET /metrics", "", "DESCRIBE cluster", "/metrics"),
            http("GET /topics/{…}/stream", "", "READ topic", "/topics/NAME/stream?from=earliest&follow=false"),
            http("GET /login", "", "", "/login"),
            http("POST /login", "", "", "/login"),
            http("GET /login/methods", "", "", "/login/methods"),
            http("POST /login/oidc/start", "", "", "/login/oidc/start"),
            http("POST /login/oidc/finish", "", "", "/login/oidc/finish"),
            http("POST /logout", "", "", "/logout"),
            http("GET /session", "", "", "/session"),
            http("GET /time", "", "", "/time?text=1h"),
            http("GET /", "", "", "/"),
            http("GET /webjars/*", "", "", "/webjars/"),
            http("GET /*", "", "", "/console.css"),
            proxy("POST /topics/{…}", "WRITE topic, DESCRIBE topic", "/topics/NAME"),
            proxy("POST /topics/{…}/partitions/{…}", "WRITE topic, DESCRIBE topic", "/topics/NAME/partitions/0"),
            proxy("GET /topics", "DESCRIBE topic of each", "/topics"),
            proxy("GET /topics/{…}", "DESCRIBE topic, DESCRIBE_CONFIGS topic", "/topics/NAME"),
            proxy("GET /topics/{…}/partitions", "DESCRIBE topic", "/topics/NAME/partitions"),
            proxy("GET /topics/{…}/partitions/{…}", "DESCRIBE topic", "/topics/NAME/partitions/0"),
            proxy("GET /topics/{…}/partitions/{…}/offsets", "DESCRIBE topic", "/topics/NAME/partitions/0/offsets"));

    private PermissionRows() {}

    private static Row json(String method, String use, String needs, String params) {
        return new Row(JSON, method, use, needs, params);
    }

    private static Row kafka(String api, String use, String needs) {
        return new Row(KAFKA, api, use, needs, "");
    }

    private static Row http(String route, String use, String needs, String path) {
        return new Row(HTTP, route, use, needs, path);
    }

    private static Row proxy(String route, String needs, String path) {
        return new Row(REST_PROXY, route, "", needs, path);
    }
}
