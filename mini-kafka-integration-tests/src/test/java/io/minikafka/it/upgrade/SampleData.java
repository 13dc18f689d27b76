package io.minikafka.it.upgrade;

import static io.minikafka.it.upgrade.Brokers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minikafka.it.security.LoginPage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Stores each kind of data that a release has. A release that stores a new kind adds it here, and a question about it to {@link Answers}.
 * Its clients stay open, so that members and transactions are under way when the brokers are killed.
 *
 * @param format the newest directory format of the release
 */
record SampleData(Brokers brokers, int format) {
    static final String PASSWORD = "a-secret-of-12";

    /** What the brokers get before their clean restart. */
    void writeFirstPart() {
        writeTopics();
        if (format >= 2) {
            try (KafkaProducer<String, String> copier = brokers.producer("copier")) {
                writeTransactions(copier, 0);
            }
        }
        if (format >= 3) {
            writeSchemas();
            brokers.call("alterConfigs", "{brokers:[{set:{'message.max.bytes':'500000'}}]}");
            createTopic("audit", 1, "'flush.ms':'0','max.message.bytes':'127'");
            brokers.produce("audit", 0, "{value:'seen'}");
        }
        if (format >= 6) {
            createTopic("uploads", 1, "'max.decompressed.message.bytes':'2147483639'");
        }
    }

    /** What the brokers get before they are killed. */
    void writeSecondPart() {
        for (int partition = 0; partition < 3; partition++) {
            brokers.produce("orders", partition, "{value:'late 1'}", "{value:'late 2'},{value:'late 3'}");
        }
        brokers.call(
                "offsetCommit",
                "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:3,metadata:'seen'}]}");
        brokers.call(
                "consumerGroupHeartbeat",
                "{groupId:'shipping',memberEpoch:0,instanceId:'dock',clientId:'ship',subscribedTopics:['orders'],"
                        + "rebalanceTimeoutMs:300000,sessionTimeoutMs:1800000,owned:[]}");
        if (format >= 2) {
            KafkaConsumer<String, String> classic = consumer("classic", Map.of("session.timeout.ms", 1_800_000));
            classic.subscribe(List.of("orders"));
            readAndCommit(classic);
            KafkaConsumer<String, String> regex = consumer("regex", Map.of("group.protocol", "consumer"));
            regex.subscribe(new SubscriptionPattern(format >= 8 ? "pri.*|a{1,64}b{1,64}" : "pri.*"));
            readAndCommit(regex);

            KafkaProducer<String, String> copier = brokers.producer("copier");
            writeTransactions(copier, 3);
            begin(copier, "open", 99);
        }
        if (format >= 3) {
            writeQueue();
        }
        if (format >= 4) {
            writeStreamsGroup();
        }
    }

    void createTopic(String name, int partitions, String configs) {
        brokers.call("createTopics", "{topics:[{name:'%s',partitions:%d,configs:{%s}}]}", name, partitions, configs);
    }

    private void writeTopics() {
        createTopic("orders", 2, "'index.interval.bytes':'64'");
        brokers.call("createPartitions", "{topics:[{name:'orders',partitions:3}]}");
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd", "producer")) {
            brokers.call("alterConfigs", "{topics:[{name:'orders',set:{'compression.type':'%s'}}]}", codec);
            brokers.produce(
                    "orders", 0, "{key:'%s',value:'tea',headers:[{key:'h',value:'v'}]},{value:null}".formatted(codec));
        }
        brokers.produce("orders", 1, "{value:'deleted'},{value:{base64:'AP8='},timestamp:1000}");
        brokers.call("deleteRecords", "{partitions:[{topic:'orders',partition:1,offset:1}]}");

        createTopic("gone", 1, "");
        brokers.call("deleteTopics", "{topics:['gone']}");

