package io.minikafka.it.queue;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the jobs are scripts for sh")
final class DeadLettersOfOneBrokerTest extends DeadLetterScenarios {
    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        broker = TestBroker.start(
                data, SETTINGS.entrySet().stream().map(Object::toString).toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Override
    String address() {
        return TestBroker.addressOf(broker);
    }

    @Override
    void awaitMetadata() {}
}
