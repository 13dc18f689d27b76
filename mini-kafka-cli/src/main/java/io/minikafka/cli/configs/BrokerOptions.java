package io.minikafka.cli.configs;

import picocli.CommandLine.Option;

/** The options with which a {@code configs} command is about brokers or a group, not about a topic. */
final class BrokerOptions {
    @Option(
            names = "--broker",
            description = "Selects the broker settings instead of a topic's configs. A change applies to all brokers.")
    boolean settings;

    @Option(
            names = "--broker-id",
            paramLabel = "ID",
            description = "Selects the settings or the loggers of this broker only.")
    Integer id; // null if it is not given

    @Option(
            names = "--loggers",
            description =
                    "Selects the log levels of a broker, for example root=DEBUG. A change lasts until the broker stops.")
    boolean loggers;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description =
                    "Selects the configs of a group, such as a queue, instead of a topic's. The group need not exist yet.")
    String group; // null if it is not given

    boolean isGiven() {
        return settings || loggers || id != null;
    }
}
