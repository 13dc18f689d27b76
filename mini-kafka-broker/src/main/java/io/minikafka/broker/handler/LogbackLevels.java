package io.minikafka.broker.handler;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.api.DescribeConfigs.Entry;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Logback's loggers at one moment, with Kafka's names for the root and for the levels. Only loaded if Logback writes the log. */
final class LogbackLevels {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LogLevels.class);

    private static final String ROOT = "root";

    /** Logback has nothing above ERROR, so FATAL turns a logger off. */
    private static final String FATAL = "FATAL";

    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", FATAL);

    /** Clients cannot add loggers, because Logback keeps each for ever. */
    private final Map<String, Logger> loggers = new LinkedHashMap<>();

    LogbackLevels() {
        for (Logger logger : ((LoggerContext) LoggerFactory.getILoggerFactory()).getLoggerList()) {
            loggers.put(logger.getName().equals(Logger.ROOT_LOGGER_NAME) ? ROOT : logger.getName(), logger);
        }
    }

    List<Entry> describe() {
        return loggers.entrySet().stream()
                .map(logger -> entry(logger.getKey(), logger.getValue()))
                .toList();
    }

    private Entry entry(String name, Logger logger) {
        ConfigSource source = logger.getLevel() == null ? ConfigSource.DEFAULT : ConfigSource.BROKER;
        String parent = name.substring(0, Math.max(0, Math.max(name.lastIndexOf('.'), name.lastIndexOf('$'))));
        String inherited = name.equals(ROOT) ? "" : level(loggers.getOrDefault(parent, loggers.get(ROOT)));
        return new Entry(
                name, level(logger), inherited, source.wireName(), false, "string", "The least level that is logged");
    }

    private static String level(Logger logger) {
        return logger.getEffectiveLevel().equals(Level.OFF)
                ? FATAL
                : logger.getEffectiveLevel().toString();
    }

    /** @throws BrokerException if {@link #apply} could not make all changes */
    void check(Map<String, String> set, List<String> unset) {
        set.forEach((name, level) -> {
            requireLogger(name);
            if (!LEVELS.contains(level.toUpperCase(Locale.ROOT))) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_CONFIG,
                        "the level of " + name + " is \"" + level + "\"; allowed: " + String.join(", ", LEVELS));
            }
        });
        for (String name : unset) {
            requireLogger(name);
            if (name.equals(ROOT) || set.containsKey(name)) {
                throw BrokerException.ofElement(
                        ErrorCode.KAFKA_INVALID_REQUEST,
                        "the level of " + name + " cannot be removed: "
                                + (name.equals(ROOT) ? "other loggers inherit it" : "the request also sets it"));
            }
        }
    }

    private void requireLogger(String name) {
        if (!loggers.containsKey(name)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_CONFIG,
                    "there is no logger " + name + "; "
                            + Nearest.hint(
                                    name, loggers.keySet(), "allowed: root, or one such as io.minikafka.broker"));
        }
    }

    void apply(Map<String, String> set, List<String> unset) {
        set.forEach((name, level) -> {
            LOG.warn("Logger {} has the level {} until the broker stops", name, level);
            loggers.get(name).setLevel(Level.toLevel(level, Level.OFF));
        });
        for (String name : unset) {
            LOG.warn("Logger {} inherits its level until the broker stops", name);
            loggers.get(name).setLevel(null);
        }
    }
}
