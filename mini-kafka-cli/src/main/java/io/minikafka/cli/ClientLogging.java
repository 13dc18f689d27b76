package io.minikafka.cli;

import java.util.Arrays;
import java.util.Locale;

/**
 * Sets what the clients log. Commands report an error in one line, so the warnings of a client are only shown with {@code
 * --verbose}, or if {@code MINI_KAFKA_LOG_LEVEL} sets a level. {@code consume --follow} and {@code queues work} outlast a
 * broker, so they say when they lose it and find it again.
 */
final class ClientLogging {
    private ClientLogging() {}

    /** Must be called before the first logger is created. */
    static void set(String[] args) {
        String asked = System.getenv("MINI_KAFKA_LOG_LEVEL");
        boolean isDemoConsumer = args.length > 0 && args[0].startsWith("demo-"); // the demo keeps its log in a file
        boolean shows = isDemoConsumer || Arrays.asList(args).contains("--verbose");
        String level = asked != null ? asked : shows ? "WARN" : "OFF";
        String connectionLevel = asked == null && follows(args) ? "INFO" : level;
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", level.toLowerCase(Locale.ROOT));
        System.setProperty(
                "org.slf4j.simpleLogger.log.io.minikafka.common.client.ConnectionWarnings",
                connectionLevel.toLowerCase(Locale.ROOT));
        System.setProperty(
                "logback.configurationFile",
                "logback-cli.xml"); // for class paths with Logback; the runnable jar has none
        System.setProperty("mini.kafka.log.level", level.toUpperCase(Locale.ROOT));
        System.setProperty("mini.kafka.connection.log.level", connectionLevel.toUpperCase(Locale.ROOT));
    }

    private static boolean follows(String[] args) {
        if (args.length > 1 && args[0].equals("queues") && args[1].equals("work")) {
            return true;
        }
        return args.length > 0
                && args[0].equals("consume")
                && Arrays.stream(args).anyMatch(arg -> arg.equals("--follow") || arg.matches("-f[a-z]*"));
    }
}
