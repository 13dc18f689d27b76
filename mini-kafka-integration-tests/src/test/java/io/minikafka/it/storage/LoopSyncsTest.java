package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Which thread syncs the journal on a fast disk. The fsyncs of {@link FaultyDisk} take no time. */
@Tag("quick")
@DisabledIfSystemProperty(named = "minikafka.syncDelayMs", matches = ".+", disabledReason = "it needs a fast disk")
final class LoopSyncsTest extends BrokerTestBase {
    private final FaultyDisk disk = new FaultyDisk();
    private final AtomicReference<String> syncing = new AtomicReference<>("");
    private final CompletableFuture<Void> recovery = new CompletableFuture<>();
    private RawClient client;

    @BeforeEach
    void startWithTopics() throws IOException {
        start(disk, "num.network.threads=2");
        client = connect();
        createTopic(client, "orders", 1, "{}");
        createTopic(client, "cached", 1, "{'flush.policy':'os'}");
    }

    @AfterEach
    void recover() {
        recovery.complete(null);
    }

    @Test
    void aCommitIsSyncedByTheThreadThatAppendsIt() {
        disk.onForce(_ -> syncing.set(Thread.currentThread().getName()));
        AtomicInteger offset = new AtomicInteger();

        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            String partition = "{topic:'orders',partition:0,offset:" + offset.incrementAndGet() + "}";
            client.await(client.send("offsetCommit", "{groupId:'g',partitions:[" + partition + "]}"));
            return syncing.get().startsWith("mini-kafka-groups");
        });

        assertThat(offset).as("the disk has to prove fast first").hasValueGreaterThan(100);
    }

    @Test
    void aDiskThatHangsHoldsOnlyTheLoopThatSyncsIt() throws Exception {
        RawClient ofOtherLoop = connect();
        disk.onForce(_ -> {
            if (Thread.currentThread().getName().startsWith("mini-kafka-io")) {
                syncing.set("a loop");
                recovery.join();
            }
        });
        FutureTask<Long> held = new FutureTask<>(() -> {
            long offset = -1;
            while (syncing.get().isEmpty()) {
                offset = offsetOf(client, produce(client, "orders"));
            }
            return offset;
        });
        Thread.ofPlatform().daemon().start(held);
        await().until(() -> !syncing.get().isEmpty());

        long behind = produce(ofOtherLoop, "orders");
        ofOtherLoop.await(produce(ofOtherLoop, "cached"));

        assertThat(ofOtherLoop.isAnswered(behind)).isFalse();
        recovery.complete(null);
        assertThat(offsetOf(ofOtherLoop, behind)).isEqualTo(held.get() + 1);
    }

    private static long produce(RawClient client, String topic) throws IOException {
        return client.send("produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[{value:'v'}]}]}");
    }

    private static long offsetOf(RawClient client, long produce) throws IOException {
        return client.await(produce).result().at("/partitions/0/baseOffset").asLong();
    }
}
