package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.minikafka.doubles.BrokerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Fails any test in which a broker of this process sends an error that Kafka's clients do not handle in that API. JUnit finds it as a
 * service. {@link BrokerProcess} does the same for other processes.
 */
public final class OnlyHandledErrors extends AppenderBase<ILoggingEvent>
        implements BeforeEachCallback, AfterEachCallback {
    private static final String LOGGER = "io.minikafka.broker.kafka.KafkaCall";

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    @Override
    public void beforeEach(ExtensionContext test) {
        start();
        ((Logger) LoggerFactory.getLogger(LOGGER)).addAppender(this);
    }

    @Override
    public void afterEach(ExtensionContext test) {
        ((Logger) LoggerFactory.getLogger(LOGGER)).detachAppender(this);
        List<String> logged = new ArrayList<>();
        lines.drainTo(logged);
        assertThat(logged).noneMatch(line -> line.contains(BrokerProcess.UNHANDLED_ERROR));
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    /** Forgets an error that a test has caused on purpose, and returns its line. */
    static String take() {
        Logger logger = (Logger) LoggerFactory.getLogger(LOGGER);
        return ((OnlyHandledErrors) logger.iteratorForAppenders().next()).lines.remove();
    }
}
