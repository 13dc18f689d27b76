package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ListenerConfigTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(Listener.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void capturesTheLog() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void releasesTheLog() {
        logger.detachAppender(log);
    }

    @Test
    void eachSettingThatIsOverriddenHasAWarning() {
        config("enable.auto.commit", true).ofConsumer();
        config("max.poll.records", 51).ofConsumer();
        config("share.acknowledgement.mode", "implicit").ofShareConsumer();
        config("share.acquire.mode", "batch_optimized").ofShareConsumer();

        assertThat(log.list)
                .extracting(event -> event.getFormattedMessage().replaceAll(", because .*", ""))
                .containsExactly(
                        "the listener of group g ignores enable.auto.commit=true and uses false",
                        "the listener of group g ignores max.poll.records=51 and uses 50",
                        "the listener of group g ignores share.acknowledgement.mode=implicit and uses explicit",
                        "the listener of group g ignores share.acquire.mode=batch_optimized and uses record_limit");
    }

    @Test
    void defaultsAndValuesThatAreObeyedHaveNoWarning() {
        config("enable.auto.commit", false).ofConsumer();
        config("max.poll.records", 50).ofConsumer();
        config("share.acquire.mode", "RECORD_LIMIT").ofShareConsumer();

        assertThat(log.list).isEmpty();
    }

    private static ListenerConfig config(String name, Object value) {
        return new ListenerConfig(Map.of("group.id", "g", name, value), 100, false);
    }
}
