package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.kafka;
import static io.minikafka.it.durability.Call.rpc;
import static io.minikafka.it.durability.Change.Needs.BUCKET;
import static io.minikafka.it.durability.Change.Needs.CLUSTER;
import static io.minikafka.it.durability.Change.Needs.LOSS;
import static io.minikafka.it.durability.Change.change;
import static io.minikafka.it.durability.Effect.has;
import static io.minikafka.it.durability.Effect.lacks;

import io.minikafka.it.durability.Change.Needs;
import java.util.List;
import java.util.stream.Stream;

/** A case for each method that changes something. Each begins with the topic {@code orders}, which has two records in one partition. */
final class Changes {
    static final int SOURCE = 4;
    static final String ORDERS = "topic:'orders',partition:0";

    private static final String TRANSACTION =
            "transactionalId:'payments',producerId:$producerId,producerEpoch:$producerEpoch";
    private static final String ACL = "{type:'topic',name:'orders',principal:'User:ann',operation:'read'}";
    private static final String OFFSET_1 =
            "topics:[{name:'orders',partitions:[{partitionIndex:0,committedOffset:1,committedMetadata:'committed here'}]}]";
    private static final String SUBJECT = "subject:'orders-value'";
    private static final String MEMBER = "groupId:'readers',memberId:'$memberId'";
    private static final String SALTED = "'" + "A".repeat(43) + "='"; // 32 bytes in base64
    private static final String SHARE_SESSION = "groupId:'mailers',memberId:'AAAAAAAAAAAAAAAAAAAAAg'";
    private static final String ACCEPTED = "topics:[{topicId:'$topicId',partitions:[{partitionIndex:0,"
            + "acknowledgementBatches:[{firstOffset:0,lastOffset:1,acknowledgeTypes:[1]}]}]}]";

    private static final Call TOPICS = rpc("metadata", "{}");
    private static final Call ORDERS_TOPIC = rpc("metadata", "{topics:['orders']}");
    private static final Call RECORDS = rpc("fetch", "{format:'json',partitions:[{" + ORDERS + ",offset:0}]}");
    private static final Call START = rpc("listOffsets", "{partitions:[{" + ORDERS + ",timestamp:'earliest'}]}");
    private static final Call CONFIGS = rpc("describeConfigs", "{topics:['orders'],groups:['mailers'],broker:true}");
    private static final Call GROUPS = rpc("listGroups", "{}");
    private static final Call READERS = rpc("describeGroups", "{groups:['readers']}");
    private static final Call OFFSETS = rpc("offsetFetch", "{groupId:'readers',partitions:[{" + ORDERS + "}]}");
    private static final Call MAILERS = rpc("describeQueues", "{groups:['mailers']}");
    private static final Call TRANSACTIONS = rpc("listTransactions", "{}");
    private static final Call USERS = rpc("describeUsers", "{}");
    private static final Call ACLS = rpc("describeAcls", "{}");
    private static final Call QUOTAS = rpc("describeQuotas", "{}");
    private static final Call SCHEMAS = rpc("listSchemas", "{}");
    private static final Call SUBJECTS = rpc("describeSubjects", "{}");
    private static final Call MIRRORS = rpc("describeMirrors", "{}");
    private static final Call LETTERS = rpc("settleDeadLetters", "{groupId:'mailers',action:'list'}");

