package io.minikafka.broker.cluster.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What broker 1 concludes from the reports that it has. */
final class ComparisonTest {
    private static final String MS = "log.retention.ms";

    private final Map<Integer, NodeReport> reports = new TreeMap<>();
    private List<BrokerImage> brokers = brokers(3);
    private BrokerConfigs dynamic = BrokerConfigs.EMPTY;
    private Duration now = Duration.ZERO;

    static List<BrokerImage> brokers(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> new BrokerImage(id, "f", 1, "h", id, BrokerImage.State.ACTIVE, false))
                .toList();
    }

    @Test
    void aRollingChangeTakesEffectWithTheLastBroker() {
        report(Map.of(MS, "5"), 1, 2);
        report(Map.of(MS, "-1"), 3);
        assertThat(retention()).isEqualTo(RetentionConfig.FOREVER);
        assertThat(compare().differences().get(0).message).startsWith(MS + " is 5 on brokers 1, 2 and -1 on broker 3;");

        report(Map.of(MS, "5"), 3);

        assertThat(retention().retentionMs()).isEqualTo(5);
        assertThat(compare().differences()).isEmpty();
    }

    @Test
    void aBrokerThatIsDownCountsForAnHourIfTwoOthersRun() {
        report(Map.of(MS, "9"), 2, 3);
        now = Comparison.VALIDITY.minusSeconds(1);
        report(Map.of(MS, "5"), 1, 2);
        assertThat(retention().retentionMs()).isEqualTo(9);

        now = Comparison.VALIDITY;

        assertThat(retention().retentionMs()).isEqualTo(5);
    }

    @Test
    void aBrokerThatIsCutOffKeepsToTheLastReports() {
        report(Map.of(MS, "9"), 2, 3);

        now = Duration.ofDays(3);
        report(Map.of(MS, "5"), 1);

        assertThat(retention().retentionMs()).isEqualTo(9);
    }

    @Test
    void withoutASecondReportNothingIsDeleted() {
        report(Map.of(), 1);

        TopicConfig topic = config(Map.of("cleanup.policy", "compact,delete", "retention.bytes", "1"));

        assertThat(topic.log().retention()).isEqualTo(RetentionConfig.FOREVER);
        assertThat(topic.log().compaction().orElseThrow().minLagMs()).isEqualTo(Long.MAX_VALUE);
        assertThat(compare().differences()).extracting(found -> found.name).containsExactly(Comparison.UNCONFIRMED);
    }

    @Test
    void theOtherOfTwoBrokersIsNotAwaited() {
        brokers = brokers(2);

        report(Map.of(MS, "5"), 1);

        assertThat(retention().retentionMs()).isEqualTo(5);
    }

    @Test
    void aRemovedBrokerDoesNotCount() {
        report(Map.of(MS, "5"), 1, 2);
        report(Map.of(MS, "9"), 4);

        assertThat(retention().retentionMs()).isEqualTo(5);
    }

    @Test
    void topicConfigsAndDynamicSettingsOverrideTheReportedValues() {
        report(Map.of(MS, "5"), 1);
        report(Map.of(MS, "9"), 2);
        assertThat(config(Map.of("retention.ms", "2")).log().retention().retentionMs())
                .isEqualTo(2);

        dynamic = dynamic.with(BrokerConfigs.ALL, Map.of(MS, "3"));
        assertThat(compare().differences()).isEmpty();
        dynamic = dynamic.with(1, Map.of(MS, "1"));

        assertThat(retention().retentionMs()).isEqualTo(3);
        assertThat(compare().differences()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"compact, delete", "delete, compact"})
    void aPolicyAppliesOnlyIfAllBrokersHaveIt(String own, String other) {
        report(Map.of("log.cleanup.policy", own), 1);
        report(Map.of("log.cleanup.policy", other), 2);

        assertThat(retention()).isEqualTo(RetentionConfig.FOREVER);
        assertThat(config(Map.of()).log().compaction().stream()).allMatch(how -> how.minLagMs() == Long.MAX_VALUE);
    }

    @Test
    void aLogNeedsKeysIfAllOtherBrokersWouldCompactIt() {
        report(Map.of(), 1, 2);
        report(Map.of("log.cleanup.policy", "compact"), 3);
        assertThat(config(Map.of()).log().compaction()).isEmpty();

        report(Map.of("log.cleanup.policy", "compact"), 2);

        assertThat(config(Map.of()).log().compaction().orElseThrow().minLagMs()).isEqualTo(Long.MAX_VALUE);
        assertThat(config(Map.of("cleanup.policy", "delete")).log().compaction())
                .isEmpty();
    }

    @Test
    void eachLimitIsTheHighestOfAllBrokers() {
        report(limits("5"), 1, 3);
        report(limits("9"), 2);

        CompactionConfig compaction =
                config(Map.of("cleanup.policy", "compact")).log().compaction().orElseThrow();

        assertThat(List.of(
                        compaction.deleteRetentionMs(),
                        compaction.minLagMs(),
                        retention().retentionBytes()))
                .containsOnly(9L);
        assertThat(config(Map.of("remote.storage.enable", "true")).localRetention())
                .contains(new RetentionConfig(9, 9));
        assertThat(compare().longestLifetimesMs()).containsEntry(Lifetime.COMMITTED_OFFSETS, 9 * 60_000L);
    }

    @Test
    void otherSpellingsAreNoDifference() {
        report(Map.of("log.cleanup.policy", "delete, compact", MS, "-7", "log.retention.bytes", "-3"), 1);
        report(Map.of("log.cleanup.policy", "compact,delete", MS, "-1"), 2);

        assertThat(compare().differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms, 5, 9, 9",
        "log.retention.ms, 5, -1, -1",
        "log.local.retention.ms, -1, -2, -2",
        "log.cleanup.policy, 'compact,delete', compact, compact",
        "log.cleanup.policy, delete, compact, ''"
    })
    void aRestorePointGetsTheValueThatKeepsMore(String name, String one, String other, String saved) {
        assertThat(DeletionKeys.keepingMore(name, one, other)).isEqualTo(saved);
        assertThat(DeletionKeys.keepingMore(name, other, one)).isEqualTo(saved);
    }

    private static Map<String, String> limits(String value) {
        return Map.of(
                "log.retention.bytes", value,
                "log.local.retention.ms", value,
                "log.local.retention.bytes", value,
                "log.cleaner.delete.retention.ms", value,
                "log.cleaner.min.compaction.lag.ms", value,
                "offsets.retention.minutes", value);
    }

    private void report(Map<String, String> settings, int... ids) {
        IntStream.of(ids).forEach(id -> reports.put(id, new NodeReport(id, now.toNanos(), now.toMillis(), settings)));
    }

    private Comparison compare() {
        return new Comparison(1, brokers, dynamic, reports.values(), now.toNanos());
    }

    private RetentionConfig retention() {
        return config(Map.of()).log().retention();
    }

    private TopicConfig config(Map<String, String> topic) {
        SharedRetention shared = compare().retention(now.toMillis());
        Map<String, String> own =
                new TopicDefaults(1, TopicConfig.defaults(reports.get(1).settings())).with(dynamic);
        return shared.extend(
                TopicConfig.ofStored(topic, own, false),
                shared.otherDefaults(own, dynamic).stream()
                        .map(other -> TopicConfig.ofStored(topic, other, false))
                        .toList());
    }
}
