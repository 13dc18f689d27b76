package io.minikafka.nativeinput;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Predicate;

/** The content of a {@code reachability-metadata.json}, in the format of GraalVM 25. */
final class Metadata {
    private final ObjectMapper mapper = new ObjectMapper();
    private final ObjectNode root = mapper.createObjectNode();
    private final ArrayNode types = root.putArray("reflection");
    private final ArrayNode resources = root.putArray("resources");

    /** A class that can be found by its name, and whose members can be listed. Only those that are added can be used. */
    static final class Entry {
        private final ClassFacts type;
        private final ObjectNode json;

        private Entry(ClassFacts type, ObjectNode json) {
            this.type = type;
            this.json = json;
        }

        /** The entry counts once this class is initialized, and adds nothing to an executable that never uses it. */
        Entry when(String reached) {
            json.putObject("condition").put("typeReached", reached);
            return this;
        }

        Entry fields(Predicate<String> wanted) {
            type.fields().stream()
                    .filter(wanted)
                    .forEach(name -> json.withArray("fields").addObject().put("name", name));
            return this;
        }

        /** Constructors count as methods. */
        Entry methods(Predicate<ClassFacts.Method> wanted) {
            type.methods().stream().filter(wanted).forEach(method -> {
                ObjectNode member = json.withArray("methods").addObject().put("name", method.name());
                method.parameters().forEach(member.putArray("parameterTypes")::add);
            });
            return this;
        }

        Entry serializable() {
            json.put("serializable", true);
            return this;
        }

        Entry accessibleFromC() {
            json.put("jniAccessible", true);
            return this;
        }
    }

    Entry add(ClassFacts type) {
        return new Entry(type, types.addObject().put("type", type.name()));
    }

    void addResource(String name) {
        resources.addObject().put("glob", name);
    }

    byte[] toJson() throws JsonProcessingException {
        return mapper.writerWithDefaultPrettyPrinter().writeValueAsBytes(root);
    }
}
