package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One JSON object of a specification. Every mistake causes an {@link IllegalArgumentException} that says where it is.
 *
 * @param place the file, followed by the names of the class and the field
 */
record SpecNode(String place, JsonNode json) {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    static SpecNode read(Path file) throws IOException {
        try {
            return new SpecNode(file.getFileName().toString(), MAPPER.readTree(file.toFile()));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(file.getFileName() + ": " + e.getMessage(), e);
        }
    }

    void require(boolean condition, String mistake) {
        if (!condition) {
            throw new IllegalArgumentException(place + ": " + mistake);
        }
    }

    /** Refuses all keys but the given ones, which are separated by spaces. */
    void allowOnly(String keys) {
        List<String> allowed = List.of(keys.split(" "));
        json.fieldNames()
                .forEachRemaining(key -> require(allowed.contains(key), "unknown key " + key + "; allowed: " + keys));
    }

    /** Refuses the first key in combination with any of the others. */
    void exclude(String key, String... others) {
        for (String other : others) {
            require(!has(key) || !has(other), key + " contradicts " + other);
        }
    }

    /** Refuses the key unless its precondition is met. */
    void needs(String key, boolean isMet, String precondition) {
        require(!has(key) || isMet, key + " needs " + precondition);
    }

    boolean has(String key) {
        return json.has(key);
    }

    boolean flag(String key) {
        needs(key, json.path(key).booleanValue(), "the value true");
        return has(key);
    }

    String text(String key) {
        require(json.path(key).isTextual(), key + " must be a string");
        return json.get(key).asText();
    }

    String text(String key, String absent) {
        return has(key) ? text(key) : absent;
    }

    /** The strings of a key that has one string or a list of them; none if the key is absent. */
    List<String> texts(String key) {
        if (!json.path(key).isArray()) {
            return has(key) ? List.of(text(key)) : List.of();
        }
        needs(key, json.get(key).valueStream().allMatch(JsonNode::isTextual), "strings");
        return json.get(key).valueStream().map(JsonNode::asText).toList();
    }

    /** The paragraphs and list items of {@code about}, as Markdown. */
    String about() {
        return String.join("\n\n", texts("about")).replace("\n\n- ", "\n- ");
    }

    /** The name of a hand-written static method, if the key is present. */
    Optional<String> method(String key) {
        needs(key, text(key, "").matches("[A-Z]\\w*\\.\\w+"), "a name of the form Class.method");
        return has(key) ? Optional.of(text(key)) : Optional.empty();
    }

    /** The elements of a list; none if the key is absent. No two of them may have the same name. */
    List<SpecNode> list(String key) {
        needs(key, json.path(key).isArray(), "a list");
        Set<String> names = new HashSet<>();
        List<SpecNode> elements = new ArrayList<>();
        for (JsonNode element : json.path(key)) {
            String name = element.path("name").asText(key + "[" + elements.size() + "]");
            require(names.add(name), key + " has " + name + " twice");
            elements.add(new SpecNode(place + ", " + name, element));
        }
        return elements;
    }
}
