package io.minikafka.it.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.FaultyNetwork;
import io.minikafka.it.NetworkFaults;
import io.minikafka.it.NetworkFaults.Weather;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.Seeds;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Producers write through a network that loses, repeats and delays requests and answers and cuts connections.
 */
@Timeout(300)
final class FaultyNetworkTest {
    private static final int RECORDS = 40;
    private static final int REQUEST_TIMEOUT_MS = SendingProducers.REQUEST_TIMEOUT_MS;

    @TempDir
    private static Path folder;

    private static Broker broker;

    static LongStream seeds() {
        return Seeds.range(5).stream();
    }

    @BeforeAll
    static void startTheBroker() throws IOException {
        broker = TestBroker.start(folder.resolve("data"), "offsets.topic.num.partitions=1");
    }

    @AfterAll
    static void stopTheBroker() {
        broker.close();
        LeakPresenceDetector.check();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyRecordIsThereOnceAtItsOffsetAndInOrder(long seed) throws Exception {
        SentRecords sent = sendThroughABadNetwork("orders-" + seed, seed, 60_000, REQUEST_TIMEOUT_MS * 3 / 2);

        assertThat(sent.failedCount()).as("seed %s", seed).isZero();
    }

    /** Then nobody knows what became of those records; but they may not be written twice, nor after later ones. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void recordsThatAreGivenUpAreThereAtMostOnceAndInOrder(long seed) throws Exception {
        sendThroughABadNetwork("urgent-orders-" + seed, ~seed, 3 * REQUEST_TIMEOUT_MS, 5 * REQUEST_TIMEOUT_MS);
    }

    private static SentRecords sendThroughABadNetwork(
            String topic, long seed, int deliveryTimeoutMs, int longestDelayMs) throws Exception {
        Random random = NetworkFaults.random(seed);
        Weather weather = Weather.of(random, longestDelayMs);
        SendingProducers producers = new SendingProducers(topic, RECORDS);
        try (RawClient client = new RawClient(broker.address())) {
            BrokerTestBase.createTopic(client, topic, SendingProducers.PARTITIONS, "{'segment.bytes':'4000'}");
            try (FaultyNetwork network = FaultyNetwork.start(broker::address, weather, random.nextLong())) {
                producers.start(network.address(), random, deliveryTimeoutMs);
                producers.end();
                System.out.println(topic + ": " + network + "; " + producers.sent());
            }
            producers.check(client, "seed " + seed);
        }
        return producers.sent();
    }
}
