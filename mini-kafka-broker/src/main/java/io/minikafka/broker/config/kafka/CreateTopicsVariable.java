package io.minikafka.broker.config.kafka;

import io.minikafka.broker.config.kafka.Variables.Variable;
import java.util.List;
import java.util.Map;

/** Turns {@code KAFKA_CREATE_TOPICS} of wurstmeister's image into the setting {@code create.topics}. */
public final class CreateTopicsVariable {
    public static final String TOPICS = "KAFKA_CREATE_TOPICS";
    public static final String SEPARATOR = "KAFKA_CREATE_TOPICS_SEPARATOR";

    private CreateTopicsVariable() {}

    /** The setting, if the variable has a value. As in that image, each character of the separator separates topics. */
    public static List<Variable> of(Map<String, String> environment) {
        String topics = withoutQuotes(environment.getOrDefault(TOPICS, "").strip());
        String separators =
                withoutQuotes(environment.getOrDefault(SEPARATOR, "")).replace("\\n", "\n");
        for (char separator : (separators.isEmpty() ? "," : separators).toCharArray()) {
            topics = topics.replace(separator, ';');
        }
        return topics.isEmpty() ? List.of() : List.of(new Variable(TOPICS, "create.topics", topics));
    }

    /** Env files and the list form of Compose leave quotes in a value. */
    private static String withoutQuotes(String value) {
        return value.replaceFirst("(?s)^([\"'])(.*)\\1$", "$2");
    }
}
