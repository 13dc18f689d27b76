package io.minikafka.broker.config;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class JsonLogTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final JsonLog log = new JsonLog(new PrintStream(printed, false, US_ASCII));

    private Map<String, String> logged(String text, Throwable failure) throws IOException {
        printed.reset();
        log.append(new LoggingEvent(
                "", new LoggerContext().getLogger("a.B"), Level.WARN, "{}", failure, new Object[] {text}));
        assertThat(printed.toString(US_ASCII)).hasLineCount(1).endsWith("}\n");
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(printed.toString(US_ASCII))) {
            json.nextToken();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                fields.put(name, json.nextTextValue());
            }
        }
        return fields;
    }

    @Test
    void aStackTraceIsAFieldOfItsLine() throws IOException {
        Map<String, String> fields = logged("it failed", new IllegalStateException("outer", new IOException("inner")));

        assertThat(fields)
                .containsEntry("level", "WARN")
                .containsEntry("logger_name", "a.B")
                .containsEntry("message", "it failed");
        assertThat(fields.get("@timestamp")).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
        assertThat(fields.get("stack_trace"))
                .contains("IllegalStateException: outer", "\tat ", "Caused by: java.io.IOException: inner");
    }

    @Test
    void anyTextStaysTheMessageOfOneLine() throws IOException {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(20, 0, round % 2 == 0 ? 128 : 1 << 16).forEach(next -> text.append((char) next));

            assertThat(logged(text.toString(), null))
                    .as("seed " + seed)
                    .containsEntry("message", text.toString())
                    .doesNotContainKey("stack_trace");
        }
    }
}
