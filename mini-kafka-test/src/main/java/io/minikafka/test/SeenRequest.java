package io.minikafka.test;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AbortTransaction;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.AlterQuotas;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.Authenticate;
import io.minikafka.common.api.ChangePassword;
import io.minikafka.common.api.CreateUser;
import io.minikafka.common.api.DeleteUser;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.DescribeQuotas;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.api.Receive;
import io.minikafka.common.api.RemoveBroker;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What a request is about, in whatever protocol it came.
 *
 * @param api Kafka's name of it
 * @param client the client's id; empty if it has none
 * @param joins whether it begins a new session in a group
 */
record SeenRequest(String api, Set<String> topics, Set<String> groups, String client, boolean joins) {
    private static final Set<String> TOPIC_FIELDS = Set.of(
            "topic",
            "topicName",
            "topics",
            "topicNames",
            "subscribedTopics",
            "subscribedTopicNames",
            "sourceTopics",
            "resourceName");
    private static final Set<String> GROUP_FIELDS =
            Set.of("group", "groupId", "groups", "groupIds", "groupsNames", "key", "coordinatorKeys");

    /** The methods of JSON-RPC whose names differ from Kafka's. */
    private static final Map<Class<?>, String> OTHER_NAMES = Map.ofEntries(
            Map.entry(AlterConfigs.Request.class, "IncrementalAlterConfigs"),
            Map.entry(AlterOffsets.Request.class, "OffsetCommit"),
            Map.entry(Receive.Request.class, "ShareFetch"),
            Map.entry(Acknowledge.Request.class, "ShareAcknowledge"),
            Map.entry(DescribeQueues.Request.class, "ShareGroupDescribe"),
            Map.entry(DescribeQuotas.Request.class, "DescribeClientQuotas"),
            Map.entry(AlterQuotas.Request.class, "AlterClientQuotas"),
            Map.entry(ReassignPartitions.Request.class, "AlterPartitionReassignments"),
            Map.entry(Authenticate.Request.class, "SaslAuthenticate"),
            Map.entry(DescribeUsers.Request.class, "DescribeUserScramCredentials"),
            Map.entry(CreateUser.Request.class, "AlterUserScramCredentials"),
            Map.entry(ChangePassword.Request.class, "AlterUserScramCredentials"),
            Map.entry(DeleteUser.Request.class, "AlterUserScramCredentials"),
            Map.entry(AlterScramCredentials.Request.class, "AlterUserScramCredentials"),
            Map.entry(RemoveBroker.Request.class, "UnregisterBroker"),
            Map.entry(AbortTransaction.Request.class, "WriteTxnMarkers"));

    /** @param topics knows the names of topics that a request gives by their ids */
    static SeenRequest of(String method, String client, Object request, TopicRegistry topics) {
        String name = Character.toUpperCase(method.charAt(0)) + method.substring(1);
        String id = request instanceof ApiVersions.Request first && first.clientName.isPresent()
                ? ClientName.of(first.clientName, first.clientVersion).id()
                : client;
        SeenRequest seen = new SeenRequest(
                OTHER_NAMES.getOrDefault(request.getClass(), name),
                new TreeSet<>(),
                new TreeSet<>(),
                id,
                Heartbeats.joins(request));
        seen.addNamesIn(request, topics);
        return seen;
    }

    /** Both protocols have public fields, and call those for topics and groups the same in all messages. */
    private void addNamesIn(Object message, TopicRegistry registry) {
        for (Field field : message.getClass().getFields()) {
            for (Object value : values(field, message)) {
                if (value instanceof String text) {
                    add(text, field.getName(), message);
                } else if (value instanceof TopicPartition partition) {
                    topics.add(partition.topic());
                } else if (value instanceof UUID id) {
                    registry.topicName(id).ifPresent(topics::add);
                } else if (value.getClass()
                        .getPackageName()
                        .equals(message.getClass().getPackageName())) {
                    addNamesIn(value, registry);
                }
            }
        }
    }

    private void add(String text, String field, Object message) {
        boolean namesTopic =
                field.equals("name") && message.getClass().getSimpleName().contains("Topic");
        if (text.isEmpty() || message instanceof StreamsGroupHeartbeatRequest.KeyValue) { // a config or a tag
            return;
        }
        if (namesTopic || TOPIC_FIELDS.contains(field)) {
            topics.add(text);
        } else if (GROUP_FIELDS.contains(field)) {
            groups.add(text);
        }
    }

    private static Collection<?> values(Field field, Object message) {
        if (Modifier.isStatic(field.getModifiers())) { // a constant may be of its own class
            return List.of();
        }
        try {
            Object value = field.get(message);
            if (value instanceof Optional<?> optional) {
                value = optional.orElse(null);
            }
            return value == null ? List.of() : value instanceof Collection<?> all ? all : List.of(value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read", e);
        }
    }

    @Override
    public String toString() {
        return api
                + (topics.isEmpty() ? "" : " for topic " + String.join(", ", topics))
                + (groups.isEmpty() ? "" : " of group " + String.join(", ", groups))
                + (client.isEmpty() ? "" : " from client " + client);
    }
}
