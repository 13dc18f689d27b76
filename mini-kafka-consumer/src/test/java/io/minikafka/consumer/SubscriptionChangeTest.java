package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.ScriptedServer.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows a refusal, a new subscription, and a close without an answer. */
final class SubscriptionChangeTest extends GroupTestBase {
    @ParameterizedTest
    @CsvSource({"CONSUMER_GROUP_HEARTBEAT, GROUP_AUTHORIZATION_FAILED", "METADATA, SASL_AUTHENTICATION_FAILED"})
    void aRefusedConsumerJoinsWhenTheCauseIsGone(ApiMethod method, ErrorCode code) {
        broker.failNext(method, code, Integer.MAX_VALUE);
        var consumer = member();
        consumer.subscribe(List.of("orders"));
        assertThatThrownBy(() -> consumer.poll(LONG)).isInstanceOf(BrokerException.class);

        broker.fail(request -> Optional.empty());

        join(consumer, 4);
    }

    @Test
    void aFencedStaticMemberDoesNotJoinAgain() {
        broker.failNext(ApiMethod.CONSUMER_GROUP_HEARTBEAT, ErrorCode.FENCED_INSTANCE_ID, 1);
        var consumer = member("group.instance.id", "one");
        consumer.subscribe(List.of("orders"));

        assertThatThrownBy(() -> consumer.poll(LONG)).isInstanceOf(BrokerException.class);
        assertThatThrownBy(() -> consumer.poll(LONG)).isInstanceOf(BrokerException.class);

        assertThat(heartbeats()).hasSize(1);
    }

    @Test
    void aPatternWithoutAMatchGivesUpThePartitionsUntilATopicMatches() {
        broker.appendNumbers("orders", 0, 0, 10);
        var consumer = member("metadata.max.age.ms", "20", "max.poll.records", "1");
        consumer.subscribe(Pattern.compile("ord.*"));
        pollValues(consumer, 1);

        consumer.subscribe(Pattern.compile("pay.*"));
        join(consumer, 0);

        assertThat(broker.committed("orders", 0)).isEqualTo(1);
        broker.topic("payments", 1);
        join(consumer, 1);
    }

    @Test
    void aPatternMatchesInternalTopicsOnRequest() {
        broker.topic("__consumer_offsets", 1);
        var consumer = member("exclude.internal.topics", "false");

        consumer.subscribe(Pattern.compile(".*"));

        join(consumer, 5);
    }

    @Test
    void kafkasRangeAssignorSelectsRange() {
        var consumer = member("partition.assignment.strategy", "org.apache.kafka.clients.consumer.RangeAssignor");

        consumer.subscribe(List.of("orders"));
        join(consumer, 4);

        assertThat(heartbeats().get(0).assignor).hasValue("range");
    }

    @Test
    void theWaitsOfACloseShareItsTimeoutAndEachCallbackRuns() {
        broker.append("orders", 0, "a");
        var consumer = member(
                "auto.commit.interval.ms", "600000", "session.timeout.ms", "600000", "request.timeout.ms", "600000");
        consumer.subscribe(List.of("orders"));
        pollValues(consumer, 1);
        consumer.poll(Duration.ZERO);
        Duration timeout = Duration.ofMinutes(2);
        broker.script(request -> Verdict.DROP);
        List<Exception> failures = new ArrayList<>();
        consumer.commitAsync((offsets, failure) -> failures.add(failure));
        Thread closing = new Thread(() -> consumer.close(timeout));
        closing.start();
        await().until(() ->
                broker.count(ApiMethod.OFFSET_COMMIT) == 2 && closing.getState() == Thread.State.TIMED_WAITING);

        pausedNanos.addAndGet(timeout.toNanos());
        broker.cutConnections(); // ends the wait, so that it looks at the clock

        await().until(() -> !closing.isAlive());
        assertThat(failures).singleElement().isInstanceOf(BrokerException.class);
    }
}
