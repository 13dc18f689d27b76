package io.minikafka.broker.config;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import org.slf4j.LoggerFactory;

/**
 * Prints the log as JSON Lines, with the field names of Logstash. The lines are ASCII, so no locale can damage them.
 *
 * <p>Threads: any; each line is one write to its stream.
 */
final class JsonLog extends AppenderBase<ILoggingEvent> {
    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    private final PrintStream target;

    JsonLog(PrintStream target) {
        this.target = target;
    }

    /** Replaces the log on the console. Whatever else the process prints, such as the ready line, becomes JSON, too. */
    static void replaceConsole() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        for (Iterator<Appender<ILoggingEvent>> all = root.iteratorForAppenders(); all.hasNext(); ) {
            Appender<ILoggingEvent> appender = all.next();
            if (appender instanceof ConsoleAppender) {
                root.detachAppender(appender);
            }
        }
        JsonLog log = new JsonLog(System.err);
        log.setContext(root.getLoggerContext());
        log.start();
        root.addAppender(log);
        System.setOut(new JsonLog(System.out).asStream("INFO", "stdout"));
        System.setErr(log.asStream("ERROR", "stderr"));
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> root.error("Thread {} has ended by a failure", thread.getName(), failure));
    }

    @Override
    protected void append(ILoggingEvent event) {
        print(
                event.getInstant(),
                event.getLevel().toString(),
                event.getLoggerName(),
                event.getFormattedMessage(),
                ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }

    /** A stream that makes an entry of each line. */
    PrintStream asStream(String level, String logger) {
        OutputStream lines = new OutputStream() {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream(); // guarded by the PrintStream

            @Override
            public void write(int next) {
                if (next == '\n') {
                    print(Instant.now(), level, logger, line.toString(StandardCharsets.UTF_8), "");
                    line.reset();
                } else if (next != '\r') {
                    line.write(next);
                }
            }
        };
        return new PrintStream(lines, true, StandardCharsets.UTF_8);
    }

    private void print(Instant time, String level, String logger, String message, String stackTrace) {
        ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        try (JsonGenerator out = JSON.createGenerator(line)) {
            out.writeStartObject();
            out.writeStringField("@timestamp", TIME.format(time));
            out.writeStringField("level", level);
            out.writeStringField("thread_name", Thread.currentThread().getName());
            out.writeStringField("logger_name", logger);
            out.writeStringField("message", message);
            if (!stackTrace.isEmpty()) {
                out.writeStringField("stack_trace", stackTrace);
            }
            out.writeEndObject();
            out.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: it writes to memory
        }
        target.write(line.toByteArray(), 0, line.size());
        target.flush();
    }
}
