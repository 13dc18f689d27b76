package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.LinkReport;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LinkComparisonTest {
    private record Link(int from, int to) {}

    /** Partition {@code n} has all brokers as replicas, and broker {@code n + 1} as its leader. */
    private static MetadataImage cluster(int brokers, Integer... fenced) {
        List<Integer> ids = IntStream.rangeClosed(1, brokers).boxed().toList();
        List<PartitionImage> partitions = new ArrayList<>();
        Map<Integer, BrokerImage> nodes = new TreeMap<>();
        for (int id : ids) {
            List<Integer> replicas = new ArrayList<>(ids);
            Collections.rotate(replicas, 1 - id);
            partitions.add(PartitionImage.create(replicas));
            State state = List.of(fenced).contains(id) ? State.FENCED : State.ACTIVE;
            nodes.put(id, new BrokerImage(id, "folder", 1, "host", 9092, state, false));
        }
        return new MetadataImage(
                1,
                Map.of("orders", new TopicImage("orders", "id", partitions, brokers, Map.of(), 0)),
                nodes,
                0,
                SecurityImage.EMPTY);
    }

    private static LinkReport report(int id, boolean busy, List<Link> broken) {
        return new LinkReport(
                id,
                0,
                1,
                false,
                busy,
                broken.stream()
                        .filter(link -> link.from == id)
                        .map(link -> new BrokenLink(link.to, "silent"))
                        .toList());
    }

    private static LinkComparison compare(int brokers, List<Link> broken) {
        return new LinkComparison(
                cluster(brokers),
                IntStream.rangeClosed(1, brokers)
                        .mapToObj(id -> report(id, false, broken))
                        .toList());
    }

    @Test
    void theBrokersThatStayReachEachOtherAndAreNoFewerThanTheHealthyOnes() {
        Seeds.range(2_000).forEach(seed -> {
            Random random = new Random(seed);
            int brokers = 3 + 2 * random.nextInt(3);
            List<Integer> ids =
                    new ArrayList<>(IntStream.rangeClosed(1, brokers).boxed().toList());
            Collections.shuffle(ids, random);
            List<Integer> faulty = ids.subList(0, 1 + random.nextInt(brokers / 2));
            List<Link> broken = ids.stream()
                    .flatMap(from -> ids.stream().map(to -> new Link(from, to)))
                    .filter(link -> link.from != link.to && (faulty.contains(link.from) || faulty.contains(link.to)))
                    .filter(link -> random.nextInt(3) == 0)
                    .toList();

            Set<Integer> misfits = compare(brokers, broken).misfits(1 + random.nextInt(brokers));

            assertThat(misfits).hasSizeLessThanOrEqualTo(faulty.size());
            assertThat(broken).allMatch(link -> misfits.contains(link.from) || misfits.contains(link.to));
        });
    }

    @Test
    void ofTwoBrokersThatCannotReachEachOtherTheControllerStaysAndOtherwiseTheLowerId() {
        LinkComparison cut = compare(3, List.of(new Link(2, 3)));

        assertThat(cut.misfits(1)).containsExactly(3);
        assertThat(cut.misfits(3)).containsExactly(2);
    }

    @Test
    void aControllerThatNobodyReachesDoesNotStay() {
        assertThat(compare(3, List.of(new Link(2, 1), new Link(3, 1))).misfits(1))
                .containsExactly(1);
    }

    @Test
    void nobodyStepsAsideIfLessThanHalfOfTheBrokersWouldBeLeft() {
        List<Link> broken = List.of(new Link(1, 2), new Link(1, 3), new Link(2, 3));

        assertThat(compare(3, broken).misfits(1)).isEmpty();
        assertThat(new LinkComparison(cluster(3, 3), List.of(report(1, false, broken), report(2, false, broken)))
                        .misfits(1))
                .isEmpty();
    }

    @Test
    void theLinksOfABrokerThatWasHeldUpProveNothing() {
        List<Link> broken = List.of(new Link(1, 3), new Link(2, 3), new Link(3, 1));
        List<LinkReport> reports = List.of(report(1, false, broken), report(2, false, broken), report(3, true, broken));

        assertThat(new LinkComparison(cluster(3), reports).misfits(1)).isEmpty();
    }

    @Test
    void aBystanderThatWasHeldUpStillCountsAgainstTheFaultyBroker() {
        List<Link> broken = List.of(new Link(1, 2), new Link(3, 2));
        List<LinkReport> reports = List.of(report(1, true, broken), report(2, false, broken), report(3, false, broken));

        assertThat(new LinkComparison(cluster(3), reports).misfits(1)).containsExactly(2);
    }

    @Test
    void nobodyCanHaveAControllerIfMostVotersHaveNone() {
        List<LinkReport> without = IntStream.of(1, 2)
                .mapToObj(id -> new LinkReport(id, 0, LinkReports.NO_CONTROLLER, false, false, List.of()))
                .toList();

        assertThat(new LinkComparison(cluster(3), without).isWithoutController(Set.of(1, 2, 3)))
                .isTrue();
        assertThat(new LinkComparison(cluster(3), without.subList(0, 1)).isWithoutController(Set.of(1, 2, 3)))
                .isFalse();
        assertThat(new LinkComparison(cluster(5), without).isWithoutController(Set.of()))
                .isFalse();
    }

    @Test
    void aPartitionIsBlockedIfAMemberOfItsIsrCannotReachItsLeader() {
        assertThat(compare(3, List.of()).blocked()).isEmpty();
        assertThat(compare(3, List.of(new Link(3, 2))).blocked()).containsExactly(new TopicPartition("orders", 1));
    }
}
