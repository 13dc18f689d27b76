package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.wire.generator.JavaSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes the members that every message class has: fields, constructors, and the methods that read and write it. */
final class MessageCode {
    private final JavaSource out;
    private final Message message;
    private final SpecNode spec;

    MessageCode(JavaSource out, Message message) {
        this.out = out;
        this.message = message;
        this.spec = message.spec();
    }

    void write() {
        fields();
        spec.list("constructorsWithout").forEach(names -> constructorWithout(message.named(names.json())));
        constructor();
        spec.json().path("factories").forEach(factory -> factory(new SpecNode(spec.place() + ", factories", factory)));
        message.fields().stream().filter(field -> field.spec().flag("with")).forEach(this::copyWith);
        read();
        writeFields();
        if (spec.has("firstError")) {
            errors(message.named(spec.json().get("firstError")));
        }
    }

    private void fields() {
        if (spec.has("defaultInstance")) {
            String constant = message.name() + " " + spec.text("defaultInstance");
            out.line("public static final " + constant + " = " + create(message.argumentsWithout(message.fields())));
        }
        for (Field field : own()) {
            JavaFile.javadoc(out, field.spec());
            out.line("public final " + field.declaration() + ";");
        }
    }

    private List<Field> own() {
        return message.fields().stream().filter(field -> !field.isInherited()).toList();
    }

    private void constructorWithout(List<Field> omitted) {
        List<Field> given = new ArrayList<>(message.fields());
        given.removeAll(omitted);
        out.member(constructorHeading(given), List.of("this(" + message.argumentsWithout(omitted) + ");"));
    }

    private void constructor() {
        List<String> body = new ArrayList<>();
        if (spec.has("extends")) {
            body.add("super(" + Message.join(message.inherited(), Field::javaName) + ");");
        }
        for (Field field : message.fields()) {
            JsonNode max = field.spec().json().get("maxElements");
            if (max != null) {
                body.add("Lists.checkSize(\"params.%s\", %s, %s);".formatted(field.name(), field.javaName(), max));
            }
        }
        for (Field field : own()) {
            body.add("this." + field.javaName() + " = " + new FieldCode(field).stored() + ";");
        }
        out.member(constructorHeading(message.fields()), body);
    }

    private String constructorHeading(List<Field> parameters) {
        return "public " + message.name() + "(" + Message.join(parameters, Field::parameter) + ")";
    }

    private void factory(SpecNode factory) {
        factory.allowOnly("name fields true");
        List<Field> given = factory.has("fields") ? message.named(factory.json().get("fields")) : List.of();
        String parameters = Message.join(
                given, field -> field.isOptional() ? field.type().java() + " " + field.javaName() : field.parameter());
        String arguments = Message.join(message.fields(), field -> {
            if (given.contains(field)) {
                return field.isOptional() ? field.optionalClass() + ".of(" + field.javaName() + ")" : field.javaName();
            }
            factory.require(field.defaultValue().isPresent(), "it omits " + field.name() + ", which has no default");
            return factory.text("true", "").equals(field.name())
                    ? "true"
                    : field.defaultValue().orElseThrow();
        });
        String heading = "public static " + message.name() + " " + factory.text("name") + "(" + parameters + ")";
        out.member(heading, List.of("return " + create(arguments)));
    }

    private void copyWith(Field field) {
        String method = "with" + JavaFile.capitalized(field.javaName()) + "(" + field.declaration() + ")";
        String copy = create(Message.join(message.fields(), Field::javaName));
        out.member("public " + message.name() + " " + method, List.of("return " + copy));
    }

    private void read() {
        List<String> body = new ArrayList<>();
        spec.method("checkBefore").ifPresent(check -> body.add(check + "(in);"));
        for (Field field : message.fields()) {
            body.add(field.declaration() + " = " + new FieldCode(field).read() + ";");
        }
        body.add(message.name() + " parsed = " + create(Message.join(message.fields(), Field::javaName)));
        spec.method("checkAfter").ifPresent(check -> body.add(check + "(in, parsed);"));
        body.add("return parsed;");
        out.member("static " + message.name() + " read(JsonObject in)", body);
    }

    private String create(String arguments) {
        return "new " + message.name() + "(" + arguments + ");";
    }

    /** The fields of a nested object are written together, at the position of the first of them. */
    private void writeFields() {
        List<String> body = new ArrayList<>();
        List<Field> written = message.written();
        Set<String> parents = new HashSet<>();
        for (Field field : written) {
            if (field.isInherited()) {
                if (field.equals(message.inherited().get(0))) {
                    body.add("super.writeFields(out);");
                }
            } else if (field.parent().isEmpty()) {
                new FieldCode(field).write().lines().forEach(body::add);
            } else if (parents.add(field.parent())) {
                body.add("out.writeObjectFieldStart(\"" + field.parent() + "\");");
                written.stream()
                        .filter(other -> other.parent().equals(field.parent()))
                        .flatMap(other -> new FieldCode(other).write().lines())
                        .forEach(body::add);
                body.add("out.writeEndObject();");
            }
        }
        out.member("@Override\npublic void writeFields(JsonGenerator out) throws IOException", body);
    }

    private void errors(List<Field> lists) {
        lists.forEach(list -> spec.needs("firstError", list.type().isList(), "fields that are lists"));
        String names = Message.join(lists, Field::javaName);
        String elements = lists.size() == 1 ? names : "Lists.concat(List.of(" + names + "))";
        String call = "(" + elements + ", element -> element.error);";
        out.member("@Override\npublic Optional<ErrorCode> firstError()", List.of("return Lists.firstError" + call));
        if (spec.flag("allFailed")) {
            out.member("@Override\npublic boolean allFailed()", List.of("return Lists.allFailed" + call));
        }
    }
}
