package io.minikafka.it.streams;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker in this process, with the input and output topics of a {@link SummingApplication}. */
@Timeout(180)
abstract class StreamsTestBase {
    @TempDir
    Path folder;

    Broker broker;
    SummingApplication application;

    @BeforeEach
    final void startBroker() throws Exception {
        broker = TestBroker.start(
                folder.resolve("data"), "offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1");
        application = new SummingApplication(TestBroker.addressOf(broker), folder);
        application.createTopics();
    }

    @AfterEach
    final void stopBroker() {
        try {
            application.close();
        } finally {
            broker.close();
        }
    }
}
