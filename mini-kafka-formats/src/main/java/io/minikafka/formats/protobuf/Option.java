package io.minikafka.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.minikafka.common.formats.FormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An option as the text has it. It is rewritten in Protobuf's text format, for which the library has a parser.
 *
 * @param scope the message in which the search for an extension's name starts, without the package
 * @param path the parts of the name; that of an extension starts with a parenthesis
 * @param value the tokens of the value
 */
record Option(int position, String scope, List<String> path, List<String> value) {
    static final int MAX_DEPTH = 128;

    static Option read(Tokens tokens, String scope) {
        int position = tokens.position();
        List<String> path = new ArrayList<>();
        do {
            if (tokens.accept("(")) {
                path.add("(" + tokens.name() + ")");
                tokens.expect(")");
            } else {
                path.add(tokens.word());
            }
        } while (tokens.accept("."));
        tokens.expect("=");
        List<String> value = new ArrayList<>();
        boolean isList = tokens.peek().equals("[");
        int depth = 0;
        do {
            String token = tokens.peek();
            depth += token.equals("{") || token.equals("<") ? 1 : token.equals("}") || token.equals(">") ? -1 : 0;
            depth += isList && token.equals("[") ? 1 : isList && token.equals("]") ? -1 : 0;
            if (token.isEmpty() || (value.isEmpty() && ";,]}>".contains(token))) {
                throw tokens.expected("the value of the option");
            }
            if (depth + path.size() - 1 > MAX_DEPTH) {
                throw tokens.error(position, "the option is nested more than " + MAX_DEPTH + " deep");
            }
            value.add(readToken(tokens));
        } while (depth > 0);
        return new Option(position, scope, path, value);
    }

    String name() {
        return String.join(".", path);
    }

    boolean hasExtension() {
        return path.stream().anyMatch(part -> part.startsWith("("));
    }

    private static String readToken(Tokens tokens) {
        if (tokens.atString()) {
            return '"' + TextFormat.escapeBytes(tokens.string()) + '"';
        }
        if (tokens.accept("-")) {
            return tokens.accept("nan")
                    ? "nan"
                    : "-" + (Tokens.isWord(tokens.peek()) ? tokens.word() : tokens.number());
        }
        return Tokens.isWord(tokens.peek()) ? tokens.name() : tokens.next();
    }

    /**
     * Sets this option in {@code owner}, the descriptor of a file, a message, a field or the like.
     *
     * @param taken the options that have a value already, which this one joins
     */
    void apply(Message.Builder owner, String packageName, Symbols symbols, Set<List<Object>> taken) {
        String from = Elements.join(packageName, scope);
        FieldDescriptor options = owner.getDescriptorForType().findFieldByName("options");
        List<Object> key = new ArrayList<>(List.of(owner));
        List<String> names = new ArrayList<>();
        FieldDescriptor field = options;
        for (String part : path) {
            field = find(field, part, from, symbols);
            key.add(field);
            names.add(field.isExtension() ? "[" + field.getFullName() + "]" : field.getName());
        }
        if (value.get(0).equals("[")) {
            throw refusal("has a list as its value; repeat the option for each element");
        }
        if (!field.isRepeated() && !taken.add(key)) {
            throw refusal("is set twice");
        }
        StringBuilder text = new StringBuilder(String.join("{", names)).append(':');
        for (int i = 0; i < value.size(); i++) {
            boolean extension =
                    i > 1 && value.get(i - 1).equals("[") && !value.get(i - 2).equals(":");
            FieldDescriptor found =
                    extension ? symbols.extension(from, value.get(i)).orElse(null) : null;
            text.append(found == null ? value.get(i) : found.getFullName()).append(' ');
        }
        try {
            DynamicMessage.Builder parsed = DynamicMessage.newBuilder(options.getMessageType());
            TextFormat.Parser.newBuilder()
                    .setTypeRegistry(symbols.types())
                    .setRecursionLimit(MAX_DEPTH + 1)
                    .build()
                    .merge(text.append("}".repeat(path.size() - 1)), symbols.registry(), parsed);
            owner.getFieldBuilder(options).mergeFrom(parsed.buildPartial().toByteString());
        } catch (TextFormat.ParseException | InvalidProtocolBufferException e) {
            throw refusal("has a wrong value: " + e.getMessage().replaceFirst("^\\d+:\\d+:\\s*", ""));
        }
    }

    private FieldDescriptor find(FieldDescriptor parent, String part, String from, Symbols symbols) {
        if (parent.getJavaType() != FieldDescriptor.JavaType.MESSAGE || parent.isRepeated()) {
            throw refusal("names a part of " + parent.getName() + ", which is not a single message");
        }
        Descriptor type = parent.getMessageType();
        FieldDescriptor field = part.startsWith("(")
                ? symbols.extension(from, part.substring(1, part.length() - 1))
                        .orElseThrow(() -> refusal("is unknown: import the file that declares " + part))
                : type.findFieldByName(part);
        if (field == null || !field.getContainingType().equals(type) || part.equals("uninterpreted_option")) {
            throw refusal("is unknown: " + type.getFullName() + " has no " + part);
        }
        return field;
    }

    private FormatException refusal(String reason) {
        return new FormatException("the option " + name() + " " + reason);
    }
}
