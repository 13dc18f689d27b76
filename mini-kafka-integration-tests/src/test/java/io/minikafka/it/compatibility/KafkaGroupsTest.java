package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.compatibility.Members.Member;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers that share topics: with each assignor of the classic protocol, and with the protocol of KIP-848. */
@ExtendWith(SharedBroker.class)
@Timeout(90)
final class KafkaGroupsTest {
    private static final String ASSIGNORS = "partition.assignment.strategy=org.apache.kafka.clients.consumer.";

    private final KafkaClients clients;

    KafkaGroupsTest(KafkaClients clients) {
        this.clients = clients;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ASSIGNORS + "RangeAssignor",
                ASSIGNORS + "RoundRobinAssignor",
                ASSIGNORS + "StickyAssignor",
                ASSIGNORS + "CooperativeStickyAssignor",
                "group.protocol=consumer"
            })
    void membersShareATopicWhileTheyComeAndGo(String protocol) throws Exception {
        String topic = clients.topic("shared", 6);
        try (Members members = new Members(clients, topic, protocol)) {
            Member first = members.join();
            members.pollUntilPartitionsAre(6);
            clients.write(topic, 1, 50);
            members.pollUntilRead(1, 50);

            members.join();
            members.pollUntilPartitionsAre(3, 3);
            clients.write(topic, 51, 100);
            members.pollUntilRead(51, 100);

            members.leave(first);
            members.pollUntilPartitionsAre(6);
            clients.write(topic, 101, 150);
            members.pollUntilRead(101, 150);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group.protocol=classic", "group.protocol=consumer"})
    void threeThatStartAtOnceGetAThirdEach(String protocol) throws Exception {
        String topic = clients.topic("three", 6);
        clients.write(topic, 1, 60);
        try (Members members = new Members(clients, topic, protocol)) {
            members.join();
            members.join();
            members.join();

            members.pollUntilPartitionsAre(2, 2, 2);
            members.pollUntilRead(1, 60);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group.protocol=classic", "group.protocol=consumer"})
    void aStaticMemberComesBackToItsPartitionsWithoutARebalance(String protocol) throws Exception {
        String topic = clients.topic("static", 4);
        try (Members members = new Members(clients, topic, protocol)) {
            Member stays = members.join("group.instance.id=stays");
            Member restarts = members.join("group.instance.id=restarts");
            members.pollUntilPartitionsAre(2, 2);
            int rebalances = stays.rebalances;
            var partitions = restarts.consumer.assignment();

            members.leave(restarts);
            Member restarted = members.join("group.instance.id=restarts");
            members.pollUntilPartitionsAre(2, 2);

            assertThat(restarted.consumer.assignment()).isEqualTo(partitions);
            assertThat(stays.rebalances).isEqualTo(rebalances);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group.protocol=classic", "group.protocol=consumer"})
    void aPatternFindsTopicsThatComeLater(String protocol) throws Exception {
        String prefix = KafkaClients.unique("pattern");
        String group = "group.id=" + prefix;
        clients.write(prefix + "-a", 1, 1);
        try (KafkaConsumer<String, String> consumer = clients.consumer(group, protocol, "metadata.max.age.ms=500")) {
            if (protocol.endsWith("consumer")) {
                consumer.subscribe(new SubscriptionPattern(prefix + "-[a-c]"));
            } else {
                consumer.subscribe(Pattern.compile(prefix + "-[a-c]"));
            }
            assertThat(next(consumer).topic()).isEqualTo(prefix + "-a");

            clients.write(prefix + "-b", 1, 1);

            assertThat(next(consumer).topic()).isEqualTo(prefix + "-b");
        }
    }

    private static ConsumerRecord<String, String> next(KafkaConsumer<String, String> consumer) {
        while (true) {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
                return record;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RangeAssignor", "CooperativeStickyAssignor"})
    void membersChangeToTheNewProtocolAndBackOneAfterTheOther(String assignor) throws Exception {
        String topic = clients.topic("rolling", 6);
        String[] classic = {ASSIGNORS + assignor};
        String[] consumer = {"group.protocol=consumer"};
        try (Members members = new Members(clients, topic)) {
            Deque<Member> running = new ArrayDeque<>(List.of(members.join(classic), members.join(classic)));
            members.pollUntilPartitionsAre(3, 3);
            int written = 0;
            for (String[] next : List.of(consumer, consumer, classic, classic)) {
                running.add(members.join(next));
                members.pollUntilPartitionsAre(2, 2, 2);
                clients.write(topic, written + 1, written + 30);
                members.pollUntilRead(written + 1, written + 30);
                written += 30;
                members.leave(running.remove());
                members.pollUntilPartitionsAre(3, 3);
            }
        }
    }

    @Test
    void aGroupKeepsItsOffsetsWhenAllMembersChangeToTheNewProtocol() throws Exception {
        String topic = clients.topic("upgrade", 1);
        String group = "group.id=" + KafkaClients.unique("upgrade");
        int value = 0;
        for (String protocol : List.of("classic", "consumer", "classic")) {
            value++;
            clients.write(topic, value, value);
            try (KafkaConsumer<String, String> consumer = clients.consumer(group, "group.protocol=" + protocol)) {
                consumer.subscribe(List.of(topic));

                assertThat(next(consumer).value()).as(protocol).isEqualTo(Integer.toString(value));
                consumer.commitSync();
            }
        }
    }
}
