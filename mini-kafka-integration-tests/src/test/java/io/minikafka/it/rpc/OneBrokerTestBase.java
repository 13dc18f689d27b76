package io.minikafka.it.rpc;

import static io.minikafka.it.BrokerTestBase.assertServes;
import static io.minikafka.it.BrokerTestBase.awaitGroups;
import static io.minikafka.it.BrokerTestBase.createTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One broker with one event loop for all tests of a class. Each test gets a new connection and an empty topic {@code orders}. */
@Timeout(60)
abstract class OneBrokerTestBase {
    private static final int MAX_FRAME = 10_000_000;

    private static Broker broker;

    RawClient client;

    @BeforeAll
    static void startBroker(@TempDir Path folder) throws IOException {
        broker = TestBroker.start(
                folder,
                "num.network.threads=1",
                "offsets.topic.num.partitions=1",
                "socket.request.max.bytes=" + MAX_FRAME);
        try (RawClient first = connect()) {
            awaitGroups(first);
        }
    }

    @AfterAll
    static void nothingLeaks() {
        broker.close();
        LeakPresenceDetector.check();
    }

    static RawClient connect() throws IOException {
        return new RawClient(broker.address());
    }

    @BeforeEach
    final void createOrders() throws IOException {
        client = connect();
        createTopic(client, "orders", 1);
    }

    @AfterEach
    final void theNextClientIsServed() throws IOException {
        client.close();
        try (RawClient next = connect()) {
            assertServes(next);
            assertThat(next.call("deleteTopics", "{topics:['orders']}").result().findValues("error"))
                    .isEmpty();
        }
    }
}
