package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.PlayedConsumer.Client;
import io.minikafka.common.rpc.Json;
import io.minikafka.testing.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdicts on consumers with several partitions. */
final class MemberVerdictsTest {
    @ParameterizedTest
    @EnumSource
    void aConsumerThatDrainsOnePartitionAfterAnotherCatchesUp(Client client) {
        PlayedConsumer consumer = consumer(client, 1000, 0);
        consumer.beginWithoutCommits();

        List<String> early = consumer.play(400);
        assertThat(early).isSubsetOf("unknown", "not_committing", "not_moving", "keeping_up", "catching_up");
        if (client == Client.RDKAFKA || client == Client.LISTENER) { // the others commit nothing during a long batch
            assertThat(early).doesNotContain("not_committing", "not_moving");
        }
        assertThat(consumer.play(200)).containsExactly("catching_up");
        if (client != Client.JAVA_CONSUMER) { // its commits are up to a batch ahead
            assertThat(consumer.last().readPerMinute).isBetween(170L, 190L);
            assertThat(consumer.last().caughtUpInMs).isBetween(380_000L, 520_000L);
        }
        assertThat(consumer.play(600)).endsWith("keeping_up");
    }

    @ParameterizedTest
    @EnumSource
    void aSlowConsumerFallsBehindInTheSumOfItsPartitions(Client client) {
        PlayedConsumer consumer = consumer(client, 0, 10);
        consumer.readPerSecond = 10;
        consumer.play(300);

        assertThat(consumer.play(3000)).containsExactly("falling_behind");
        assertThat(consumer.last().detail).contains("and its consumer's 2 other partitions has grown from");
    }

    @ParameterizedTest
    @EnumSource
    void aHangNamesEveryOffsetThatMayBeItsCauseUntilOneIsReset(Client client) {
        PlayedConsumer consumer = consumer(client, 0, 0.5);
        consumer.hangsIn = 1;
        consumer.badOffset = 20;

        assertThat(consumer.play(450)).doesNotContain("idle");
        assertThat(consumer.play(7200)).containsExactly("stalled");
        assertThat(consumer.last().detail).contains("at or after one of these offsets", "orders-0:", "orders-1:");

        consumer.restartAfter(10_000);
        assertThat(consumer.play(100)).as("stopped, as the advice says").endsWith("stalled");
        consumer.reset(1, 21);
        assertThat(consumer.play(100)).doesNotContain("stalled").endsWith("idle");
    }

    @ParameterizedTest
    @EnumSource
    void aCrashLoopNamesFirstTheRecordAmidWhichItStops(Client client) {
        PlayedConsumer consumer = consumer(client, 100, 0);
        consumer.readPerSecond = 100;
        consumer.crashesIn = 1;
        consumer.badOffset = 20;
        consumer.restartSeconds = 80;

        assertThat(consumer.play(300)).endsWith("stalled");
        assertThat(consumer.last().detail)
                .startsWith("orders-1 has been at offset 20 for")
                .contains("consumers in a row");

        consumer.crashesIn = -1;
        assertThat(consumer.play(100)).endsWith("keeping_up");
    }

    @Test
    void batchesThatGetEverLongerShowThatAConsumerFallsBehind() {
        PlayedConsumer consumer = consumer(Client.JAVA_CLASSIC, 1, 1);
        consumer.readPerSecond = 1;

        assertThat(consumer.play(440)).doesNotContain("stalled").endsWith("falling_behind");
    }

    @Test
    void aPartitionIsStalledIfItsOwnerKeepsUpWithTheOthers() {
        PlayedConsumer consumer = consumer(Client.LISTENER, 1000, 0.5);
        consumer.pausedIn = 2;

        assertThat(consumer.play(900)).doesNotContain("stalled");
        assertThat(consumer.play(300)).endsWith("stalled");
        assertThat(consumer.last().problems).singleElement().returns(2, problem -> problem.partition.partition());
        assertThat(consumer.last().writtenPerMinute)
                .as("of all three partitions")
                .isBetween(85L, 95L);
    }

    @Test
    void aConsumerThatIsKilledInALongBatchIsNeitherStalledNorAtOnceIdle() {
        PlayedConsumer consumer = consumer(Client.JAVA_CONSUMER, 1000, 0);
        consumer.play(120);

        consumer.kill();

        assertThat(consumer.play(3600)).containsExactly("not_moving", "idle");
    }

    @ParameterizedTest
    @EnumSource
    void aRecordIsStillNamedAfterItsConsumerWasStoppedAtAnyTime(Client client) {
        for (int seconds = 0; seconds < 200; seconds += 5) {
            PlayedConsumer consumer = consumer(client, 10, 0);
            consumer.hangsIn = 1;
            for (int waited = 0; !consumer.play(5).contains("not_moving"); waited += 5) {
                assertThat(waited).isLessThan(120);
            }
            consumer.play(seconds);

            consumer.kill();

            assertThat(consumer.play(600)).as("after %d s", seconds).isSubsetOf("not_moving", "stalled");
            assertThat(consumer.last().problems)
                    .anyMatch(problem -> problem.partition.partition() == 1 && problem.offset == 0);
            consumer.reset(1, 1);
            assertThat(consumer.play(100)).endsWith("idle");
        }
    }

