package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.common.config.Nearest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields that a condition of {@code --where} or an output option names, and which of them some records have. An array stands for its elements. */
final class ConditionFields {
    private static final int MAX_NAMES = 1000;
    private static final int MAX_NAME_CHARS = 200;
    private static final int SHOWN_NAMES = 10;
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private static final String NAME = "[\\p{L}_][\\p{L}\\p{N}_]*+";
    private static final Pattern STEP =
            Pattern.compile("\\s*+(?:\\.\\s*+(?<name>" + NAME + ")(?!\\s*+\\()|" + FieldPath.BRACKETS + ")");
    private static final Pattern TEXT_OR_PATH = Pattern.compile(FieldPath.QUOTED + "|\\.\\s*+" + NAME + "|(?<root>"
            + NAME + ")(?<steps>(?:" + STEP + ")*+)(?:\\s*+\\.\\s*+exists\\s*+\\(\\s*+(?<variable>" + NAME + "))?");

    private final Field record = new Field();

    private static final class Field {
        final Map<String, Field> wanted = new LinkedHashMap<>();
        /** Some of the names that records have here, for a suggestion. */
        final Set<String> names = new TreeSet<>();

        boolean isSeen;

        Field want(String name) {
            return wanted.computeIfAbsent(name, absent -> new Field());
        }

        /** Empty if the condition does not name this member. */
        Optional<Field> see(String name) {
            if (names.size() < MAX_NAMES && name.length() <= MAX_NAME_CHARS) {
                names.add(name);
            }
            Optional<Field> member = Optional.ofNullable(wanted.get(name));
            member.ifPresent(field -> field.isSeen = true);
            return member;
        }
    }

    /** @param condition one that the broker has accepted */
    ConditionFields(String condition) {
        Map<String, Field> roots = new HashMap<>();
        List.of("key", "value", "headers").forEach(part -> roots.put(part, record.want(part)));
        Matcher path = TEXT_OR_PATH.matcher(condition);
        while (path.find()) {
            Field field = roots.get(path.group("root"));
            if (field == null) {
                continue;
            }
            for (Matcher step = STEP.matcher(path.group("steps")); step.find(); ) {
                String written = step.group("name") == null ? step.group().strip() : "." + step.group("name");
                for (String name : FieldPath.parse(written).orElseThrow().names()) {
                    field = field.want(name);
                }
            }
            if (path.group("variable") != null) {
                roots.put(path.group("variable"), field);
            }
        }
    }

    /** @param paths each begins with key, value or headers */
    ConditionFields(List<List<String>> paths) {
        for (List<String> path : paths) {
            Field field = record;
            for (String name : path) {
                field = field.want(name);
            }
        }
    }

    /** @param part key, value or headers */
    boolean namesFieldsOf(String part) {
        return !record.want(part).wanted.isEmpty();
    }

    void seeHeader(String name) {
        record.want("headers").see(name);
    }

    void see(DecodedRecord one) {
        one.stored().headers().forEach(header -> seeHeader(header.key()));
        if (one.stored().key() != null && namesFieldsOf("key")) {
            see("key", one.key().shown());
        }
        if (one.stored().value() != null && namesFieldsOf("value")) {
            see("value", one.value().shown());
        }
    }

    /** @param part key or value */
    void see(String part, byte[] json) {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            see(record.want(part), parser);
        } catch (IOException e) {
            // What is not JSON has no fields.
        }
    }

    private static void see(Field field, JsonParser parser) throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                see(field, parser);
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                Optional<Field> member = field.see(name);
                parser.nextToken();
                if (member.isPresent()) {
                    see(member.get(), parser);
                } else {
                    parser.skipChildren();
                }
            }
        }
    }

    /** Each field that no record had, with advice, such as "value.invoiceId; did you mean invoice_id?". */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        record.wanted.forEach((part, field) -> addMissing(part, field, missing));
        return missing;
    }

    private static void addMissing(String path, Field parent, List<String> missing) {
        parent.wanted.forEach((name, field) -> {
            String inside = path + (name.matches(NAME) ? "." + name : FieldPath.inBrackets(name));
            if (field.isSeen) {
                addMissing(inside, field, missing);
            } else {
                missing.add(inside + "; " + Nearest.hint(name, parent.names, path + " has " + shown(parent.names)));
            }
        });
    }

    private static String shown(Set<String> names) {
        return names.isEmpty()
                ? "no fields"
                : String.join(", ", names.stream().limit(SHOWN_NAMES).toList())
                        + (names.size() > SHOWN_NAMES ? " and more" : "");
    }
}
