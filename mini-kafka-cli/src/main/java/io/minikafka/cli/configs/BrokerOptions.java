package io.minikafka.cli.configs;

import picocli.CommandLine.Option;

/** The options with which a {@code configs} command is about brokers or a group, not about a topic. */
final class BrokerOptions {
    @Option(
            names = "--broker",
            description = "The settings of brokers, in place of a topic's. A change is for all brokers.")
    boolean settings;

    @Option(
            names = "--broker-id",
            paramLabel = "ID",
            description = "The settings, or the loggers, of this broker only.")
    Integer id; // null if it is not given

    @Option(
            names = "--loggers",
            description = "The log levels of a broker, for example root=DEBUG. A change lasts until it stops.")
    boolean loggers;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The configs of a group, such as a queue, in place of a topic's. It need not exist.")
    String group; // null if it is not given

    boolean isGiven() {
        return settings || loggers || id != null;
    }
}
