package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Writes the OpenRPC document: the methods with their parameters, results, errors and permissions. */
final class OpenRpcDocument {
    static final String FILE = "openrpc.json";
    static final String ERRORS = "errors.json";

    /** The keys of a method's specification that only the document uses. */
    static final String METHOD_KEYS = "tag permissions errors elementErrors example";

    private static final String DESCRIPTION =
            "docs/reference/json-rpc.md describes the frames and the rules for clients."
                    + " A parameter that is null counts as absent. `errors` fail a whole request, and `x-element-errors` one element of"
                    + " its result. Neither lists the errors that any method can have, such as those of authorization."
                    + " `x-permissions` has the notation of docs/reference/permissions.md.";

    private final ObjectNode document = JsonNodeFactory.instance.objectNode();
    private final ObjectNode tags = document.objectNode();
    private final ObjectNode errors = document.objectNode();
    private final JsonSchemas schemas;

    private OpenRpcDocument(JsonSchemas schemas) {
        this.schemas = schemas;
    }

    /** @param specs by the name of their class */
    static String of(MethodTable table, Map<String, SpecNode> specs, SpecNode types, SpecNode errors) {
        OpenRpcDocument document = new OpenRpcDocument(new JsonSchemas(specs.values(), types));
        table.tags().forEach(document::addTag);
        errors.allowOnly("about codes");
        errors.list("codes").forEach(document::addError);
        return document.write(table, specs);
    }

    private void addTag(SpecNode tag) {
        tag.allowOnly("name about");
        tags.putObject(tag.text("name")).put("name", tag.text("name")).put("description", tag.about());
    }

    private void addError(SpecNode error) {
        error.allowOnly("name code retry differs about");
        errors.putObject(error.text("name"))
                .put("code", error.json().path("code").intValue())
                .put("message", error.about())
                .putObject("data")
                .put("error", error.text("name"))
                .put("retriable", !error.text("retry").equals("NEVER"))
                .put("x-retry", error.text("retry"));
    }

    private String write(MethodTable table, Map<String, SpecNode> specs) {
        document.put("openrpc", "1.3.2");
        document.putObject("info")
                .put("title", "Mini Kafka")
                .put("version", "1")
                .put("description", DESCRIPTION);
        ArrayNode methods = document.putArray("methods");
        for (SpecNode row : table.methods()) {
            SpecNode spec = specs.get(MethodTable.classOf(row));
            if (spec != null) {
                describe(spec, methods.addObject().put("name", row.text("name")));
            }
        }
        ObjectNode components = document.putObject("components");
        components.set("tags", tags);
        components.set("errors", errors);
        components.putObject("schemas").setAll(schemas.referenced());
        return document.toString();
    }

    private void describe(SpecNode spec, ObjectNode method) {
        method.put("description", spec.about());
        for (String tag : spec.texts("tag")) {
            spec.needs("tag", tags.has(tag), "one of the tags of " + MethodTable.FILE);
            method.withArrayProperty("tags").addObject().put("$ref", "#/components/tags/" + tag);
        }
        spec.texts("permissions").forEach(method.putArray("x-permissions")::add);
        method.put("paramStructure", "by-name");
        addParams(schemas.of(spec, spec.text("name"), "Request"), method.putArray("params"));
        ObjectNode result = schemas.of(spec, spec.text("name"), spec.text("result", "Result"));
        if (spec.has("example")) {
            result.putArray("examples").add(spec.json().get("example"));
        }
        method.putObject("result").put("name", "result").set("schema", result);
        addErrors(spec, "errors", method.putArray("errors"));
        addErrors(spec, "elementErrors", method.putArray("x-element-errors"));
    }

    /** OpenRPC wants the required parameters first. */
    private static void addParams(ObjectNode request, ArrayNode params) {
        ObjectNode fields = request.withObjectProperty("properties");
        request.path("required")
                .forEach(name -> addParam(name.asText(), (ObjectNode) fields.remove(name.asText()), params)
                        .put("required", true));
        fields.forEachEntry((name, schema) -> addParam(name, (ObjectNode) schema, params));
    }

    private static ObjectNode addParam(String name, ObjectNode schema, ArrayNode params) {
        ObjectNode param = params.addObject().put("name", name);
        if (schema.has("description")) {
            param.set("description", schema.remove("description"));
        }
        return param.set("schema", schema);
    }

    private void addErrors(SpecNode spec, String key, ArrayNode list) {
        for (String text : spec.texts(key)) {
            String name = text.split(" ", 2)[0];
            spec.require(errors.has(name), key + " has " + name + ", which is not in " + ERRORS);
            list.addObject()
                    .put("code", errors.get(name).get("code").intValue())
                    .put("message", text);
        }
    }
}
