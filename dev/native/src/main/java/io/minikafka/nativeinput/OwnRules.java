package io.minikafka.nativeinput;

import java.util.regex.Pattern;

/** The metadata of Mini Kafka's classes. Generated code reads and writes its messages, so they need almost none. */
final class OwnRules {
    private static final Pattern PLUGIN =
            Pattern.compile("io\\.minikafka\\..*\\.(Serializer|Deserializer|Partitioner)");

    private final Classes classes;
    private final Metadata metadata;

    OwnRules(Classes classes, Metadata metadata) {
        this.classes = classes;
        this.metadata = metadata;
    }

    void apply(ClassFacts type) {
        if (!type.name().startsWith("io.minikafka.")) {
            return;
        }
        // Commands and their options, and whatever Jackson may bind one day.
        if (type.annotations().stream().anyMatch(OwnRules::isBinding)) {
            metadata.add(type)
                    .fields(field -> true)
                    .methods(method -> method.isConstructor()
                            || method.annotations().stream().anyMatch(OwnRules::isBinding));
            type.annotationValues().stream()
                    .sorted()
                    .flatMap(converter -> classes.find(converter).stream())
                    .forEach(converter -> metadata.add(converter).methods(ClassFacts.Method::isConstructor));
        }
        // The request log shows these.
        if (type.name().startsWith("io.minikafka.wire.message.")) {
            metadata.add(type).fields(field -> true);
        }
        // Settings name these.
        if (classes.inherits(type, PLUGIN)) {
            metadata.add(type)
                    .methods(method ->
                            method.isConstructor() && method.parameters().isEmpty());
        }
    }

    private static boolean isBinding(String annotation) {
        return annotation.startsWith("picocli.") || annotation.startsWith("com.fasterxml.jackson.");
    }
}
