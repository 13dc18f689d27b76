package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.ScriptedServer.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The content of heartbeats, and what happens if they fail or the application is slow. */
@Tag("slow")
final class HeartbeatTest extends GroupTestBase {
    @Test
    void theHeartbeatSaysWhatTheSettingsSay() {
        var consumer = member(
                "client.id", "me",
                "group.instance.id", "one",
                "group.remote.assignor", "range",
                "max.poll.interval.ms", "77000",
                "session.timeout.ms", "33000");
        consumer.subscribe(List.of("orders"));
        join(consumer, 4);

        ConsumerGroupHeartbeat.Request first = heartbeats().get(0);
        assertThat(first.memberEpoch).isZero();
        assertThat(first.memberId).isEqualTo(consumer.memberId());
        assertThat(first.clientId).isEqualTo("me");
        assertThat(first.instanceId).hasValue("one");
        assertThat(first.assignor).hasValue("range");
        assertThat(first.rebalanceTimeoutMs).isEqualTo(77_000);
        assertThat(first.sessionTimeoutMs).isEqualTo(33_000);
        assertThat(first.subscribedTopics).containsExactly("orders");
        assertThat(first.owned).isEmpty();
    }

    @Test
    void everyHeartbeatCarriesAllThatIsOwned() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        var consumer = member();
        consumer.subscribe(List.of("orders"));
        join(consumer, 4);

        await().until(() -> heartbeats().size() > 4);

