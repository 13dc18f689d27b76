package io.minikafka.broker.config;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.Map;

/** The setting {@code log.format}. It concerns the whole process, so only {@code Main} obeys it. */
public final class LogFormat {
    static final Key<String> KEY = new Key<>(
            "log.format",
            "text",
            Parser.oneOf("text", "json"),
            "Format of the broker's log output, including the line that reports it as ready. With json, each line is a JSON object");

    private LogFormat() {}

    /** To be called before the other settings are checked, so that their errors have this format, too. */
    public static void use(Map<String, String> properties) {
        if (properties.getOrDefault(KEY.name(), "").strip().equals("json")) {
            JsonLog.replaceConsole();
        }
    }
}