    @Test
    void shortRunsThatReduceTheBacklogNeedNoAttention() {
        PlayedConsumer consumer = consumer(Client.RDKAFKA, 5000, 0);
        consumer.pausedIn = 2;

        for (int run = 0; run < 20; run++) {
            assertThat(consumer.play(123)).isSubsetOf("idle", "unknown", "keeping_up", "catching_up");
            consumer.restartAfter(60);
        }
    }

    @Test
    void shortRunsThatNeitherReachAPartitionNorReduceTheBacklogNeedAttentionButAreNoStall() {
        PlayedConsumer consumer = consumer(Client.RDKAFKA, 5000, 2);
        consumer.pausedIn = 2;

        for (int run = 0; run < 20; run++) {
            assertThat(consumer.play(63)).doesNotContain("stalled");
            consumer.restartAfter(60);
        }

        assertThat(consumer.last().code).isEqualTo("evicted");
    }

    @Test
    @Tag("slow")
    void aConsumerThatMakesProgressIsNeverStalled() {
        Seeds.range(15).forEach(seed -> playHealthy(new Random(seed)));
    }

    private static void playHealthy(Random random) {
        PlayedConsumer consumer = anyConsumer(random);
        if (random.nextBoolean()) {
            consumer.beginWithoutCommits();
        }

        int restarts = 0;
        for (int phase = 0; phase < 8 && restarts < 5; phase++) {
            assertThat(consumer.play(20 + random.nextInt(600)))
                    .as(() -> Json.text(consumer.last()))
                    .doesNotContain("stalled", "evicted");
            switch (random.nextInt(3)) {
                case 0 -> {
                    consumer.restartAfter(random.nextInt(100));
                    restarts++;
                }
                case 1 -> Arrays.setAll(consumer.ends, p -> consumer.ends[p] + random.nextInt(2) * random.nextInt(600));
                default -> writeAtRandom(consumer, random, 3);
            }
        }
    }

    @Test
    @Tag("slow")
    void aConsumerThatHangsOrKeepsCrashingNeedsAttentionAtOrBeforeItsRecord() {
        Seeds.range(15).forEach(seed -> playStuck(new Random(seed)));
    }

    private static void playStuck(Random random) {
        PlayedConsumer consumer = anyConsumer(random);
        writeAtRandom(consumer, random, 0.1);
        consumer.play(random.nextInt(900));
        int bad = random.nextInt(consumer.ends.length);
        consumer.badOffset = (long) consumer.ends[bad];
        consumer.ends[bad] += 1 + random.nextInt(3);
        if (random.nextBoolean()) {
            consumer.hangsIn = bad;
        } else {
            consumer.crashesIn = bad;
            consumer.restartSeconds = 1 + random.nextInt(300);
        }
        consumer.play(5400);

        assertThat(consumer.play(3600))
                .isSubsetOf(consumer.hangsIn < 0 ? List.of("stalled", "evicted") : List.of("stalled"));
        assertThat(consumer.last().problems)
                .anyMatch(problem -> problem.partition.partition() == bad && problem.offset <= consumer.badOffset);
    }

    /** Its batches take less than the poll interval. */
    private static PlayedConsumer anyConsumer(Random random) {
        List<Client> clients = List.of(Client.values());
        Client client = clients.get(random.nextInt(clients.size()));
        PlayedConsumer consumer = new PlayedConsumer(client, 1 + random.nextInt(12), random);
        consumer.readPerSecond = 1.8 + random.nextDouble() * (random.nextBoolean() ? 2 : 30);
        consumer.fetchRecords = 10 + random.nextInt(random.nextBoolean() ? 100 : 5000);
        int backlog = 1 + random.nextInt(500);
        Arrays.setAll(consumer.ends, p -> random.nextInt(backlog));
        writeAtRandom(consumer, random, 2);
        return consumer;
    }

    /** @param mostLoad the largest ratio of writes to reads */
    private static void writeAtRandom(PlayedConsumer consumer, Random random, double mostLoad) {
        double most = random.nextDouble() * mostLoad * consumer.readPerSecond / consumer.ends.length;
        Arrays.setAll(consumer.writtenPerSecond, p -> random.nextInt(4) == 0 ? 0 : random.nextDouble() * most);
    }

    private static PlayedConsumer consumer(Client client, long backlog, double writtenPerSecond) {
        PlayedConsumer consumer = new PlayedConsumer(client, 3, new Random(1));
        Arrays.fill(consumer.ends, (double) backlog);
        Arrays.fill(consumer.writtenPerSecond, writtenPerSecond);
        return consumer;
    }
}
