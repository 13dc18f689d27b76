package io.minikafka.broker.group;

import static io.minikafka.broker.feature.streams.core.TestTopologies.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.streams.core.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A streams group assigns no tasks when keys would no longer reach their state. */
final class StreamsStateLayoutTest extends StreamsTestBase {
    @ParameterizedTest
    @CsvSource({
        "orders +counts, orders counts, 'orders from 4 to 6, counts from 4 to 6'",
        "orders +orders, orders, orders from 4 to 6",
        "orders wide +store, orders, orders from 4 to 6",
        "orders >r; <r +counts, orders r counts, 'r from 4 to 6, counts from 4 to 6'"
    })
    void aRunningGroupStopsAlthoughItsGrownTopicsAgree(String parts, String grown, String conflict) {
        harness.setTopic("wide", 8);
        harness.setTopic("store", 8);
        harness.setTopic("r", 4);
        TestStreamThread a = joined("a", topology(parts.split("; ", -1)));
        settle(a);

        grow(grown.split(" ", -1));

        assertNeedsReset(a, conflict);
        harness.restart();
        assertNeedsReset(a, conflict);
    }

    @Test
    void aStoppedApplicationStartsAgainOnlyWithoutItsOldChangelogs() {
        leave(joined("a"));
        grow("orders", "counts");
        harness.restart();
        assertThat(view().status()).map(Status::code).containsExactly(Status.Code.INCORRECTLY_PARTITIONED_TOPICS);
        leave(joined("b"));

        TestStreamThread changed = joined("c", topology("orders +counts +sums"));
        assertNeedsReset(changed, "counts from 4 to 6");
        assertThat(requested).isEmpty();

        harness.deleteTopic("counts");
        grow("counts", "sums");
        assertNeedsAcceptance(changed, "state: orders:6.");
        settings.acceptedGrownTopics = List.of("orders:6");
        assertThat(confirm(changed).active()).hasSize(6);
    }

    @Test
    void aChangelogThatWasCreatedWhileTheCoordinatorWasDownIsRemembered() {
        harness.deleteTopic("counts");
        TestStreamThread a = joined("a");
        harness.setTopicWhileDown("counts", 4);
        harness.restart();
        settle(a);
        leave(a);

        grow("orders", "counts");
        harness.restart();

        assertNeedsReset(joined("b"), "counts from 4 to 6");
    }

    @Test
    void anAcceptedSourceMayGrowIfTheStateIsBehindARepartitionTopicOfAFixedSize() {
        settings.acceptedGrownTopics = List.of("orders:6");
        harness.setTopic("r", 4);
        TestStreamThread a = joined("a", topology("orders >r", "<r:4 +counts"));
        grow("orders");
        settle(a);
        assertThat(a.target.active()).hasSize(10);
    }

    @Test
    void onlySourcesThatReachTheStateNeedToBeAccepted() {
        List.of("r", "s", "clicks").forEach(topic -> harness.setTopic(topic, 4));
        TestStreamThread a = joined("a", topology("orders >r", "<r:4 >s", "<s:4 +counts >r", "clicks"));

        grow("orders", "clicks");

        assertNeedsAcceptance(a, "state: orders:6.");
    }

    @Test
    void aRepartitionTopicWithoutStateMayGrow() {
        harness.setTopic("r", 4);
        TestStreamThread a = joined("a", topology("orders >r", "<r"));
        grow("orders", "r");
        settle(a);
        assertThat(a.target.active()).hasSize(12);
    }

    @Test
    void theStateOfAnEarlierTopologyIsRememberedUntilTheGroupIsDeleted() {
        leave(joined("a"));
        leave(joined("b", topology("orders")));
        grow("orders", "counts");
        TestStreamThread rolledBack = joined("c");
        assertNeedsReset(rolledBack, "counts from 4 to 6");
        leave(rolledBack);

        assertThat(harness.delete(GroupHarness.GROUP)).isEmpty();
        harness.restart();
        settings.acceptedGrownTopics = List.of("orders:6", "counts:6");
        assertThat(joined("d").target.active()).hasSize(6);
    }

    @Test
    void aNewGroupCreatesNothingUntilItAcceptsTheCurrentSizeOfAGrownSource() {
        harness.deleteTopic("counts");
        grow("orders");
        settings.acceptedGrownTopics = List.of("orders:5", "others:6");
        TestStreamThread a = joined("a");
        assertNeedsAcceptance(a, "state: orders:6.");
        harness.restart();
        assertNeedsAcceptance(a, "streams.accepted.grown.topics");
        leave(a);
        assertThat(view().status()).hasSize(1);
        assertThat(requested).isEmpty();

        settings.acceptedGrownTopics = List.of("orders:6");
        assertThat(view().status()).isEmpty();
        joined("b");
        assertThat(requested).hasSize(1);
    }

    @Test
    void aNewGroupDoesNotUseGrownInternalTopics() {
        harness.setTopic("r", 4);
        grow("orders", "r", "counts");

        assertNeedsAcceptance(joined("a", topology("orders >r", "<r +counts")), "state: r:6, counts:6, orders:6.");
    }

    @Test
    void acceptingDoesNotCoverGrowthUnderExistingState() {
        settings.acceptedGrownTopics = List.of("orders:6", "counts:6");
        grow("orders", "counts");
        TestStreamThread a = joined("a");
        harness.restart();
        assertThat(confirm(a).active()).hasSize(6);

        settings.acceptedGrownTopics = List.of("orders:8", "counts:8");
        harness.setTopic("orders", 8);
        harness.setTopic("counts", 8);
        assertNeedsReset(a, "orders from 6 to 8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersFollowAChangeOfTheAcceptedTopics(boolean hasNewCoordinator) {
        grow("orders", "counts");
        TestStreamThread a = joined("a");
        for (List<String> accepted : List.of(List.of("orders:6", "counts:6"), List.<String>of())) {
            confirm(a);
            settings.acceptedGrownTopics = accepted;
            if (hasNewCoordinator) {
                harness.restart();
            }
            assertThat(confirm(a).active()).hasSize(accepted.isEmpty() ? 0 : 6);
        }
    }

    private void grow(String... topics) {
        for (String topic : topics) {
            harness.setTopic(topic, 6);
        }
    }

    private void assertNeedsReset(TestStreamThread thread, String conflict) {
        assertStopped(thread, conflict, "has to be reset. That alone is not enough");
    }

    private void assertNeedsAcceptance(TestStreamThread thread, String conflict) {
        assertStopped(thread, conflict, "when it is safe to list them");
    }

    private void assertStopped(TestStreamThread thread, String conflict, String remedy) {
        assertThat(confirm(thread).active()).isEmpty();
        assertThat(thread.last.status()).map(Status::code).containsExactly(Status.Code.INCORRECTLY_PARTITIONED_TOPICS);
        assertThat(thread.last.status().get(0).detail()).contains(conflict, remedy, "Continue after a topic has grown");
    }
}
