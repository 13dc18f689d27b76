package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class LoggingSetupTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void aClientCannotForgeALineOfTheLog() {
        LoggingSetup setup = new LoggingSetup();
        setup.setContext(context);
        setup.configure(context);

        assertOneLine();
    }

    @Test
    void norWithACopyOfTheExample() throws JoranException {
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(Path.of("..", "config", "logback.xml").toFile());

        assertOneLine();
    }

    private void assertOneLine() {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        ConsoleAppender<ILoggingEvent> standardError =
                (ConsoleAppender<ILoggingEvent>) root.iteratorForAppenders().next();
        Object[] clientId = {"a\n2026-12-31 INFO audit: {\"event\":\"login\"}\033[2J"};

        byte[] line =
                standardError.getEncoder().encode(new LoggingEvent("", root, Level.INFO, "Closing {}", null, clientId));

        assertThat(new String(line, StandardCharsets.UTF_8))
                .endsWith("Closing a?2026-12-31 INFO audit: {\"event\":\"login\"}?[2J" + System.lineSeparator());
    }
}
