package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsMember.reading;
import static io.minikafka.compatibility.StreamsSetup.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;

/** How the APIs of other group types treat a streams group, and how a group changes its type. */
final class StreamsGroupQuestions {
    private static final String TOPIC = "typed";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsGroupQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.createTopic(TOPIC, 1);
        StreamsMember member = setup.member("shown", "a", reading("0", TOPIC));
        member.heartbeat(request -> request.setRackId("rack")
                .setClientTags(List.of(new KeyValue().setKey("zone").setValue("west"))));
        member.heartbeat();
        answers.put("describe a member", setup.describe("shown").members());
        look("shown", "a running group");
        change("shown", "a running group");
        member.leave();
        look("shown", "an empty group");
        change("shown", "an empty group");
        look("none", "an unknown group");
        migrate("classic");
        migrate("consumer");
    }

    private void look(String group, String what) {
        Admin admin = setup.admin();
        List<String> ids = List.of(group);
        answers.see("ListGroups for " + what, () -> listed(group, ListGroupsOptions.forStreamsGroups()));
        answers.see("ListGroups of consumers for " + what, () -> listed(group, ListGroupsOptions.forConsumerGroups()));
        answers.see("StreamsGroupDescribe for " + what, () -> {
            StreamsGroupDescription described = admin.describeStreamsGroups(
                            ids, new DescribeStreamsGroupsOptions().includeAuthorizedOperations(true))
                    .all()
                    .get()
                    .get(group);
            return List.of(
                    described.groupState(),
                    described.groupEpoch(),
                    described.topologyEpoch(),
                    described.subtopologies(),
                    new TreeSet<>(described.authorizedOperations()));
        });
        for (short version : new short[] {5, 6}) {
            answers.see("DescribeGroups " + version + " for " + what, () -> {
                var response = (DescribeGroupsResponse) setup.wire()
                        .send(new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(ids))
                                .build(version));
                return response.data().groups().get(0).setErrorMessage(null);
            });
        }
        answers.see(
                "ConsumerGroupDescribe for " + what,
                () -> setup.error(new ConsumerGroupDescribeRequest.Builder(
                                new ConsumerGroupDescribeRequestData().setGroupIds(ids))
                        .build()));
        answers.see(
                "ShareGroupDescribe for " + what,
                () -> admin.describeShareGroups(ids).all().get());
    }

    private void change(String group, String what) {
        Admin admin = setup.admin();
        answers.see(
                "delete offsets of " + what,
                () -> admin.deleteStreamsGroupOffsets(group, Set.of(PARTITION))
                        .all()
                        .get());
        answers.see(
                "alter offsets of " + what,
                () -> admin.alterStreamsGroupOffsets(group, Map.of(PARTITION, new OffsetAndMetadata(0)))
                        .all()
                        .get());
        answers.see(
                "delete " + what,
                () -> admin.deleteStreamsGroups(List.of(group)).all().get());
    }

    private void migrate(String protocol) throws Exception {
        String group = "from-" + protocol;
        StreamsMember member = setup.member(group, "a", reading("0", TOPIC));
        try (KafkaConsumer<String, String> consumer = consumer(group, protocol)) {
            join(consumer);
            consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(7)));
            answers.put("streams member beside " + protocol, member.heartbeat());
            answers.see("StreamsGroupDescribe for " + protocol, () -> setup.describe(group));
        }
        answers.put("streams member after " + protocol, List.of(member.heartbeat(), setup.offsets(group)));

        String back = "to-" + protocol;
        StreamsMember leaving = setup.working(back, "a", reading("0", TOPIC));
        setup.commit(back, leaving.id(), leaving.epoch(), PARTITION).maybeThrow();
        Callable<?> consume = () -> {
            try (KafkaConsumer<String, String> consumer = consumer(back, protocol)) {
                join(consumer);
                return List.of(listed(back, new ListGroupsOptions()).get(0).type(), setup.offsets(back));
            }
        };
        answers.see(protocol + " member beside streams", consume);
        leaving.leave();
        answers.see(protocol + " member after streams", consume);
    }

    private KafkaConsumer<String, String> consumer(String group, String protocol) {
        return setup.clients().consumer("group.id=" + group, "group.protocol=" + protocol, "enable.auto.commit=false");
    }

    private static void join(KafkaConsumer<String, String> consumer) {
        consumer.subscribe(List.of(TOPIC));
        await().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return !consumer.assignment().isEmpty();
        });
    }

    private List<GroupListing> listed(String group, ListGroupsOptions options) throws Exception {
        return setup.admin().listGroups(options).all().get().stream()
                .filter(listing -> listing.groupId().equals(group))
                .toList();
    }
}
