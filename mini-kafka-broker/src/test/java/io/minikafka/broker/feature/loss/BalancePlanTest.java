package io.minikafka.broker.feature.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Racks;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BalancePlanTest {
    private static final List<Integer> BROKERS = List.of(1, 2, 3, 4);
    private static final Racks NO_RACKS = new Racks(Map.of());

    /** Partitions of one topic on the same brokers. */
    private static Map<TopicPartition, List<Integer>> partitions(int count, List<Integer> replicas) {
        Map<TopicPartition, List<Integer>> all = new HashMap<>();
        IntStream.range(0, count).forEach(partition -> all.put(new TopicPartition("t", partition), replicas));
        return all;
    }

    private static Map<TopicPartition, List<Integer>> after(
            Map<TopicPartition, List<Integer>> before, List<ReassignPartitions.Partition> moves) {
        Map<TopicPartition, List<Integer>> after = new HashMap<>(before);
        moves.forEach(move -> after.put(move.partition, move.replicas));
        return after;
    }

    @Test
    void aNewBrokerGetsItsShareOfReplicasAndLeaders() {
        Map<TopicPartition, List<Integer>> before = partitions(12, List.of(1, 2, 3));

        List<ReassignPartitions.Partition> moves = new BalancePlan(BROKERS, NO_RACKS, before).moves();

        Map<Integer, Integer> replicas = new TreeMap<>();
        Map<Integer, Integer> leaders = new TreeMap<>();
        after(before, moves).values().forEach(on -> {
            assertThat(on).hasSize(3).doesNotHaveDuplicates();
            on.forEach(broker -> replicas.merge(broker, 1, Integer::sum));
            leaders.merge(on.get(0), 1, Integer::sum);
        });
        assertThat(replicas).isEqualTo(Map.of(1, 9, 2, 9, 3, 9, 4, 9));
        assertThat(Collections.max(leaders.values()) - Collections.min(leaders.values()))
                .as("leaders " + leaders)
                .isLessThanOrEqualTo(1);
    }

    @Test
    void aBrokerThatIsAwayIsNotChosenAsALeader() {
        Map<TopicPartition, List<Integer>> before = partitions(6, List.of(1, 2, 3));

        List<ReassignPartitions.Partition> moves = new BalancePlan(List.of(1, 2), NO_RACKS, before).moves();

        assertThat(moves)
                .hasSize(3)
                .allSatisfy(move -> assertThat(move.replicas).startsWith(2));
    }

    @Test
    void aNewBrokerOnlyTakesReplicasFromItsOwnRack() {
        Racks racks = new Racks(Map.of(1, "r1", 2, "r2", 3, "r3", 4, "r1"));
        Map<TopicPartition, List<Integer>> before = partitions(12, List.of(1, 2, 3));

        Map<TopicPartition, List<Integer>> after = after(before, new BalancePlan(BROKERS, racks, before).moves());

        assertThat(after.values()).allSatisfy(on -> assertThat(on).hasSize(3).contains(2, 3));
        assertThat(after.values()).filteredOn(on -> on.contains(4)).hasSize(6);
    }

    @Test
    void eachPartitionEndsInAsManyRacksAsPossibleAndASecondPlanMovesNothing() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            List<Integer> brokers =
                    IntStream.rangeClosed(1, 3 + random.nextInt(5)).boxed().toList();
            Map<Integer, String> racks = new HashMap<>();
            brokers.forEach(broker -> racks.put(broker, "r" + random.nextInt(3)));
            Map<TopicPartition, List<Integer>> before = new HashMap<>();
            for (int i = 0; i < 20; i++) {
                List<Integer> shuffled = new ArrayList<>(brokers);
                Collections.shuffle(shuffled, random);
                before.put(new TopicPartition("t", i), shuffled.subList(0, 1 + random.nextInt(3)));
            }

            Map<TopicPartition, List<Integer>> after =
                    after(before, new BalancePlan(brokers, new Racks(racks), before).moves());

            int rackCount = Set.copyOf(racks.values()).size();
            after.forEach((id, on) -> {
                assertThat(on).as("seed " + seed).hasSameSizeAs(before.get(id)).doesNotHaveDuplicates();
                assertThat(on.stream().map(racks::get).distinct())
                        .as("seed " + seed)
                        .hasSize(Math.min(on.size(), rackCount));
            });
            assertThat(new BalancePlan(brokers, new Racks(racks), after).moves())
                    .as("seed " + seed)
                    .isEmpty();
        }
    }

    @Test
    void aPlanWithAFactorIsEvenAndStaysAsItIsWhenItIsPlannedAgain() {
        Random random = new Random(Seeds.one());
        for (int round = 0; round < 200; round++) {
            List<Integer> ids = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6));
            Map<TopicPartition, List<Integer>> before = new HashMap<>();
            for (int left = 1 + random.nextInt(20); left > 0; left--) {
                Collections.shuffle(ids, random);
                before.put(new TopicPartition("t", left), List.copyOf(ids.subList(0, 1 + random.nextInt(3))));
            }
            List<Integer> chosen = ids.subList(0, 1 + random.nextInt(6));
            int factor = 1 + random.nextInt(chosen.size());

            Map<TopicPartition, List<Integer>> after =
                    after(before, new BalancePlan(chosen, NO_RACKS, before).moves(factor));

            assertThat(after.values())
                    .allSatisfy(on -> assertThat(on)
                            .hasSize(factor)
                            .doesNotHaveDuplicates()
                            .isSubsetOf(chosen));
            List<Long> loads = chosen.stream()
                    .map(id -> after.values().stream()
                            .filter(on -> on.contains(id))
                            .count())
                    .toList();
            assertThat(Collections.max(loads) - Collections.min(loads)).isLessThan(2);
            assertThat(new BalancePlan(chosen, NO_RACKS, after).moves(factor)).isEmpty();
        }
    }

    @Test
    void whatIsBalancedStays() {
        Map<TopicPartition, List<Integer>> before = new HashMap<>();
        for (int i = 0; i < 4; i++) {
            before.put(new TopicPartition("t", i), List.of(BROKERS.get(i), BROKERS.get((i + 1) % 4)));
        }

        assertThat(new BalancePlan(BROKERS, NO_RACKS, before).moves()).isEmpty();
    }
}