    private static final Call WRITE =
            rpc("produce", "{partitions:[{" + ORDERS + ",records:[{value:'a new record'}]}]}");
    private static final Call COMMIT =
            rpc("offsetCommit", "{groupId:'readers',partitions:[{" + ORDERS + ",offset:1,metadata:'committed here'}]}");
    private static final Call JOIN = rpc(
            "consumerGroupHeartbeat", "{groupId:'readers',memberId:'ann',memberEpoch:0,subscribedTopics:['orders']}");
    private static final Call CLASSIC_JOIN = kafka(
            "JoinGroup",
            3,
            "{groupId:'readers',sessionTimeoutMs:45000,rebalanceTimeoutMs:45000,protocolType:'any',protocols:[{name:'p'}]}");
    private static final Call CLASSIC_SYNC =
            kafka("SyncGroup", 3, "{" + MEMBER + ",generationId:$generationId,assignments:[{memberId:'$memberId'}]}");
    private static final Call QUEUE = rpc("createQueue", "{groupId:'mailers',topic:'orders'}");
    private static final Call SHARE =
            rpc("alterOffsets", "{groupId:'mailers',share:true,partitions:[{" + ORDERS + ",to:'earliest'}]}");
    private static final Call RECEIVE =
            rpc("receive", "{group:'mailers',topics:['orders'],maxRecords:1,maxWaitMs:5000}");
    private static final Call REJECT = rpc("acknowledge", "{group:'mailers',reject:['$receipt']}");
    private static final Call SHARE_FETCH = kafka(
            "ShareFetch",
            1,
            "{" + SHARE_SESSION + ",maxWaitMs:5000,minBytes:1,maxRecords:9,batchSize:9,"
                    + "topics:[{topicId:'$topicId',partitions:[{partitionIndex:0}]}]}");
    private static final Call INIT = rpc("initProducerId", "{transactionalId:'payments'}");
    private static final Call PAY = rpc(
            "produce",
            "{" + TRANSACTION + ",partitions:[{" + ORDERS + ",baseSequence:0,records:[{value:'paid in full'}]}]}");
    private static final Call END = rpc("endTxn", "{" + TRANSACTION + ",committed:true}");
    private static final Call USER = rpc("createUser", "{name:'ann'}");
    private static final Call TOKEN = rpc("createToken", "{user:'ann'}");
    private static final Call GRANT = rpc("createAcls", "{acls:[" + ACL + "]}");
    private static final Call REGISTER = rpc("registerSchema", "{" + SUBJECT + ",schema:'\"int\"'}");
    private static final Call MIRROR = rpc("createMirror", "{name:'move',source:'" + Machines.address(SOURCE) + "'}");
    private static final Call SAVE = rpc("saveBucket", "{}");
    private static final Call OFF_PREFERRED =
            rpc("reassignPartitions", "{partitions:[{" + ORDERS + ",replicas:[2,1,3]}]}");

    private static final Effect CREATED = has(TOPICS, "fresh");
    private static final Effect DELETED = lacks(TOPICS, "orders");
    private static final Effect GROWN = has(ORDERS_TOPIC, "partition:1");
    private static final Effect WRITTEN = new Effect.OnEachDisk("a new record");
    private static final Effect TRIMMED = has(START, "offset:1");
    private static final Effect CONFIGURED = has(CONFIGS, "value:123456");
    private static final Effect COMMITTED = new Effect.OnEachDisk("committed here");
    private static final Effect FINISHED = has(MAILERS, "startOffset:2");
    private static final Effect ABORTED = has(TRANSACTIONS, "(?i)abort");
    private static final Effect ELECTED = has(ORDERS_TOPIC, "leader:2");
    private static final Effect MOVED = has(ORDERS_TOPIC, "replicas:\\[2,1,3]");
    private static final Effect REMOVED = new Effect.InMetadataLog(
            image -> !image.brokers().containsKey(3) || image.brokers().get(3).leaving());

    private Changes() {}

