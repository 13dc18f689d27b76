package io.minikafka.it.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls of the broker by {@code POST /rpc}, which is what the console does too. */
final class Rpc {
    /** Of heartbeats, until nothing moves any more: one lets go, the next takes over. */
    private static final int ROUNDS = 4;

    private final InetSocketAddress broker;

    Rpc(InetSocketAddress broker) {
        this.broker = broker;
    }

    /** @param params JSON with ' for " */
    JsonNode call(String method, String params) {
        return callWith(method, params.replace('\'', '"'));
    }

    /** @param params maps, lists and strings */
    JsonNode call(String method, Map<String, ?> params) {
        return callWith(method, RawClient.JSON.valueToTree(params).toString());
    }

    private JsonNode callWith(String method, String params) {
        try (RawHttp http = new RawHttp(broker)) {
            JsonNode reply = http.rpc(method, params);
            if (!reply.has("result")) {
                throw new AssertionError(method + ": " + reply);
            }
            return reply.get("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void createTopic(String name, int partitions) {
        call("createTopics", "{'topics':[{'name':'" + name + "','partitions':" + partitions + "}]}");
    }

    /** @param records JSON with ' for " */
    void produce(String topic, int partition, String records) {
        call(
                "produce",
                "{'partitions':[{'topic':'" + topic + "','partition':" + partition + ",'records':" + records + "}]}");
    }

    /** Creates a topic of one partition, with a record for each value: a text, or a map with {@code base64}. */
    void createWith(String topic, List<?> values) {
        createTopic(topic, 1);
        List<?> records = values.stream().map(value -> Map.of("value", value)).toList();
        call("produce", Map.of("partitions", List.of(Map.of("topic", topic, "records", records))));
    }

    /** The key, value and headers of a record of the first partition. */
    JsonNode record(String topic, int offset) {
        JsonNode fetched = call(
                "fetch",
                "{'format':'json','partitions':[{'topic':'" + topic + "','partition':0,'offset':" + offset + "}]}");
        return ((ObjectNode) fetched.at("/partitions/0/records/0")).retain("key", "value", "headers");
    }

    /** Leaves the transaction open. Returns the fields that name the producer. */
    String produceInTransaction(String transactionalId, String topic, String value) {
        JsonNode ids =
                call("initProducerId", "{'transactionalId':'" + transactionalId + "','transactionTimeoutMs':900000}");
        String producer = "'transactionalId':'" + transactionalId + "','producerId':" + ids.get("producerId")
                + ",'producerEpoch':" + ids.get("producerEpoch");
        call(
                "produce",
                "{" + producer + ",'partitions':[{'topic':'" + topic
                        + "','partition':0,'baseSequence':0,'records':[{'value':'" + value + "'}]}]}");
        return producer;
    }

    void commit(String group, String topic, int partition, long offset) {
        call(
                "offsetCommit",
                "{'groupId':'" + group + "','partitions':[{'topic':'" + topic + "','partition':" + partition
                        + ",'offset':" + offset + "}]}");
    }

    long committed(String group, String topic, int partition) {
        return call(
                        "offsetFetch",
                        "{'groupId':'" + group + "','partitions':[{'topic':'" + topic + "','partition':" + partition
                                + "}]}")
                .at("/partitions/0/offset")
                .asLong();
    }

    /** One heartbeat of a member that has let go of all but {@code owned}, a list as JSON with ' for ". */
    JsonNode heartbeat(String group, String member, int epoch, String topic, String owned) {
        return call(
                "consumerGroupHeartbeat",
                "{'groupId':'" + group + "','memberId':'" + member + "','memberEpoch':" + epoch + ",'clientId':'"
                        + member + "','sessionTimeoutMs':600000,'subscribedTopics':['" + topic + "'],'owned':" + owned
                        + "}");
    }

    /** A member after its last heartbeat. */
    record Member(String group, String id, int epoch, String owned) {}

    /** Lets members join and send heartbeats until each has revoked and got all partitions that have to move. */
    List<Member> settle(String group, String topic, String... members) {
        Map<String, Member> settled = new LinkedHashMap<>();
        for (String id : members) {
            settled.put(id, new Member(group, id, 0, "[]"));
        }
        for (int round = 0; round < ROUNDS; round++) {
            settled.replaceAll((id, member) -> heartbeat(member, topic));
        }
        return List.copyOf(settled.values());
    }

    private Member heartbeat(Member member, String topic) {
        JsonNode answer = heartbeat(member.group(), member.id(), member.epoch(), topic, member.owned());
        JsonNode assignment = answer.get("assignment");
        return new Member(
                member.group(),
                member.id(),
                answer.get("memberEpoch").asInt(),
                assignment.isNull() ? member.owned() : assignment.toString());
    }

    /** Commits for a partition that the member owns. */
    void commit(Member member, String topic, int partition, long offset) {
        call(
                "offsetCommit",
                "{'groupId':'" + member.group() + "','memberId':'" + member.id() + "','memberEpoch':" + member.epoch()
                        + ",'partitions':[{'topic':'" + topic + "','partition':" + partition + ",'offset':" + offset
                        + "}]}");
    }
}
