package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;

/** TxnOffsetCommit with topic names (version 5) and with topic ids (version 6). Kafka's producer hides the error codes. */
final class TxnOffsetQuestions {
    private final KafkaClients clients;
    private final Admin admin;
    private final WireQuestions wire;
    private final Answers answers;

    TxnOffsetQuestions(KafkaClients clients, Admin admin, WireQuestions wire, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.wire = wire;
        this.answers = answers;
    }

    void ask() throws Exception {
        ask("classic");
        ask("consumer");
    }

    private void ask(String protocol) throws Exception {
        String group = "by-id-" + protocol;
        try (KafkaConsumer<String, String> member =
                        clients.consumer("group.id=" + group, "group.protocol=" + protocol);
                KafkaProducer<String, String> producer = clients.producer("transactional.id=" + group)) {
            GroupQuestions.join(member);
            TopicPartition owned = member.assignment().iterator().next();
            ConsumerGroupMetadata known = member.groupMetadata();
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(owned, new OffsetAndMetadata(0)), known);
            TransactionDescription open = admin.describeTransactions(List.of(group))
                    .description(group)
                    .get();
            Uuid id = admin.describeTopics(List.of(owned.topic()))
                    .allTopicNames()
                    .get()
                    .get(owned.topic())
                    .topicId();
            TxnOffsetCommitRequestTopic topic = topic(owned.topic(), id, owned.partition());
            TxnOffsetCommitRequestTopic unknown = topic("never-created", new Uuid(7, 7), 0);
            TxnOffsetCommitRequestData valid = new TxnOffsetCommitRequestData()
                    .setTransactionalId(group)
                    .setProducerId(open.producerId())
                    .setProducerEpoch((short) open.producerEpoch())
                    .setGroupId(group)
                    .setMemberId(known.memberId())
                    .setGenerationIdOrMemberEpoch(known.generationId())
                    .setTopics(List.of(topic));
            Map<String, TxnOffsetCommitRequestData> requests = Map.of(
                    "a member", valid,
                    "an unknown topic", valid.duplicate().setTopics(List.of(unknown)),
                    "an unknown and a known topic", valid.duplicate().setTopics(List.of(unknown, topic)),
                    "an unknown partition", valid.duplicate().setTopics(List.of(topic(owned.topic(), id, 99))),
                    "an unknown group", valid.duplicate().setGroupId("never-joined"),
                    "an unknown member", valid.duplicate().setMemberId("nobody"),
                    "a later epoch", valid.duplicate().setGenerationIdOrMemberEpoch(known.generationId() + 1));
            requests.forEach((what, request) -> {
                for (int version : List.of(5, 6)) {
                    answers.see(
                            "TxnOffsetCommit " + version + " for " + what + " (" + protocol + ")",
                            errors(request, version));
                }
            });
            producer.commitTransaction();
            answers.see(
                    "the offset after TxnOffsetCommit (" + protocol + ")",
                    () -> member.committed(member.assignment()).get(owned).offset());
        }
    }

    private static TxnOffsetCommitRequestTopic topic(String name, Uuid id, int partition) {
        return new TxnOffsetCommitRequestTopic()
                .setName(name)
                .setTopicId(id)
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(1)));
    }

    private Callable<?> errors(TxnOffsetCommitRequestData request, int version) {
        return () -> send(request, version).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> Errors.forCode(partition.errorCode()))
                .sorted()
                .toList();
    }

    private TxnOffsetCommitResponseData send(TxnOffsetCommitRequestData request, int version) throws IOException {
        return (TxnOffsetCommitResponseData)
                wire.send(new TxnOffsetCommitRequest(request, (short) version)).data();
    }
}