    static List<Change> all() {
        return Stream.of(topics(), groups(), queues(), transactions(), security(), features(), cluster())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Change> topics() {
        String limit = "configs:[{name:'max.message.bytes',value:'123456'}]";
        return List.of(
                change(rpc("createTopics", "{topics:[{name:'fresh'}]}"), CREATED),
                change(rpc("metadata", "{topics:['fresh'],autoCreate:true}"), CREATED),
                change(
                        kafka(
                                "CreateTopics",
                                7,
                                "{timeoutMs:30000,topics:[{name:'fresh',numPartitions:1,replicationFactor:-1}]}"),
                        CREATED),
                change(kafka("Metadata", 9, "{topics:[{name:'fresh'}],allowAutoTopicCreation:true}"), CREATED),
                change(rpc("deleteTopics", "{topics:['orders']}"), DELETED),
                change(kafka("DeleteTopics", 5, "{timeoutMs:30000,topicNames:['orders']}"), DELETED),
                change(rpc("createPartitions", "{topics:[{name:'orders',partitions:2}]}"), GROWN),
                change(
                        kafka(
                                "CreatePartitions",
                                3,
                                "{timeoutMs:30000,topics:[{name:'orders',count:2,assignments:null}]}"),
                        GROWN),
                change(WRITE, WRITTEN),
                change(
                        kafka(
                                "Produce",
                                12,
                                "{acks:-1,timeoutMs:30000,topicData:[{name:'orders',partitionData:[{records:'a new record'}]}]}"),
                        WRITTEN),
                change(rpc("deleteRecords", "{partitions:[{" + ORDERS + ",offset:1}]}"), TRIMMED),
                change(
                        kafka("DeleteRecords", 2, "{timeoutMs:30000,topics:[{name:'orders',partitions:[{offset:1}]}]}"),
                        TRIMMED),
                change(
                        rpc("alterConfigs", "{topics:[{name:'orders',set:{'max.message.bytes':'123456'}}]}"),
                        CONFIGURED),
                change(rpc("alterConfigs", "{brokers:[{set:{'message.max.bytes':'123456'}}]}"), CONFIGURED),
                change(
                        rpc("alterConfigs", "{groups:[{name:'mailers',set:{'share.ordering':'key'}}]}"),
                        has(CONFIGS, "share.ordering,value:key")),
                change(
                        kafka("AlterConfigs", 2, "{resources:[{resourceType:2,resourceName:'orders'," + limit + "}]}"),
                        CONFIGURED),
                change(
                        kafka(
                                "IncrementalAlterConfigs",
                                1,
                                "{resources:[{resourceType:2,resourceName:'orders'," + limit + "}]}"),
                        CONFIGURED),
                change(rpc("dismissLosses", "{}"), lacks(rpc("describeLogDirs", "{}"), "losses"))
                        .needs(LOSS));
    }

    private static List<Change> groups() {
        Effect left = has(READERS, "members:\\[]");
        return List.of(
                change(COMMIT, COMMITTED),
                change(kafka("OffsetCommit", 9, "{groupId:'readers'," + OFFSET_1 + "}"), COMMITTED),
                change(
                        rpc("alterOffsets", "{groupId:'readers',partitions:[{" + ORDERS + ",to:'latest'}]}"),
                        has(OFFSETS, "offset:2"),
                        COMMIT),
                change(
                        kafka("OffsetDelete", 0, "{groupId:'readers',topics:[{name:'orders',partitions:[{}]}]}"),
                        has(OFFSETS, "offset:-1"),
                        COMMIT),
                change(
                        rpc("deleteOffsets", "{groupId:'readers',partitions:[{" + ORDERS + "}]}"),
                        has(OFFSETS, "offset:-1"),
                        COMMIT),
                change(rpc("deleteGroups", "{groups:['readers']}"), lacks(GROUPS, "readers"), COMMIT),
                change(kafka("DeleteGroups", 2, "{groupsNames:['readers']}"), lacks(GROUPS, "readers"), COMMIT),
                change(JOIN, has(READERS, "memberId:ann")),
                change(rpc("consumerGroupHeartbeat", "{" + MEMBER + ",memberEpoch:-1}"), left, JOIN),
                change(
                        kafka(
                                "ConsumerGroupHeartbeat",
                                1,
                                "{groupId:'readers',memberId:'ann',rebalanceTimeoutMs:45000,"
                                        + "subscribedTopicNames:['orders'],topicPartitions:[]}"),
                        has(READERS, "memberId:ann")),
                change(CLASSIC_SYNC, has(READERS, "state:stable"), CLASSIC_JOIN),
                change(kafka("LeaveGroup", 2, "{" + MEMBER + "}"), left, CLASSIC_JOIN, CLASSIC_SYNC),
                change(
                        kafka(
                                "StreamsGroupHeartbeat",
                                0,
                                "{groupId:'readers',memberId:'ann',rebalanceTimeoutMs:45000,processId:'p',"
                                        + "topology:{subtopologies:[{subtopologyId:'0',sourceTopics:['orders']}]},"
                                        + "activeTasks:[],standbyTasks:[],warmupTasks:[]}"),
                        has(READERS, "memberId:ann")));
    }

    private static List<Change> queues() {
        String stream = "{group:'mailers',topics:['orders'],maxWaitMs:0,format:'batches',untilDisconnect:true";
        String worker = "{groupId:'mailers',memberId:'ann',memberEpoch:0,";
        return List.of(
                change(QUEUE, has(GROUPS, "mailers")),
                change(SHARE, has(GROUPS, "mailers")),
                change(
                        kafka(
                                "AlterShareGroupOffsets",
                                0,
                                "{groupId:'mailers',topics:[{topicName:'orders',partitions:[{startOffset:2}]}]}"),
                        FINISHED,
                        SHARE),
                change(rpc("shareGroupHeartbeat", worker + "subscribedTopics:['orders']}"), has(GROUPS, "mailers")),
                change(
                        kafka("ShareGroupHeartbeat", 1, worker + "subscribedTopicNames:['orders']}"),
                        has(GROUPS, "mailers")),
                change(
                        rpc("acknowledge", "{group:'mailers',accept:['$receipt']}"),
                        has(MAILERS, "startOffset:1"),
                        SHARE,
                        RECEIVE),
                change(REJECT, has(MAILERS, "dead(Lettered)?:1"), QUEUE, RECEIVE),
                change(
                        rpc(
                                "receive",
                                stream + ",acknowledge:[{" + ORDERS
                                        + ",topicId:'$topicId',ranges:[{first:0,last:0,type:'accept'}]}]}"),
                        has(MAILERS, "startOffset:1"),
                        SHARE,
                        rpc("receive", stream + "}").until("deliveryCount")),
                change(
                        kafka("ShareAcknowledge", 1, "{" + SHARE_SESSION + ",shareSessionEpoch:1," + ACCEPTED + "}"),
                        FINISHED,
                        SHARE,
                        SHARE_FETCH),
                change(
                        kafka(
                                "ShareFetch",
                                1,
                                "{" + SHARE_SESSION + ",shareSessionEpoch:1,maxRecords:9,batchSize:9," + ACCEPTED
                                        + "}"),
                        FINISHED,
                        SHARE,
                        SHARE_FETCH),
                change(
                        rpc("settleDeadLetters", "{groupId:'mailers',action:'discard'}"),
                        lacks(LETTERS, "offset:0"),
                        QUEUE,
                        RECEIVE,
                        REJECT),
                change(
                        rpc("settleDeadLetters", "{groupId:'mailers',action:'retry'}"),
                        lacks(LETTERS, "offset:0"),
                        QUEUE,
                        RECEIVE,
                        REJECT),
                change(
                        rpc("deleteShareGroupOffsets", "{groupId:'mailers',topics:['orders']}"),
                        lacks(MAILERS, "orders"),
                        SHARE),
                change(
                        kafka("DeleteShareGroupOffsets", 0, "{groupId:'mailers',topics:[{topicName:'orders'}]}"),
                        lacks(MAILERS, "orders"),
                        SHARE),
                change(rpc("deleteGroups", "{groups:['mailers']}"), lacks(GROUPS, "mailers"), QUEUE));
    }

    private static List<Change> transactions() {
        Effect committed = has(TRANSACTIONS, "(?i)commit");
        Effect begun = has(TRANSACTIONS, "(?i)ongoing|abort"); // a start after a power failure may abort it
        Call addOffsets = kafka("AddOffsetsToTxn", 3, "{" + TRANSACTION + ",groupId:'readers'}");
        return List.of(
                change(kafka("FindCoordinator", 3, "{key:'payments',keyType:1}"), has(TOPICS, "__transaction_state"))
                        .needs(CLUSTER),
                change(INIT, has(TRANSACTIONS, "payments")),
                change(
                        kafka("InitProducerId", 4, "{transactionalId:'payments',transactionTimeoutMs:60000}"),
                        has(TRANSACTIONS, "payments")),
                change(PAY, new Effect.OnEachDisk("paid in full"), INIT),
                change(
                        kafka(
                                "AddPartitionsToTxn",
                                3,
                                "{v3AndBelowTransactionalId:'payments',v3AndBelowProducerId:$producerId,"
                                        + "v3AndBelowProducerEpoch:$producerEpoch,"
                                        + "v3AndBelowTopics:[{name:'orders',partitions:[0]}]}"),
                        begun,
                        INIT),
                change(addOffsets, begun, INIT),
                change(
                        rpc(
                                "txnOffsetCommit",
                                "{" + TRANSACTION + ",groupId:'readers',partitions:[{" + ORDERS
                                        + ",offset:1,metadata:'committed here'}]}"),
                        COMMITTED,
                        INIT),
                change(
                        kafka("TxnOffsetCommit", 5, "{" + TRANSACTION + ",groupId:'readers'," + OFFSET_1 + "}"),
                        COMMITTED,
                        INIT),
                change(END, committed, INIT, PAY),
                change(kafka("EndTxn", 5, "{" + TRANSACTION + ",committed:true}"), committed, INIT, PAY),
                change(rpc("abortTransaction", "{transactionalId:'payments'}"), ABORTED, INIT, PAY),
                change(
                        kafka(
                                "WriteTxnMarkers",
                                1,
                                "{markers:[{producerId:$producerId,producerEpoch:$producerEpoch,"
                                        + "topics:[{name:'orders',partitionIndexes:[0]}]}]}"),
                        has(RECORDS, "lastStableOffset:4"),
                        INIT,
                        PAY));
    }

    private static List<Change> security() {
        Effect limited = has(QUOTAS, "5000");
        return Stream.of(
                        change(USER, has(USERS, "name:ann")),
                        change(
                                rpc("changePassword", "{user:'ann'}"),
                                has(USERS, "name:ann.*SHA-512"),
                                USER,
                                rpc("alterScramCredentials", "{users:[{name:'ann',remove:['SCRAM-SHA-512']}]}")),
                        change(rpc("deleteUser", "{name:'ann'}"), lacks(USERS, "name:ann"), USER),
                        change(TOKEN, has(USERS, "createdMs"), USER),
                        change(rpc("deleteToken", "{id:'$id'}"), lacks(USERS, "createdMs"), USER, TOKEN),
                        change(
                                rpc(
                                        "alterScramCredentials",
                                        "{users:[{name:'ann',set:[{mechanism:'SCRAM-SHA-256',iterations:4096,"
                                                + "salt:{base64:'c2FsdA=='},saltedPassword:{base64:" + SALTED
                                                + "}}]}]}"),
                                has(USERS, "name:ann")),
                        change(
                                kafka(
                                        "AlterUserScramCredentials",
                                        0,
                                        "{upsertions:[{name:'ann',mechanism:1,iterations:4096,salt:'c2FsdA==',saltedPassword:"
                                                + SALTED + "}]}"),
                                has(USERS, "name:ann")),
                        change(GRANT, has(ACLS, "ann")),
                        change(
                                kafka(
                                        "CreateAcls",
                                        3,
                                        "{creations:[{resourceType:2,resourceName:'orders',principal:'User:ann',host:'*',"
                                                + "operation:3,permissionType:3}]}"),
                                has(ACLS, "ann")),
                        change(rpc("deleteAcls", "{filters:[" + ACL + "]}"), lacks(ACLS, "ann"), GRANT),
                        change(
                                kafka(
                                        "DeleteAcls",
                                        3,
                                        "{filters:[{resourceTypeFilter:2,resourceNameFilter:'orders',principalFilter:'User:ann',"
                                                + "hostFilter:'*',operation:1,permissionType:1}]}"),
                                lacks(ACLS, "ann"),
                                GRANT),
                        change(rpc("alterQuotas", "{changes:[{user:'ann',set:{producer_byte_rate:5000}}]}"), limited),
                        change(
                                kafka(
                                        "AlterClientQuotas",
                                        1,
                                        "{entries:[{entity:[{entityType:'user',entityName:'ann'}],"
                                                + "ops:[{key:'producer_byte_rate',value:5000}]}]}"),
                                limited))
                .map(change -> change.needs(Needs.LOGINS))
                .toList();
    }

    private static List<Change> features() {
        return List.of(
                change(REGISTER, has(SCHEMAS, "orders-value")),
                change(rpc("deleteSchemas", "{" + SUBJECT + "}"), lacks(SCHEMAS, "orders-value"), REGISTER),
                change(rpc("alterSubjects", "{" + SUBJECT + ",compatibility:'FULL'}"), has(SUBJECTS, "FULL"), REGISTER),
                change(
                        rpc("changeSchemas", "{steps:[{alter:{" + SUBJECT + ",compatibility:'FULL'}}]}"),
                        has(SUBJECTS, "FULL"),
                        REGISTER),
                change(MIRROR, has(MIRRORS, "name:move")).needs(Needs.SOURCE),
                change(rpc("alterMirror", "{name:'move',action:'pause'}"), has(MIRRORS, "(?i)paused"), MIRROR)
                        .needs(Needs.SOURCE),
                change(rpc("alterMirror", "{name:'move',action:'delete'}"), lacks(MIRRORS, "name:move"), MIRROR)
                        .needs(Needs.SOURCE),
                change(SAVE, new Effect.InBucket("a new record"), WRITE).needs(BUCKET),
                change(
                                rpc("restoreTopic", "{topic:'orders',newName:'fresh',atMs:$savedUpToMs}"),
                                has(rpc("describeLogDirs", "{}"), "fresh,partition:0,logStartOffset:0,logEndOffset:2"),
                                SAVE)
                        .followedBy(rpc("describeTopicRestore", "{restoreId:'$restoreId'}")
                                .until("\"ended\":true"))
                        .needs(BUCKET));
    }

    private static List<Change> cluster() {
        return Stream.of(
                        change(OFF_PREFERRED, MOVED),
                        change(
                                kafka(
                                        "AlterPartitionReassignments",
                                        0,
                                        "{topics:[{name:'orders',partitions:[{replicas:[2,1,3]}]}]}"),
                                MOVED),
                        change(
                                rpc("electLeaders", "{preferred:true,partitions:[{" + ORDERS + "}]}"),
                                ELECTED,
                                OFF_PREFERRED),
                        change(
                                kafka("ElectLeaders", 2, "{topicPartitions:[{topic:'orders',partitions:[0]}]}"),
                                ELECTED,
                                OFF_PREFERRED),
                        change(rpc("removeBroker", "{brokerId:3}"), REMOVED),
                        change(kafka("UnregisterBroker", 0, "{brokerId:3}"), REMOVED))
                .map(change -> change.needs(CLUSTER))
                .toList();
    }
}
