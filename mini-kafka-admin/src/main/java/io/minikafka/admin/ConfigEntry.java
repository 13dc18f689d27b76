package io.minikafka.admin;

import io.minikafka.common.api.DescribeConfigs;

/** A setting of a topic, group or broker, and where its value comes from. Immutable. */
public final class ConfigEntry {
    /** Where a value comes from. */
    public enum Source {
        /** Set for the topic. */
        TOPIC("topic"),
        /** Set by the broker itself, or by the program that embeds it. */
        BROKER("broker"),
        /** In the broker's settings file. */
        FILE("file"),
        /** On the broker's command line. */
        COMMAND_LINE("command line"),
        /** The built-in default. */
        DEFAULT("default"),
        /** A source that only a newer broker knows. */
        UNKNOWN(""),
        /** In a variable of the broker's environment. */
        ENVIRONMENT("environment"),
        /** Set for this broker while it ran. */
        DYNAMIC_BROKER("dynamic broker"),
        /** Set for all brokers while they ran. */
        DYNAMIC_DEFAULT("dynamic default"),
        /** Set for the group. */
        GROUP("group");

        private final String wireName;

        Source(String wireName) {
            this.wireName = wireName;
        }

        static Source of(String wireName) {
            return Values.constant(values(), source -> source.wireName.equals(wireName), UNKNOWN);
        }
    }

    private final DescribeConfigs.Entry told;

    ConfigEntry(DescribeConfigs.Entry told) {
        this.told = told;
    }

    public String name() {
        return told.name;
    }

    /** As text, in the unit that the documentation names. Empty if it is sensitive. */
    public String value() {
        return told.value;
    }

    /** The value without a setting of its own; for a topic the broker's setting. Empty if there is none. */
    public String defaultValue() {
        return told.defaultValue;
    }

    public Source source() {
        return Source.of(told.source);
    }

    /** Whether {@link Admin#alterConfigs} or {@link Admin#alterBrokerConfigs} refuses it. */
    public boolean isReadOnly() {
        return told.readOnly;
    }

    /** Whether nobody may see the value, for example because it is a password. */
    public boolean isSensitive() {
        return told.isSensitive();
    }

    /** The meaning of the setting, in a sentence. */
    public String documentation() {
        return told.doc;
    }

    @Override
    public String toString() {
        return name() + "=" + value() + " (" + source() + ")";
    }
}