        createTopic(
                "prices",
                1,
                "'cleanup.policy':'compact','segment.ms':'1','min.cleanable.dirty.ratio':'0',"
                        + "'delete.retention.ms':'3153600000000'");
        brokers.produce(
                "prices",
                0,
                "{key:'tea',value:'old',timestamp:1000},{key:'cake',value:'old',timestamp:1000}",
                "{key:'tea',value:'2.60',timestamp:2000},{key:'cake',value:null,timestamp:2000}",
                "{key:'coffee',value:'3.50'}",
                "{key:'milk',value:'1.00'}");
        eventually().untilAsserted(() -> assertThat(brokers.values("prices", 0)).doesNotContain("old"));
    }

    /** Needs a broker that requires a login. */
    void writeSecurity() throws IOException {
        brokers.call("createUser", "{name:'ann',read:['bills'],groups:['billing'],password:'%s'}", PASSWORD);
        brokers.call("createToken", "{user:'ann'}");
        brokers.call("alterQuotas", "{changes:[{user:'ann',set:{producer_byte_rate:1000000}}]}");
        String acl =
                "{acls:[{type:'TOPIC',pattern:'PREFIXED',name:'pri',principal:'%s',operation:'READ',permission:'DENY'}]}";
        brokers.call("createAcls", acl, "User:ann");
        if (format >= 7) {
            brokers.call("createAcls", acl, "Group:interns");
        }
        if (format >= 8) {
            LoginPage page = new LoginPage(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), brokers.ports().get(0)));
            assertThat(page.post("/login", Map.of("user", "ann", "password", PASSWORD))
                            .status())
                    .isLessThan(300);
            assertThat(page.post("/logout", Map.of()).status()).isEqualTo(204);
        }
    }

    /** Three transactions, of which the second is aborted. */
    private void writeTransactions(KafkaProducer<String, String> copier, int first) {
        if (first == 0) {
            createTopic("bills", 1, "'min.insync.replicas':'1'");
        }
        begin(copier, "paid " + first, first + 1);
        copier.commitTransaction();
        begin(copier, "aborted", 99);
        copier.abortTransaction();
        begin(copier, "paid " + (first + 2), first + 2);
        copier.commitTransaction();
    }

    @SuppressWarnings("removal") // the other way to get a group's metadata needs a member
    private static void begin(KafkaProducer<String, String> copier, String value, int offset) {
        copier.beginTransaction();
        var _ = copier.send(new ProducerRecord<>("bills", value)); // the commit reports a failure
        copier.sendOffsetsToTransaction(
                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offset)),
                new ConsumerGroupMetadata("copying"));
        copier.flush();
    }

    private KafkaConsumer<String, String> consumer(String group, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(Map.of("bootstrap.servers", brokers.addresses(), "group.id", group));
        settings.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void readAndCommit(KafkaConsumer<String, String> consumer) {
        eventually().until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
        consumer.commitSync();
    }

    private void writeSchemas() {
        String item = "{'type':'record','name':'Item','fields':[{'name':'name','type':'string'}]}";
        register("item", "AVRO", item, "");
        register("item", "AVRO", item.replace("}]", "},{'name':'size','type':'int','default':1}]"), "");
        register(
                "carts-value",
                "AVRO",
                "{'type':'record','name':'Cart','fields':[{'name':'item','type':'Item'}]}",
                "{name:'Item',subject:'item',version:1}");
        register("note", "JSON", "{'type':'object'}", "");
        register(
                "stock-value",
                "PROTOBUF",
                "syntax = 'proto3'; message Stock { map<string, int32> counts = 1; message Shelf { string name = 1; } }",
                "");
        if (format >= 8) {
            brokers.call("alterSubjects", "{subject:'note',compatibilityPolicy:'LENIENT'}");
        }
        register("former", "JSON", "{'type':'string'}", "");
        brokers.call("deleteSchemas", "{subject:'former'}");
        brokers.call("alterSubjects", "{subject:'item',compatibility:'FULL'%s}", format >= 4 ? ",normalize:true" : "");

        createTopic("carts", 1, "'confluent.value.schema.validation':'true'");
        String cart = TextNode.valueOf("{\"item\":{\"name\":\"tea\"}}").toString();
        String shelf = TextNode.valueOf("{\"name\":\"top\"}").toString();
        for (String params : List.of(
                "{subject:'carts-value',values:[" + cart + "]}",
                "{subject:'stock-value',message:'Stock.Shelf',values:[" + shelf + "]}")) {
            JsonNode value = brokers.call("encodeRecords", params).findValue("value");
            brokers.produce(params.contains("carts") ? "carts" : "orders", 0, "{value:" + value + "}");
        }
    }

    private void register(String subject, String type, String schema, String references) {
        brokers.call(
                "registerSchema",
                "{subject:'%s',schemaType:'%s',schema:%s,references:[%s]}",
                subject,
                type,
                TextNode.valueOf(schema.replace('\'', '"')),
                references);
    }

    /** One job is accepted, two are rejected, one has failed once, and one was never delivered. */
    private void writeQueue() {
        createTopic("jobs", 1, "");
        createTopic("dlq.jobs", 1, "'errors.deadletterqueue.group.enable':'true'");
        brokers.call(
                "alterConfigs",
                "{groups:[{name:'mailers',set:{'share.auto.offset.reset':'earliest',"
                        + "'errors.deadletterqueue.topic.name':'dlq.jobs','errors.deadletterqueue.copy.record.enable':'true'}}]}");
        brokers.produce("jobs", 0, "{value:'done'},{value:'bad'},{value:'worse'},{value:'again'}");
        Map<String, String> receipts = new HashMap<>();
        eventually().until(() -> {
            brokers.call("receive", "{group:'mailers',topics:['jobs'],maxRecords:4,maxWaitMs:200}")
                    .get("records")
                    .forEach(job -> receipts.put(
                            job.get("value").asText(), job.get("receipt").toString()));
            return receipts.size() == 4;
        });
        brokers.call(
                "acknowledge",
                "{group:'mailers',accept:[%s],reject:[%s,%s],release:[%s]}",
                receipts.get("done"),
                receipts.get("bad"),
                receipts.get("worse"),
                receipts.get("again"));
        brokers.produce("jobs", 0, "{value:'open'}");
        eventually()
                .untilAsserted(() -> assertThat(brokers.values("dlq.jobs", 0)).contains("bad", "worse"));
        if (format >= 6) {
            brokers.call(
                    "settleDeadLetters",
                    "{groupId:'mailers',action:'discard',selection:{places:[{partition:0,offset:1}]}}");
        }
    }

    private void writeStreamsGroup() {
        Subtopology counting = new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of("jobs"))
                .setStateChangelogTopics(List.of(new TopicInfo().setName("counting-changelog")));
        StreamsGroupHeartbeatRequestData member = new StreamsGroupHeartbeatRequestData()
                .setGroupId("counting")
                .setMemberId("thread")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new Topology().setSubtopologies(List.of(counting)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        eventually().untilAsserted(() -> {
            List<StreamsGroupHeartbeatResponseData> responses = new ArrayList<>();
            for (int port : brokers.ports()) {
                responses.add(heartbeat(port, member));
            }
            assertThat(responses).anySatisfy(response -> {
                assertThat(response.errorCode()).isZero();
                member.setTopology(null).setMemberEpoch(response.memberEpoch());
                assertThat(response.activeTasks()).isNotEmpty();
            });
        });
    }

    private static StreamsGroupHeartbeatResponseData heartbeat(int port, StreamsGroupHeartbeatRequestData member)
            throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.STREAMS_GROUP_HEARTBEAT, (short) 0, "counter", 1);
        ByteBuffer request = new StreamsGroupHeartbeatRequest(member, (short) 0).serializeWithHeader(header);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.remaining());
            out.write(request.array(), request.arrayOffset() + request.position(), request.remaining());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return (StreamsGroupHeartbeatResponseData)
                    AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header)
                            .data();
        }
    }

    /** Copies a topic with a group's offset from the source, and pauses. */
    void writeMirror(Brokers source) {
        new SampleData(source, format).createTopic("events", 1, "");
        source.produce("events", 0, "{value:'signed up'}", "{value:'logged in'}");
        source.call("offsetCommit", "{groupId:'welcome',partitions:[{topic:'events',partition:0,offset:1}]}");
        brokers.call("createMirror", "{name:'move',source:'%s',topicPattern:'events'}", source.addresses());
        eventually().until(() -> brokers.values("events", 0).size() == 2);
        eventually()
                .until(() -> brokers.call("offsetFetch", "{groupId:'welcome'}").findValue("offset") != null);
        brokers.call("alterMirror", "{name:'move',action:'PAUSE'}");
    }
}
