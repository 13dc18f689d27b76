package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Membership: subscribing, joining, handing over and leaving, and what listeners are told. */
final class GroupConsumerTest extends GroupTestBase {
    @Test
    void aFirstMemberHasItsPartitionsAtOnce() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 1_000_000); // who waits for the next heartbeat fails
        broker.append("orders", 3, "a");
        var consumer = member();
        Journal journal = new Journal();

        consumer.subscribe(List.of("orders"), journal);
        ConsumerRecords<String, String> records = consumer.poll(LONG);

        assertThat(records.count()).isEqualTo(1);
        assertThat(consumer.subscription()).containsExactly("orders");
        assertThat(consumer.assignment()).hasSize(4);
        assertThat(journal.calls).containsExactly("assigned [orders-0, orders-1, orders-2, orders-3]");
        assertThat(broker.on(() -> broker.group.memberIds())).containsExactly(consumer.memberId());
    }

    @Test
    void aHandoverBetweenLiveMembersWaitsForNoHeartbeat() throws Exception {
        broker.run(() -> broker.group.heartbeatIntervalMs = 1_000_000);
        broker.appendNumbers("orders", 0, 0, 10);
        var first = member();
        first.subscribe(List.of("orders"));
        join(first, 4);
        AtomicBoolean done = new AtomicBoolean();
        ExecutorService pool = Executors.newFixedThreadPool(1);
        Future<?> polling = pool.submit(() -> {
            while (!done.get()) {
                first.poll(LONG);
            }
        });

        for (int round = 0; round < 5; round++) {
            var second = member();
            second.subscribe(List.of("orders"));
            join(second, 2);
            assertThat(owned(second)).hasSize(2);
            second.close();
        }
        done.set(true);
        broker.append("orders", 0, "last");
        polling.get();
        pool.shutdown();
    }

    @Test
    void revokedPartitionsAreCommittedBeforeTheListenerAndReleasedAfterIt() {
        for (int i = 0; i < 4; i++) {
            broker.appendNumbers("orders", i, 0, 5);
        }
        var first = member();
        var second = member();
        List<Long> committedAtRevocation = new ArrayList<>();
        List<Integer> ownedAtRevocation = new ArrayList<>();
        String firstId = first.memberId();
        first.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                partitions.forEach(p -> committedAtRevocation.add(broker.committed("orders", p.partition())));
                ownedAtRevocation.add(
                        broker.on(() -> broker.group.owned(firstId)).size());
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        pollValues(first, 20);
        second.subscribe(List.of("orders"));
        second.poll(SHORT);
        await().until(() -> heartbeats().stream().anyMatch(beat -> beat.memberId.equals(second.memberId())));

        pollUntil(first, () -> first.assignment().size() == 2);

        assertThat(committedAtRevocation).containsExactly(5L, 5L);
        assertThat(ownedAtRevocation).containsExactly(4);
        await().until(() -> owned(first).size() == 2);
        join(second, 2);
        assertThat(second.poll(SHORT).isEmpty()).as("nothing comes twice").isTrue();
    }

    @Test
    void recordsOfPartitionsToRevokeAreNotReturned() {
        for (int i = 0; i < 4; i++) {
            broker.appendNumbers("orders", i, 0, 100);
        }
        var first = member("max.poll.records", "10");
        var second = member();
        first.subscribe(List.of("orders"));
        pollValues(first, 10);
        second.subscribe(List.of("orders"));
        second.poll(SHORT);
        await().until(() -> heartbeats().stream()
                        .dropWhile(beat -> !beat.memberId.equals(second.memberId()))
                        .filter(beat -> beat.memberId.equals(first.memberId()))
                        .count()
                >= 2);

        Set<TopicPartition> handedOut = new HashSet<>();
        pollUntil(first, () -> {
            handedOut.addAll(first.poll(SHORT).partitions());
            return handedOut.size() >= 2;
        });

        assertThat(first.assignment()).hasSize(2).containsAll(handedOut);
    }

    @Test
    void closingLeavesAtOnceAndTellsTheListener() {
        var first = member();
        Journal journal = new Journal();
        first.subscribe(List.of("orders"), journal);
        join(first, 4);

        first.close();

        assertThat(journal.calls).hasSize(2).element(1).asString().startsWith("revoked");
        assertThat(broker.on(() -> broker.group.memberIds())).isEmpty();
        assertThatThrownBy(() -> first.poll(SHORT)).isInstanceOf(IllegalStateException.class);
        first.close();
    }

    @Test
    void aStaticMemberKeepsItsPlaceThroughARestart() {
        var first = member("group.instance.id", "one");
        first.subscribe(List.of("orders"));
        join(first, 4);
        String firstId = first.memberId();

        first.close();
        assertThat(broker.on(() -> broker.group.owned(firstId))).hasSize(4);
        assertThat(heartbeats()).noneMatch(beat -> beat.memberEpoch == -1);
        var second = member("group.instance.id", "one");
        second.subscribe(List.of("orders"));
        join(second, 4);

        assertThat(broker.on(() -> broker.group.memberIds())).containsExactly(second.memberId());
    }

    @Test
    void aSecondLiveMemberUnderOneInstanceIdIsRefused() {
        var first = member("group.instance.id", "one");
        first.subscribe(List.of("orders"));
        join(first, 4);
        var second = member("group.instance.id", "one");
        second.subscribe(List.of("orders"));

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> second.poll(LONG))
                    .isInstanceOfSatisfying(
                            BrokerException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID));
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"INVALID_GROUP_ID", "INVALID_SESSION_TIMEOUT", "GROUP_MAX_SIZE_REACHED", "UNSUPPORTED_ASSIGNOR"})
    void aFinalRefusalOfTheGroupIsThrown(ErrorCode code) {
        broker.failNext(ApiMethod.CONSUMER_GROUP_HEARTBEAT, code, 1);
        var consumer = member();
        consumer.subscribe(List.of("orders"));

        assertThatThrownBy(() -> consumer.poll(LONG))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));

        consumer.unsubscribe();
        consumer.subscribe(List.of("orders"));
        join(consumer, 4);
    }

    @Test
    void aPatternFollowsTheTopics() {
        broker.topic("payments", 1);
        var consumer = member("metadata.max.age.ms", "50");
        consumer.subscribe(Pattern.compile("ord.*"));
        join(consumer, 4);
        assertThat(consumer.subscription()).containsExactly("orders");

        broker.topic("ordinary", 2);

        join(consumer, 6);
        assertThat(consumer.subscription()).containsExactly("orders", "ordinary");
        assertThat(consumer.assignment()).noneMatch(p -> p.topic().equals("payments"));
    }

    @Test
    void aNewSubscriptionTakesThePlaceOfTheOld() {
        broker.topic("payments", 1);
        var consumer = member();
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        consumer.subscribe(List.of("payments"), journal);

        pollUntil(consumer, () -> consumer.assignment().equals(Set.of(new TopicPartition("payments", 0))));
        assertThat(broker.on(() -> broker.group.memberIds())).hasSize(1);
        assertThatThrownBy(() -> consumer.assign(List.of(partition(0)))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> consumer.subscribe(Pattern.compile("x"))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void unsubscribingLeavesAndAnotherSubscriptionJoins() {
        var consumer = member();
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        consumer.unsubscribe();
        assertThat(consumer.assignment()).isEmpty();
        assertThat(consumer.subscription()).isEmpty();
        await().until(() -> broker.on(() -> broker.group.memberIds()).isEmpty());
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        assertThat(journal.calls).hasSize(3).element(1).asString().startsWith("revoked");
    }

    @Test
    void aMissingTopicIsCreatedWhereTheBrokerDoesThat() {
        broker.autoCreate();
        var consumer = member();
        consumer.subscribe(List.of("new"));

        join(consumer, 1);
    }

    @Test
    void aMissingTopicIsCreatedAlsoWhereTheBrokerComesLater() throws Exception {
        broker.autoCreate();
        broker.stopListening();
        var consumer = member();
        consumer.subscribe(List.of("new"));
        consumer.poll(Duration.ofMillis(50));

        broker.listen();

        join(consumer, 1);
    }

    @Test
    void anInvalidTopicNameIsThrown() {
        var consumer = member();
        consumer.subscribe(List.of("no name"));

        assertThatThrownBy(() -> consumer.poll(LONG)).hasMessageContaining("no name");
    }

    @Test
    void moreConsumersThanPartitionsLeaveSomeIdle() {
        broker.topic("single", 1);
        var first = member();
        var second = member();
        first.subscribe(List.of("single"));
        second.subscribe(List.of("single"));
        join(first, 1);
        second.poll(SHORT);
        assertThat(second.assignment()).isEmpty();

        first.close();

        join(second, 1);
    }

    @Test
    void anExceptionOfAListenerIsThrownAfterTheChange() {
        var consumer = member();
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                throw new IllegalArgumentException("mine");
            }
        });

        assertThatThrownBy(() -> consumer.poll(LONG)).hasMessage("mine");
        assertThat(consumer.assignment()).hasSize(4);
        broker.append("orders", 0, "a");
        assertThat(pollValues(consumer, 1)).containsExactly("a");
    }

    @Test
    void aListenerMaySeek() {
        broker.appendNumbers("orders", 0, 0, 10);
        var consumer = member();
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                consumer.seek(partition(0), 7);
            }
        });

        assertThat(pollValues(consumer, 3)).isEqualTo(numbers(7, 10));
    }

    @Test
    void anotherThreadIsTurnedAwayByName() throws ExecutionException, InterruptedException {
        var consumer = member();
        consumer.subscribe(List.of("orders"));
        Thread poller = new Thread(
                () -> {
                    try {
                        consumer.poll(LONG);
                    } catch (WakeupException e) {
                        consumer.close();
                    }
                },
                "poller");
        poller.start();
        await().until(() -> !heartbeats().isEmpty());

        assertThatThrownBy(() -> consumer.poll(SHORT))
                .isInstanceOf(java.util.ConcurrentModificationException.class)
                .hasMessageContaining("poller")
                .hasMessageContaining(Thread.currentThread().getName());

        consumer.wakeup();
        poller.join(25_000);
        assertThat(poller.isAlive()).isFalse();
    }
}
