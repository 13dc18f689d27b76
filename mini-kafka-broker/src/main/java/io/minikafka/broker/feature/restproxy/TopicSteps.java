package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.rpc.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The GET requests for topics and partitions. */
final class TopicSteps {
    private TopicSteps() {}

    /** Leaves out internal topics, as Confluent's proxy does. */
    static Step.Call<?> names() {
        return new Step.Call<>(
                new Metadata.Request(Optional.empty(), false),
                result -> new Step.Respond(out -> {
                    out.writeStartArray();
                    for (Metadata.Topic topic : result.topics) {
                        if (!topic.internal) {
                            out.writeString(topic.name);
                        }
                    }
                    out.writeEndArray();
                }));
    }

    static Step.Call<?> topic(String name) {
        return withTopic(
                name,
                topic -> new Step.Call<>(new DescribeConfigs.Request(List.of(name), false), result -> {
                    DescribeConfigs.Topic described = result.topics.get(0);
                    ProxyErrors.requireNone(described.error);
                    return new Step.Respond(shown(topic, described.configs));
                }));
    }

    static Step.Call<?> partitions(String name) {
        return withTopic(name, topic -> new Step.Respond(shown(topic.partitions)));
    }

    static Step.Call<?> partition(String name, int number) {
        return withTopic(name, topic -> new Step.Respond(shown(partitionOf(topic, number))));
    }

    static Step.Call<?> offsets(String name, int number) {
        return withTopic(name, topic -> {
            TopicPartition id = new TopicPartition(name, partitionOf(topic, number).partition);
            List<ListOffsets.Partition> ends = List.of(
                    new ListOffsets.Partition(id, topic.topicId, ListOffsets.EARLIEST),
                    new ListOffsets.Partition(id, topic.topicId, ListOffsets.LATEST));
            return new Step.Call<>(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, ends), result -> {
                result.partitions.forEach(found -> ProxyErrors.requireNone(found.error));
                return new Step.Respond(Json.objectOf(out -> {
                    out.writeNumberField("beginning_offset", result.partitions.get(0).offset);
                    out.writeNumberField("end_offset", result.partitions.get(1).offset);
                }));
            });
        });
    }

    private static Step.Call<?> withTopic(String name, Function<Metadata.Topic, Step> next) {
        return new Step.Call<>(
                new Metadata.Request(Optional.of(List.of(name)), false), result -> next.apply(topicIn(result)));
    }

    /** Returns the only topic of the result, or refuses the request with its error. */
    static Metadata.Topic topicIn(Metadata.Result result) {
        Metadata.Topic topic = result.topics.get(0);
        ProxyErrors.requireNone(topic.error);
        return topic;
    }

    /** Refuses the request if the topic has no such partition. */
    static Metadata.Partition partitionOf(Metadata.Topic topic, int number) {
        if (number >= topic.partitions.size()) {
            throw HttpRefusal.ofCode(
                    ProxyErrors.PARTITION_NOT_FOUND,
                    "topic " + topic.name + " has no partition " + number + "; allowed: 0 to "
                            + (topic.partitions.size() - 1));
        }
        return topic.partitions.get(number);
    }

    private static Json.Writer shown(Metadata.Topic topic, List<DescribeConfigs.Entry> configs) {
        return Json.objectOf(out -> {
            out.writeStringField("name", topic.name);
            out.writeObjectFieldStart("configs");
            for (DescribeConfigs.Entry config : configs) {
                out.writeStringField(config.name, config.value);
            }
            out.writeEndObject();
            out.writeFieldName("partitions");
            shown(topic.partitions).writeTo(out);
        });
    }

    private static Json.Writer shown(List<Metadata.Partition> partitions) {
        return out -> {
            out.writeStartArray();
            for (Metadata.Partition partition : partitions) {
                shown(partition).writeTo(out);
            }
            out.writeEndArray();
        };
    }

    private static Json.Writer shown(Metadata.Partition partition) {
        return Json.objectOf(out -> {
            out.writeNumberField("partition", partition.partition);
            out.writeNumberField("leader", partition.leader);
            Json.writeObjects(out, "replicas", partition.replicas, (fields, broker) -> {
                fields.writeNumberField("broker", broker);
                fields.writeBooleanField("leader", broker == partition.leader);
                fields.writeBooleanField("in_sync", partition.isr.contains(broker));
            });
        });
    }
}
