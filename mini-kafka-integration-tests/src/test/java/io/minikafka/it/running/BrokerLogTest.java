package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What an operator finds in the log of a broker. */
final class BrokerLogTest extends BrokerTestBase {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.minikafka.broker");
    private final Level level = logger.getLevel();
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();

    @BeforeEach
    void listen() {
        events.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(events);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(events);
        logger.setLevel(level);
    }

    private List<String> logged() {
        return List.copyOf(events.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void tellsOfTheStartAndOfTopicsAndConfigsThatChange() throws IOException {
        start();
        RawClient client = connect();
        createTopic(client, "orders", 2, "{'retention.ms':'5000'}");
        client.call(
                "alterConfigs", "{topics:[{name:'orders',set:{'cleanup.policy':'compact'},unset:['retention.ms']}]}");
        client.call("createPartitions", "{topics:[{name:'orders',partitions:3}]}");
        client.call("deleteTopics", "{topics:['orders']}");

        assertThat(logged())
                .anySatisfy(line -> assertThat(line)
                        .startsWith("Started broker 1 ")
                        .contains(broker().clusterId(), ":" + broker().address().getPort(), folder.toString()))
                .containsSubsequence(
                        "Topic orders was created with 2 partitions, retention.ms=5000",
                        "Topic orders has new configs: cleanup.policy=compact (not set before), retention.ms not set"
                                + " (5000 before)",
                        "Topic orders has 3 partitions now, 2 before",
                        "Topic orders was deleted");
    }
}
