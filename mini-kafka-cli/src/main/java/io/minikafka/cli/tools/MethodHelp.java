package io.minikafka.cli.tools;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.OpenRpc;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The text of {@code rpc METHOD --help}, from the OpenRPC document in this program's jar. */
final class MethodHelp {
    private static final int COLUMNS = 80;

    /** These occur in most methods, and docs/reference/json-rpc.md explains them. */
    private static final Set<String> NOT_EXPANDED = Set.of("RpcError", "Base64");

    private final JsonObject components;
    private final List<String> lines = new ArrayList<>();

    private MethodHelp(JsonObject components) {
        this.components = components;
    }

    static List<String> of(String name) {
        JsonObject document = OpenRpc.read();
        JsonObject method = objects(document, "methods").stream()
                .filter(one -> one.string("name").equals(name))
                .findFirst()
                .orElseThrow(() -> CliException.notFound(
                        "this version has no method " + name,
                        Nearest.hint(
                                name,
                                ApiMethod.wireNames(),
                                "mini-kafka rpc rpc.discover describes the broker's methods")));
        MethodHelp help = new MethodHelp(document.object("components"));
        help.method(method);
        return help.lines;
    }

    private void method(JsonObject method) {
        lines.add("Usage: mini-kafka rpc " + method.string("name") + " [PARAMS]");
        wrap(0, method.string("description"));
        wrap(0, method.isBlank("params") ? "\nParameters: none" : "\nParameters:");
        for (JsonObject param : objects(method, "params")) {
            JsonObject schema = param.object("schema").with("description", param.string("description", ""));
            field(2, param.string("name"), schema, param.bool("required", false));
        }
        JsonObject result = method.object("result").object("schema");
        wrap(0, result.isBlank("properties") ? "\nResult: an object" : "\nResult:");
        fieldsOf(2, result);
        section("Example of a result", result.listOrEmpty("examples", Json::text));
        section("Errors", method.list("errors", error -> error.string("message")));
        section("Errors of elements", method.list("x-element-errors", error -> error.string("message")));
        section("Permissions", method.strings("x-permissions"));
        for (String tag : method.listOrEmpty("tags", MethodHelp::target)) {
            section(
                    "All methods of the group \"" + tag + "\"",
                    List.of(components.object("tags").object(tag).string("description")));
        }
    }

    private void section(String title, List<String> entries) {
        if (!entries.isEmpty()) {
            wrap(0, "\n" + title + ":");
            entries.forEach(entry -> wrap(2, entry));
        }
    }

    private void field(int indent, String name, JsonObject schema, boolean isRequired) {
        wrap(
                indent,
                name + ": " + type(schema)
                        + keyword(schema, "enum", "one of").replaceAll(",(?! )", ", ")
                        + keyword(schema, "minimum", "at least")
                        + keyword(schema, "maximum", "at most")
                        + keyword(schema, "maxItems", "length at most")
                        + keyword(schema, "default", "default")
                        + (isRequired ? ", required" : ""));
        wrap(indent + 6, schema.string("description", ""));
        fieldsOf(indent + 2, schema);
    }

    private void fieldsOf(int indent, JsonObject schema) {
        if (schema.has("$ref") && !NOT_EXPANDED.contains(target(schema))) {
            fieldsOf(indent, components.object("schemas").object(target(schema)));
        } else if (schema.has("items")) {
            fieldsOf(indent, schema.object("items"));
        } else if (schema.has("properties")) {
            JsonObject fields = schema.object("properties");
            List<String> required = schema.stringsOrEmpty("required");
            fields.names().forEach(name -> field(indent, name, fields.object(name), required.contains(name)));
        }
        objects(schema, "anyOf").forEach(alternative -> fieldsOf(indent, alternative));
    }

    private static String type(JsonObject schema) {
        if (schema.has("anyOf")) {
            return String.join(" or ", schema.list("anyOf", MethodHelp::type));
        }
        if (schema.has("$ref")) {
            return target(schema).equals("Base64") ? "{\"base64\":string}" : "object";
        }
        if (schema.has("items")) {
            return "list of " + type(schema.object("items"));
        }
        return schema.has("additionalProperties")
                ? "map of " + type(schema.object("additionalProperties"))
                : schema.string("format", schema.string("type"));
    }

    private static String keyword(JsonObject schema, String keyword, String label) {
        return schema.has(keyword) ? ", " + label + " " + Json.text(schema.value(keyword)) : "";
    }

    private static String target(JsonObject reference) {
        return reference.string("$ref").replaceFirst(".*/", "");
    }

    private static List<JsonObject> objects(JsonObject parent, String list) {
        return parent.listOrEmpty(list, Function.identity());
    }

    private void wrap(int indent, String text) {
        for (String paragraph : text.lines().toList()) {
            StringBuilder line = new StringBuilder(" ".repeat(indent));
            for (String word : paragraph.split(" ", -1)) {
                if (line.length() > indent && line.length() + word.length() > COLUMNS) {
                    lines.add(line.toString().stripTrailing());
                    line.setLength(indent);
                }
                line.append(word).append(' ');
            }
            lines.add(line.toString().stripTrailing());
        }
    }
}
