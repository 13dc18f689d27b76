package io.minikafka.broker.feature.schema.api;

import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.api.RegistryConfig;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The query parameters and body fields that the registry knows. A request that changes something is refused with 42210 if it has any
 * other, because a dropped field can do harm: without its rule for encryption, a client would write plain text. A request that only reads
 * ignores unknown names. A field that is null counts as absent, since some clients send each field of their classes.
 */
final class RegistryFields {
    /**
     * These parameters are accepted on each route, because franz-go adds them to all requests of a client. They cannot change a
     * route that does not read them.
     */
    private static final List<String> OF_ALL_ROUTES =
            List.of("normalize", "verbose", "format", "deleted", "defaultToGlobal", "force");

    /** Confluent's parameters for what this registry lacks, each with the values that ask for nothing here. */
    private static final Map<String, List<String>> HARMLESS = Map.of(
            "fetchMaxId", List.of("false"),
            "deletedAsNegative", List.of("false"),
            "recursive", List.of("false"),
            "aliases", List.of("false", "true"),
            "referenceFormat", List.of("default", "qualified"),
            "findTags", List.of(),
            "ruleType", List.of(),
            "resourceType", List.of(),
            "associationType", List.of(),
            "lifecycle", List.of());

    private static final List<String> FORMATS = List.of("default", "resolved", "serialized");

    private static final List<String> OF_SCHEMA = List.of("schema", "schemaType", "references", "id", "version");

    /** Clients send whole responses back, also to another subject. These fields describe the version that they have read. */
    private static final List<String> OF_RESPONSE =
            List.of("subject", "guid", "ts", "deleted", "maxId", "declaredIndexes");

    private static final List<String> OF_CONTRACT =
            List.of("metadata", "ruleSet", "ruleset", "schemaTags", "schemaTagsToAdd", "schemaTagsToRemove");

    private static final List<String> OF_REFERENCE = List.of("name", "subject", "version");

    private RegistryFields() {}

    /** @param own the parameters that the route reads */
    static boolean isKnown(String parameter, List<String> own) {
        return own.contains(parameter) || OF_ALL_ROUTES.contains(parameter) || HARMLESS.containsKey(parameter);
    }

    /** @param own the parameters that the route reads */
    static void checkQuery(Map<String, List<String>> query, List<String> own) {
        query.forEach((name, values) -> {
            String what = "the parameter " + HttpRefusal.shortened(name);
            List<String> allowed = name.equals("format") ? FORMATS : HARMLESS.get(name);
            if (allowed != null) {
                values.forEach(value -> checkValue(what, value, allowed));
            } else if (!isKnown(name, own)) {
                throw refusal(what + " is unknown on this route", own.isEmpty() ? "none" : String.join(", ", own));
            }
            if (values.stream().distinct().count() > 1) {
                throw refusal(what + " has several values", "one");
            }
        });
    }

    private static void checkValue(String what, String value, List<String> allowed) {
        if (!value.isEmpty() && allowed.stream().noneMatch(value::equalsIgnoreCase)) {
            throw refusal(
                    what + " is \"" + HttpRefusal.shortened(value) + "\", which this registry does not support",
                    allowed.isEmpty() ? "an empty value" : String.join(", ", allowed));
        }
    }

    static void checkNoContract(JsonObject body) {
        for (String name : OF_CONTRACT) {
            if (!body.isBlank(name)) {
                throw refusal(
                        "body." + name + " is set",
                        "null or empty, since this registry has no metadata, rules or tags");
            }
        }
    }

    static void checkSchema(JsonObject body) {
        checkNames(
                "body",
                body,
                OF_SCHEMA,
                name -> OF_RESPONSE.contains(name)
                        || OF_CONTRACT.contains(name)
                        || name.equals("propagateSchemaTags")); // no earlier version has tags
        List<JsonObject> references = body.listOrEmpty("references", reference -> reference);
        for (int i = 0; i < references.size(); i++) {
            checkNames("body.references[" + i + "]", references.get(i), OF_REFERENCE, name -> false);
        }
    }

    static void checkConfig(JsonObject body) {
        List<String> unsupported = RegistryConfig.unsupported(body);
        if (!unsupported.isEmpty()) {
            throw refusal(
                    "body." + HttpRefusal.shortened(unsupported.get(0))
                            + " is set, which this registry does not support",
                    "compatibility, normalize, and Confluent's other fields if they are empty or have their default");
        }
    }

    static void checkMode(JsonObject body) {
        checkNames("body", body, List.of("mode"), name -> false);
    }

    private static void checkNames(String path, JsonObject object, List<String> known, Predicate<String> isHarmless) {
        for (String name : object.names()) {
            if (object.has(name) && !known.contains(name) && !isHarmless.test(name)) {
                throw refusal(path + "." + HttpRefusal.shortened(name) + " is unknown", String.join(", ", known));
            }
        }
    }

    private static HttpRefusal refusal(String problem, String allowed) {
        return HttpRefusal.ofCode(42210, problem + "; allowed: " + allowed);
    }
}
