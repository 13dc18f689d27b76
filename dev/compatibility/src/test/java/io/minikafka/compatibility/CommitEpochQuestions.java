package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsMember.reading;
import static io.minikafka.compatibility.StreamsSetup.heartbeatUntil;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;

/** Commits under the earlier epochs of a member that has gained one partition in each epoch. */
final class CommitEpochQuestions {
    private static final String TOPIC = "growing";
    private static final String MEMBER = "a";
    private static final int PARTITIONS = 4;

    private final StreamsSetup setup;
    private final Answers answers;

    CommitEpochQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.createTopic(TOPIC, 1);
        setup.createTopic("unread", 1);
        StreamsMember streams = setup.member("streams", MEMBER, reading("0", TOPIC));
        ConsumerGroupHeartbeatRequestData consumer = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("consumer")
                .setMemberId(MEMBER)
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
        List<Integer> streamsEpochs = new ArrayList<>();
        List<Integer> consumerEpochs = new ArrayList<>();
        for (int count : IntStream.rangeClosed(1, PARTITIONS).toArray()) {
            if (count > 1) {
                setup.admin()
                        .createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(count)))
                        .all()
                        .get();
            }
            heartbeatUntil(
                    () -> heartbeat(consumer) == count && streams.active().size() == count, streams);
            streamsEpochs.add(streams.epoch());
            consumerEpochs.add(consumer.memberEpoch());
        }
        commits("streams", streamsEpochs);
        commits("consumer", consumerEpochs);
    }

    /** Sends the request, updates it from the response, and returns the number of assigned partitions. */
    private int heartbeat(ConsumerGroupHeartbeatRequestData request) throws IOException {
        var response = (ConsumerGroupHeartbeatResponseData) setup.wire()
                .send(new ConsumerGroupHeartbeatRequest.Builder(request).build())
                .data();
        Errors.forCode(response.errorCode()).maybeThrow();
        request.setMemberEpoch(response.memberEpoch());
        if (response.assignment() != null) {
            request.setTopicPartitions(response.assignment().topicPartitions().stream()
                    .map(topic ->
                            new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions()))
                    .toList());
        }
        return request.topicPartitions().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
    }

    private void commits(String group, List<Integer> epochs) throws IOException {
        String of = " (" + group + ")";
        TopicPartition second = new TopicPartition(TOPIC, 1);
        int current = epochs.get(PARTITIONS - 1);
        Map.of(
                        "before the assignment",
                        epochs.get(0),
                        "of the assignment",
                        epochs.get(1),
                        "of the member",
                        current,
                        "after that of the member",
                        current + 1)
                .forEach((which, epoch) -> {
                    answers.see(
                            "commit under the epoch " + which + of, () -> setup.commit(group, MEMBER, epoch, second));
                    answers.see(
                            "transaction under the epoch " + which + of,
                            () -> commitInTransaction(group, epoch, second));
                });
        answers.put("commit of an unknown member" + of, setup.commit(group, "nobody", current, second));
        answers.put(
                "commit for an unassigned partition" + of,
                setup.commit(group, MEMBER, current, new TopicPartition("unread", 0)));
    }

    @SuppressWarnings("removal") // a consumer only gives out the metadata of its current epoch
    private String commitInTransaction(String group, int epoch, TopicPartition partition) {
        try (KafkaProducer<String, String> producer = setup.clients().producer("transactional.id=" + group + epoch)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(
                    Map.of(partition, new OffsetAndMetadata(1)),
                    new ConsumerGroupMetadata(group, epoch, MEMBER, Optional.empty()));
            producer.commitTransaction();
            return "committed";
        }
    }
}
