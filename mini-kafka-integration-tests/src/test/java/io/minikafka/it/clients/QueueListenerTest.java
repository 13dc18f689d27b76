package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class QueueListenerTest extends ListenerTestBase {
    @BeforeEach
    void createsTheQueue() throws Exception {
        admin.createTopic(name + "-dead", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        configure("errors.deadletterqueue.topic.name", name + "-dead");
        configure("share.auto.offset.reset", "earliest");
    }

    @Test
    void aSlowJobKeepsItsLockAndHoldsBackOnlyItsKey() throws IOException {
        configure("share.record.lock.duration.ms", "3000");
        produce(0, "slow", "slow", "a", "b");
        Listener listener =
                start(queue("share.acknowledgement.mode", "implicit").concurrency(2), record -> {
                    assertThat(record.deliveryCount()).contains((short) 1);
                    if (record.key().equals("slow")) {
                        gate.await();
                    }
                });
        awaitHandled(2L, 3L);

        throughout(Duration.ofMillis(3500), () -> assertThat(begun).hasSize(3));
        produce(0, "c");
        awaitHandled(2L, 3L, 4L);
        gate.countDown();

        awaitFinishedBelow(5);
        assertThat(handled).containsExactly(2L, 3L, 4L, 0L, 1L);
        assertThat(listener.metrics()).isNotEmpty();
    }

    @Test
    void aClosingListenerFinishesTheJobsThatItHasTaken() throws InterruptedException {
        produce(0, "slow", "slow", "a");
        CompletableFuture<Listener> self = new CompletableFuture<>();
        self.complete(start(queue().concurrency(3), record -> {
            if (record.key().equals("a")) {
                self.join().close();
                gate.countDown();
            }
            gate.await();
        }));

        self.join().await();

        assertThat(handled).containsExactlyInAnyOrder(0L, 1L, 2L);
        awaitFinishedBelow(3);
    }

    @Test
    void aBusyListenerLeavesTheOtherJobsToOtherWorkers() {
        produce(0, "slow", "a", "b");
        start(queue());
        eventually(() -> assertThat(begun).containsExactly(0L));

        start(queue());

        awaitHandled(1L, 2L);
    }

    @Test
    void aFailingJobStopsTheListenerAndLosesOneDelivery() {
        produce(0, "bad");
        List<Short> deliveries = new CopyOnWriteArrayList<>();

        Listener listener =
                start(queue("fetch.max.wait.ms", "2000").concurrency(2).retries(1, Duration.ofMillis(100)));
        assertThatThrownBy(listener::await).hasCause(failure);
        assertThat(begun).containsExactly(0L, 0L);
        start(queue(), record -> deliveries.add(record.deliveryCount().orElseThrow()));

        awaitFinishedBelow(1);
        assertThat(deliveries).containsExactly((short) 2);
    }

    @Test
    void aSkippedJobIsADeadLetterWithItsReason() throws IOException {
        produce(0, "bad", "a");

        start(queue().retries(0, Duration.ZERO).skipFailed((record, thrown) -> {}));

        awaitFinishedBelow(2);
        assertThat(begun).containsExactly(0L, 1L);
        assertThat(deadLetters()).contains(failure.toString());
    }

    @Test
    void aReleasedJobComesAgainUntilTheDeliveryLimit() throws IOException {
        configure("share.delivery.count.limit", "3");
        produce(0, "bad");

        start(queue().concurrency(2).retries(0, Duration.ZERO).releaseFailed((record, thrown) -> {}));

        awaitFinishedBelow(1);
        assertThat(begun).containsExactly(0L, 0L, 0L);
        assertThat(deadLetters()).contains(failure.toString());
    }

    @Test
    void anUnreadableJobStopsTheListenerUnlessItIsSkipped() throws IOException {
        produce(0, "bad", "a");
        List<Long> skipped = new CopyOnWriteArrayList<>();

        assertThatThrownBy(start(strict(queue()))::await).hasCauseInstanceOf(RecordDeserializationException.class);
        start(strict(queue()).skipUnreadable(unreadable -> skipped.add(unreadable.offset())));

        awaitFinishedBelow(2);
        assertThat(skipped).containsExactly(0L);
        assertThat(deadLetters()).contains("\"bad\"");
    }

    @Test
    void theJobsBehindAnUnreadableOneKeepTheOrderOfTheirKeys() {
        produce(0, "slow", "bad", "slow", "a");

        start(strict(queue()).concurrency(4).skipUnreadable(unreadable -> {}));

        throughout(Duration.ofMillis(300), () -> assertThat(begun).containsExactlyInAnyOrder(0L, 3L));
        gate.countDown();
        awaitFinishedBelow(4);
    }

    @Test
    void aJobWhoseLockIsLostComesAgainAfterItsRunningHandler() {
        produce(0, "slow");
        start(queue().concurrency(2));
        eventually(() -> assertThat(begun).isNotEmpty());

        duringAnOutage(() -> {});
        produce(0, "a");
        awaitHandled(1L);
        gate.countDown();

        awaitFinishedBelow(2);
        assertThat(begun).containsExactly(0L, 1L, 0L);
    }

    private ListenerBuilder<String, String> queue(String... more) {
        return Listener.forQueue(settings(more), name);
    }

    private void configure(String key, String value) throws IOException {
        assertThat(call("alterConfigs", "{groups:[{name:'$',set:{'" + key + "':'" + value + "'}}]}"))
                .doesNotContain("\"error\"");
    }

    private void awaitFinishedBelow(long offset) {
        eventually(() -> assertThat(call("describeQueues", "{groups:['$']}")).contains("\"startOffset\":" + offset));
    }

    private String deadLetters() throws IOException {
        try (RawClient client = connect()) {
            return BrokerTestBase.fetchJson(client, name + "-dead", 0, 0).toString();
        }
    }

    private String call(String method, String params) throws IOException {
        try (RawClient client = connect()) {
            return client.call(method, params.replace("$", name)).result().toString();
        }
    }
}
