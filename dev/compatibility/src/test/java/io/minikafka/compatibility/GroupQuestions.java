package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;

/** Groups of both protocols, and their offsets. */
final class GroupQuestions {
    private static final String ASSIGNOR = "partition.assignment.strategy=org.apache.kafka.clients.consumer.";

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;
    private final TopicPartition partition = new TopicPartition("grouped", 0);

    GroupQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        admin.createTopics(List.of(new NewTopic("grouped", 2, (short) 1))).all().get();
        for (String protocol : List.of("classic", "consumer")) {
            group(protocol);
        }
        offsetsOnly();
        refusals();
        answers.see("describe an unknown group", () -> describe("none"));
        answers.see(
                "delete an unknown group",
                () -> admin.deleteConsumerGroups(List.of("none")).all().get());
        answers.see("offsets of an unknown group", () -> offsets("none"));
    }

    private void group(String protocol) {
        String of = " (" + protocol + ")";
        String group = "group-" + protocol;
        try (KafkaConsumer<String, String> member =
                clients.consumer("group.id=" + group, "group.protocol=" + protocol, "default.api.timeout.ms=5000")) {
            answers.see("join" + of, () -> join(member));
            answers.see("describe a group" + of, () -> describe(group));
            answers.see("commit" + of, () -> {
                member.commitSync(Map.of(partition, new OffsetAndMetadata(0, "note")));
                return offsets(group);
            });
            answers.see("commit for an unknown partition" + of, () -> {
                member.commitSync(Map.of(new TopicPartition("grouped", 9), new OffsetAndMetadata(0)));
                return offsets(group);
            });
            answers.see(
                    "delete a group with a member" + of,
                    () -> admin.deleteConsumerGroups(List.of(group)).all().get());
            answers.see("move the offsets of a group with a member" + of, move(group));
            answers.see(
                    "delete the offsets of a subscribed topic" + of,
                    () -> admin.deleteConsumerGroupOffsets(group, Set.of(partition))
                            .all()
                            .get());
            answers.see(
                    "remove all members" + of,
                    () -> admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions())
                            .all()
                            .get());
        }
        answers.see("describe an empty group" + of, () -> describe(group));
        answers.see("move the offsets of an empty group" + of, move(group));
        answers.see(
                "remove an unknown static member" + of,
                () -> admin.removeMembersFromConsumerGroup(
                                group, new RemoveMembersFromConsumerGroupOptions(Set.of(new MemberToRemove("none"))))
                        .all()
                        .get());
    }

    /** Polls until the consumer has partitions, for 10 seconds at most. */
    static String join(KafkaConsumer<String, String> member) {
        member.subscribe(List.of("grouped"));
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (member.assignment().isEmpty() && System.nanoTime() < deadline) {
            member.poll(Duration.ofMillis(100));
        }
        return member.assignment().stream()
                .map(TopicPartition::toString)
                .sorted()
                .toList()
                .toString();
    }

    private String describe(String group) throws Exception {
        ConsumerGroupDescription described =
                admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        return described.type() + ", " + described.groupState() + ", assignor '" + described.partitionAssignor()
                + "', simple "
                + described.isSimpleConsumerGroup() + ", members "
                + described.members().stream()
                        .map(member -> member.assignment().topicPartitions().size())
                        .toList();
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private Callable<?> move(String group) {
        return () -> admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(0)))
                .all()
                .get();
    }

    private void offsetsOnly() {
        answers.see("make a group of offsets", move("offsets-only"));
        answers.see("describe a group of offsets", () -> describe("offsets-only"));
        answers.see(
                "list groups",
                () -> admin.listGroups().all().get().stream()
                        .map(GroupQuestions::text)
                        .sorted()
                        .toList());
        answers.see(
                "delete a group of offsets",
                () -> admin.deleteConsumerGroups(List.of("offsets-only")).all().get());
    }

    private static String text(GroupListing group) {
        return group.groupId() + " " + group.type().orElseThrow() + " '" + group.protocol() + "' "
                + group.groupState().orElseThrow();
    }

    private void refusals() {
        answers.see(
                "join with a session that is too short", joinWith("session.timeout.ms=10", "heartbeat.interval.ms=5"));
        answers.see(
                "join with an unknown assignor (consumer)",
                joinWith("group.protocol=consumer", "group.remote.assignor=none"));
        answers.see("join with a pattern that is none (consumer)", () -> {
            try (KafkaConsumer<String, String> member =
                    clients.consumer("group.id=pattern", "group.protocol=consumer")) {
                member.subscribe(new SubscriptionPattern("(")); // of the broker's library
                member.poll(Duration.ofSeconds(5));
                return "joined";
            }
        });
        try (KafkaConsumer<String, String> first = clients.consumer("group.id=mixed", ASSIGNOR + "RangeAssignor")) {
            join(first);
            answers.see("join without a common assignor", joinWith("group.id=mixed", ASSIGNOR + "RoundRobinAssignor"));
        }
        for (String protocol : List.of("classic", "consumer")) {
            String[] settings = {"group.id=static-" + protocol, "group.protocol=" + protocol, "group.instance.id=one"};
            try (KafkaConsumer<String, String> first = clients.consumer(settings)) {
                join(first);
                answers.see("join as a static member that is there (" + protocol + ")", joinWith(settings));
            }
        }
    }

    private Callable<?> joinWith(String... settings) {
        String[] all = new String[settings.length + 1];
        all[0] = "group.id=refused";
        System.arraycopy(settings, 0, all, 1, settings.length);
        return () -> {
            try (KafkaConsumer<String, String> member = clients.consumer(all)) {
                return join(member);
            }
        };
    }
}
