package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MiniKafkaTest(topics = "orders:3", brokerProperties = "group.min.session.timeout.ms=100")
final class TestGroupTest {
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerThatBeginsAtTheEndMissesNothingOnceItIsAwaited(String protocol, MiniKafka kafka) {
        for (int run = 0; run < 2; run++) {
            String group = protocol + run;
            try (Listener listener =
                    new Listener(kafka, "group.id", group, "group.protocol", protocol, "auto.offset.reset", "latest")) {
                kafka.awaitAssigned(group).send("orders", null, "1").send("orders", null, "2");
                kafka.group(group).awaitCommitted();

                assertThat(listener.received).hasValue(2);
            }
        }
    }

    @Test
    void aMemberThatIsGoneIsNotAwaited(MiniKafka kafka) {
        String[] shortSession = {"group.id", "crash", "session.timeout.ms", "3000", "heartbeat.interval.ms", "100"};
        try (Listener ended = Listener.thatStays(kafka, shortSession)) {
            kafka.awaitAssigned("crash");
            assertThat(ended.received).hasValue(0);
        }
        try (Listener next = new Listener(kafka, "group.id", "crash", "client.id", "next")) {
            kafka.awaitAssigned("crash");

            assertThat(kafka.report("").withGroups().toString()).contains("Group crash is stable, members: [next]");
            assertThat(next.received).hasValue(0);
        }
    }

    @Test
    void theReportForAWaitInVainNamesMembersOwnersAndCommits(MiniKafka kafka) {
        try (Listener listener = new Listener(kafka, "group.id", "billing", "client.id", "billing-1")) {
            kafka.awaitAssigned("billing").send("orders", "ann", "one coffee");
            kafka.group("billing").awaitCommitted();

            assertThat(kafka.report("not assigned").withGroups().toString())
                    .startsWith("not assigned")
                    .contains("Group billing is stable, members: [billing-1]")
                    .containsPattern("of billing-1, committed [1-9][0-9]* of [1-9]");
            assertThat(kafka.report("").withGroup("biling").toString())
                    .contains("There is no group biling; there are:", "Group billing is stable");
            assertThat(kafka.report("").withGroup("billing").toString()).doesNotContain("There is no group");
            assertThat(listener.received).hasValue(1);
        }
    }

    @Test
    void aCommittedOffsetOfAPartitionThatDoesNotExistIsRefused(MiniKafka kafka) {
        assertThat(kafka.group("billing").committedOffset("orders", 2)).isEqualTo(-1);

        assertThatThrownBy(() -> kafka.group("billing").committedOffset("order", 0))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("There is no topic order; there are: orders");
        assertThatThrownBy(() -> kafka.group("billing").committedOffset("orders", 3))
                .hasMessageContaining("Topic orders has 0 records in 3 partitions");
    }
}