        assertThat(heartbeats().stream().skip(1))
                .allSatisfy(beat -> assertThat(beat.owned).hasSize(4));
    }

    @ParameterizedTest
    @EnumSource(
            value = Verdict.class,
            names = {"CUT", "SERVE_AND_CUT", "SERVE_SILENTLY", "DROP"})
    void aLostHeartbeatIsRepeatedUnderTheSameEpochAndMovesNothing(Verdict verdict) {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        var consumer = member("session.timeout.ms", "4000");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        broker.next(ApiMethod.CONSUMER_GROUP_HEARTBEAT, verdict);
        int before = heartbeats().size();
        await().until(() -> heartbeats().size() > before + 3);

        assertThat(heartbeats().stream().skip(1)).allSatisfy(beat -> {
            assertThat(beat.memberEpoch).isEqualTo(heartbeats().get(1).memberEpoch);
            assertThat(beat.owned).hasSize(4);
        });
        broker.append("orders", 0, "still here");
        assertThat(pollValues(consumer, 1)).containsExactly("still here");
        assertThat(journal.calls).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(
            value = Verdict.class,
            names = {"CUT", "SERVE_AND_CUT"})
    void aLostJoinIsRepeatedAndIsTheSameMember(Verdict verdict) {
        broker.next(ApiMethod.CONSUMER_GROUP_HEARTBEAT, verdict);
        var consumer = member();
        consumer.subscribe(List.of("orders"));

        join(consumer, 4);

        assertThat(broker.on(() -> broker.group.memberIds())).containsExactly(consumer.memberId());
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "COORDINATOR_LOAD_IN_PROGRESS",
                "NOT_COORDINATOR",
                "COORDINATOR_NOT_AVAILABLE",
                "KAFKA_STORAGE_ERROR"
            })
    void retriableFailuresKeepThePartitions(ErrorCode code) {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        var consumer = member();
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        broker.failNext(ApiMethod.CONSUMER_GROUP_HEARTBEAT, code, 5);
        int before = heartbeats().size();
        await().until(() -> heartbeats().size() > before + 7);

        consumer.poll(SHORT);
        assertThat(journal.calls).hasSize(1);
        assertThat(owned(consumer)).hasSize(4);
    }

    @Test
    void aRestartedBrokerNeedsNoRebalance() throws Exception {
        broker.run(() -> broker.group.heartbeatIntervalMs = 50);
        var first = member();
        var second = member();
        Journal journal = new Journal();
        first.subscribe(List.of("orders"), journal);
        second.subscribe(List.of("orders"));
        pollUntil(first, () -> {
            second.poll(SHORT);
            return first.assignment().size() == 2 && second.assignment().size() == 2;
        });
        int epoch = broker.on(() -> broker.group.epoch(first.memberId()));
        int calls = journal.calls.size();

        broker.stopListening();
        first.poll(SHORT);
        second.poll(SHORT);
        int before = heartbeats().size();
        broker.listen();
        broker.append("orders", 0, "a");
        broker.append("orders", 1, "b");
        broker.append("orders", 2, "c");
        broker.append("orders", 3, "d");
        List<String> values = new ArrayList<>();
        pollUntil(first, values, () -> {
            second.poll(SHORT).forEach(record -> values.add(record.value()));
            return values.size() >= 4;
        });

        assertThat(values).containsExactlyInAnyOrder("a", "b", "c", "d");
        await().until(() -> heartbeats().size() > before + 2);
        assertThat(heartbeats().stream().skip(before))
                .allSatisfy(beat -> assertThat(beat.memberEpoch).isPositive());
        assertThat(broker.on(() -> broker.group.epoch(first.memberId()))).isEqualTo(epoch);
        assertThat(journal.calls).hasSize(calls);
    }

    @Test
    void aRemovedMemberLosesItsPartitionsAndJoinsAgain() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        broker.appendNumbers("orders", 0, 0, 10);
        var consumer = member("enable.auto.commit", "false", "max.poll.records", "5");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        assertThat(pollValues(consumer, 5)).isEqualTo(numbers(0, 5));

        broker.run(() -> broker.group.remove(consumer.memberId()));
        await().pollInSameThread()
                .untilAsserted(() -> assertThatThrownBy(consumer::commitSync)
                        .isInstanceOf(CommitFailedException.class)
                        .hasMessageContainingAll("billing", "the group has removed it")); // after the next heartbeat
        assertThat(broker.committed("orders", 0)).isEqualTo(-1);

        assertThat(pollValues(consumer, 10))
                .as("from the beginning: nothing was committed")
                .isEqualTo(numbers(0, 10));
        assertThat(journal.calls.get(1)).startsWith("lost");
        assertThat(journal.calls.get(2)).startsWith("assigned");
        assertThat(owned(consumer)).hasSize(4);
    }

    @Test
    void aFencedMemberLosesItsPartitionsAndJoinsAgain() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        var consumer = member();
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);

        broker.run(() -> broker.group.raiseEpoch(consumer.memberId(), 5));
        pollUntil(consumer, () -> journal.calls.size() == 3);

        assertThat(journal.calls.get(1)).startsWith("lost");
        assertThat(consumer.assignment()).hasSize(4);
    }

    @Test
    void afterAPauseNothingIsHandedOutBeforeAHeartbeatWasAnswered() {
        broker.appendNumbers("orders", 0, 0, 100);
        var consumer = member("session.timeout.ms", "5000", "max.poll.records", "10", "max.poll.interval.ms", "900000");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        assertThat(pollValues(consumer, 10)).isEqualTo(numbers(0, 10));
        String id = consumer.memberId();
        broker.script(request -> request.method() == ApiMethod.CONSUMER_GROUP_HEARTBEAT ? Verdict.DROP : Verdict.SERVE);

        pausedNanos.addAndGet(Duration.ofSeconds(6).toNanos());
        int before = heartbeats().size();
        assertThat(consumer.poll(Duration.ofMillis(200)).isEmpty())
                .as("its records are buffered, but may not be its own any more")
                .isTrue();
        await("the first thing is a heartbeat").until(() -> heartbeats().size() > before);
        broker.run(() -> broker.group.remove(id));
        broker.commitAs("orders", 0, 60);
        broker.script(request -> Verdict.SERVE);

        assertThat(pollValues(consumer, 10)).as("where the others got to").isEqualTo(numbers(60, 70));
        assertThat(journal.calls.get(1)).startsWith("lost");
    }

    @Test
    void afterAShortPauseAMemberThatIsStillOneGoesOn() {
        broker.appendNumbers("orders", 0, 0, 100);
        var consumer = member("session.timeout.ms", "5000", "max.poll.records", "10", "max.poll.interval.ms", "900000");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        pollValues(consumer, 10);

        pausedNanos.addAndGet(Duration.ofSeconds(6).toNanos());

        assertThat(pollValues(consumer, 10)).isEqualTo(numbers(10, 20));
        assertThat(journal.calls).hasSize(1);
    }

    @Test
    void slowProcessingLosesNothingBeforeMaxPollInterval() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        broker.appendNumbers("orders", 0, 0, 20);
        var consumer = member("max.poll.records", "10");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        pollValues(consumer, 10);

        int before = heartbeats().size();
        await().until(() -> heartbeats().size() > before + 10);

        assertThat(owned(consumer)).hasSize(4);
        assertThat(pollValues(consumer, 10)).isEqualTo(numbers(10, 20));
        assertThat(journal.calls).hasSize(1);
    }

    @Test
    void aConsumerThatDoesNotPollInTimeLeavesTheGroupWithTheReason() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        broker.appendNumbers("orders", 0, 0, 20);
        var consumer = member("max.poll.interval.ms", "20000", "max.poll.records", "10");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        pollValues(consumer, 10);

        pausedNanos.addAndGet(Duration.ofSeconds(21).toNanos());
        await().until(() -> broker.on(() -> broker.group.memberIds()).isEmpty());
        assertThatThrownBy(consumer::commitSync)
                .isInstanceOf(CommitFailedException.class)
                .hasMessageContaining("max.poll.interval.ms")
                .hasMessageContaining("20000 ms");

        assertThat(pollValues(consumer, 10)).isEqualTo(numbers(0, 10));
        assertThat(journal.calls.get(1)).startsWith("lost");
    }

    @Test
    void aPollThatWaitsDoesNotCountForMaxPollInterval() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        var consumer = member("max.poll.interval.ms", "20000");
        Journal journal = new Journal();
        consumer.subscribe(List.of("orders"), journal);
        join(consumer, 4);
        Thread polling = Thread.currentThread();
        Thread other = new Thread(() -> {
            await().until(() -> polling.getState() == Thread.State.TIMED_WAITING);
            pausedNanos.addAndGet(Duration.ofSeconds(21).toNanos());
            int before = heartbeats().size();
            await().until(() -> heartbeats().size() > before + 3);
            broker.append("orders", 0, "a");
        });
        other.start();

        assertThat(consumer.poll(Duration.ofMinutes(5)).count()).isEqualTo(1);

        assertThat(owned(consumer)).hasSize(4);
        assertThat(journal.calls).hasSize(1);
    }
}
