package io.minikafka.broker.topic.config;

/** Where the value of a setting comes from. */
public enum ConfigSource {
    /** Set for the topic. */
    TOPIC("topic"),
    /** Set for the group. */
    GROUP("group"),
    /** Set for this broker while it ran. */
    DYNAMIC_BROKER("dynamic broker"),
    /** Set for all brokers while they ran. */
    DYNAMIC_DEFAULT("dynamic default"),
    /** Set by the program that runs the broker inside its own process. */
    BROKER("broker"),
    FILE("file"),
    ENVIRONMENT("environment"),
    COMMAND_LINE("command line"),
    /** Nobody has set it. */
    DEFAULT("default");

    private final String wireName;

    ConfigSource(String wireName) {
        this.wireName = wireName;
    }

    public String wireName() {
        return wireName;
    }
}
