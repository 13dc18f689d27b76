package io.minikafka.formats.json;

import static io.minikafka.formats.json.Annotations.same;
import static io.minikafka.formats.json.JsonComparison.YES;
import static io.minikafka.formats.json.JsonComparison.all;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.formats.DataPath;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** When a keyword of the reader follows from the keywords that stand together in one schema of the writer. */
record KeywordRules(JsonComparison comparison) {
    List<Supplier<String>> check(String keyword, Subschema reader, Subschema writer, Kind kind, DataPath at) {
        JsonNode wanted = reader.get(keyword);
        return switch (keyword) {
            case "properties" -> all(names(wanted), name -> anyReads(reader.part(wanted.get(name)), name, writer, at));
            case "patternProperties" ->
                all(names(wanted), pattern -> pattern(pattern, reader.part(wanted.get(pattern)), writer, at));
            case "additionalProperties" -> additional(reader, writer, at);
            case "required" -> required(reader, writer, at);
            case "propertyNames" ->
                comparison.reads(reader.part(keyword), writer.part(keyword), Kind.STRING, at.child("(names)"));
            case "dependentSchemas" ->
                all(
                        names(wanted),
                        name -> comparison.reads(
                                reader.part(wanted.get(name)),
                                writer.part(writer.get(keyword).get(name)),
                                kind,
                                at));
            case "prefixItems" -> items(0, wanted.size(), reader, writer, at);
            case "items" -> {
                int first = reader.get("prefixItems").size();
                yield items(first, Math.max(first, writer.get("prefixItems").size()) + 1, reader, writer, at);
            }
            case "unevaluatedProperties", "unevaluatedItems" ->
                same(reader, writer)
                        ? YES
                        : List.of(at.says(
                                "\"%s\" cannot be compared beside these subschemas; remove it, or change only annotations here",
                                keyword));
            default ->
                holds(keyword, reader, writer, kind, at)
                        ? YES
                        : List.of(at.says(
                                "the reader's \"%s\": %s may refuse what the writer allows with %s; keep the writer's, or remove it",
                                keyword, wanted, writer.keywords.has(keyword) ? writer.get(keyword) : "none"));
        };
    }

    /** The lenient policy compares only the properties and patterns that both schemas declare. */
    List<Supplier<String>> checkShared(String keyword, Subschema reader, Subschema writer, DataPath at) {
        Set<Subschema> parts = Intersection.withConjuncts(List.of(writer));
        List<Supplier<String>> reasons = new ArrayList<>(all(names(reader.get(keyword)), name -> {
            List<Subschema> declared = parts.stream()
                    .filter(part -> part.get(keyword).has(name))
                    .map(part -> part.part(part.get(keyword).get(name)))
                    .toList();
            return declared.isEmpty()
                    ? YES
                    : anyReads(reader.part(reader.get(keyword).get(name)), declared, at.child(name));
        }));
        parts.forEach(part -> part.choices()
                .forEach(choices -> reasons.addAll(all(choices, choice -> checkShared(keyword, reader, choice, at)))));
        return reasons;
    }

    private boolean holds(String keyword, Subschema reader, Subschema writer, Kind kind, DataPath at) {
        JsonNode wanted = reader.get(keyword);
        JsonNode given = writer.get(keyword);
        return switch (keyword) {
            case "readOnly", "writeOnly", "minContains", "maxContains" -> true;
            case "const", "enum" -> false; // the writer has more values than any list
            case "pattern", "format" -> wanted.equals(given);
            case "contentEncoding", "contentMediaType" -> // the library enforces only these two
                wanted.equals(given) || !List.of("base64", "application/json").contains(wanted.asText());
            case "minLength", "minItems", "minProperties" ->
                given.decimalValue().compareTo(wanted.decimalValue()) >= 0;
            case "maxLength", "maxItems", "maxProperties" ->
                given.isNumber() && given.decimalValue().compareTo(wanted.decimalValue()) <= 0;
            case "minimum", "exclusiveMinimum" -> bounded(keyword, wanted, writer, "minimum", "exclusiveMinimum", 1);
            case "maximum", "exclusiveMaximum" -> bounded(keyword, wanted, writer, "maximum", "exclusiveMaximum", -1);
            case "multipleOf" ->
                (given.isNumber() && divides(wanted, given.decimalValue()))
                        || (kind == Kind.INTEGER && divides(wanted, BigDecimal.ONE));
            case "uniqueItems" -> !wanted.booleanValue() || given.booleanValue();
            case "dependentRequired" ->
                names(wanted).stream().allMatch(name -> texts(given.path(name)).containsAll(texts(wanted.get(name))));
            case "not" ->
                comparison.disjoint(reader.part(wanted), writer, kind, 0)
                        || (!given.isMissingNode()
                                && comparison
                                        .reads(writer.part(given), reader.part(wanted), kind, at)
                                        .isEmpty());
            case "if" -> condition(reader, writer, kind, at);
            case "contains" -> !given.isMissingNode() && contains(reader, writer, at);
            default -> wanted.equals(given) && same(reader.root, writer.root); // such as $dynamicRef
        };
    }

    /** The direction is 1 for a lower bound, and -1 for an upper one. */
    private static boolean bounded(
            String keyword, JsonNode wanted, Subschema writer, String inclusive, String exclusive, int direction) {
        return List.of(inclusive, exclusive).stream()
                .filter(writer.keywords::has)
                .anyMatch(given -> {
                    int inside = direction
                            * Integer.signum(writer.get(given).decimalValue().compareTo(wanted.decimalValue()));
                    return inside > 0 || (inside == 0 && (given.equals(exclusive) || keyword.equals(inclusive)));
                });
    }

    private static boolean divides(JsonNode divisor, BigDecimal number) {
        return number.remainder(divisor.decimalValue()).signum() == 0;
    }

    private boolean condition(Subschema reader, Subschema writer, Kind kind, DataPath at) {
        boolean sameIf = writer.keywords.has("if") && same(reader.part("if"), writer.part("if"));
        return List.of("then", "else").stream().allMatch(branch -> {
            Subschema wanted = reader.part(reader.node.get(branch));
            return comparison.reads(wanted, writer, kind, at).isEmpty()
                    || (sameIf
                            && comparison
                                    .reads(wanted, writer.part(writer.node.get(branch)), kind, at)
                                    .isEmpty());
        });
    }

    /** The library applies the bounds in all drafts. */
    private boolean contains(Subschema reader, Subschema writer, DataPath at) {
        return writer.node.path("minContains").asLong(1)
                        >= reader.node.path("minContains").asLong(1)
                && writer.node.path("maxContains").asLong(Long.MAX_VALUE)
                        <= reader.node.path("maxContains").asLong(Long.MAX_VALUE)
                && (reader.node.has("maxContains")
                        ? same(reader.part("contains"), writer.part("contains"))
                        : comparison
                                .reads(reader.part("contains"), writer.part("contains"), at)
                                .isEmpty());
    }

    private List<Supplier<String>> anyReads(Subschema reader, String name, Subschema writer, DataPath at) {
        List<Subschema> writers = Intersection.withConjuncts(List.of(writer)).stream()
                .flatMap(part -> part.property(name).stream())
                .toList();
        return anyReads(reader, writers, at.child(name));
    }

    /** A value satisfies all of the writer's schemas, so one is enough. One that accepts everything explains least. */
    private List<Supplier<String>> anyReads(Subschema reader, List<Subschema> writers, DataPath at) {
        return writers.stream()
                .filter(writer -> writer.refusesAll() || !writer.keywords.isEmpty())
                .map(writer -> comparison.reads(reader, writer, at))
                .reduce((first, next) -> next.isEmpty() ? next : first)
                .orElseGet(() -> comparison.reads(reader, writers.get(0), at));
    }

    private List<Supplier<String>> pattern(String pattern, Subschema wanted, Subschema writer, DataPath at) {
        if (writer.get("patternProperties").has(pattern)) {
            return comparison.reads(
                    wanted, writer.part(writer.get("patternProperties").get(pattern)), at.child(pattern));
        }
        List<String> matching = names(writer.get("properties")).stream()
                .filter(name -> wanted.matches(pattern, name))
                .toList();
        return others(wanted, writer, matching, names(writer.get("patternProperties")), at);
    }

    private List<Supplier<String>> additional(Subschema reader, Subschema writer, DataPath at) {
        List<String> names = names(writer.get("properties")).stream()
                .filter(name -> reader.named(name).isEmpty())
                .toList();
        List<String> patterns = names(writer.get("patternProperties")).stream()
                .filter(pattern -> !reader.get("patternProperties").has(pattern))
                .toList();
        return others(reader.part("additionalProperties"), writer, names, patterns, at);
    }

    /** One schema of the reader must read some properties and patterns of the writer, and all its additional properties. */
    private List<Supplier<String>> others(
            Subschema wanted, Subschema writer, List<String> names, List<String> patterns, DataPath at) {
        List<Supplier<String>> reasons = new ArrayList<>(all(names, name -> anyReads(wanted, name, writer, at)));
        reasons.addAll(all(
                patterns,
                pattern -> comparison.reads(
                        wanted, writer.part(writer.get("patternProperties").get(pattern)), at.child(pattern))));
        reasons.addAll(comparison.reads(wanted, writer.part("additionalProperties"), at.child("(other properties)")));
        return reasons;
    }

    private List<Supplier<String>> required(Subschema reader, Subschema writer, DataPath at) {
        Set<String> given = Intersection.required(Intersection.withConjuncts(List.of(writer)));
        return all(reader.get("required").valueStream().map(JsonNode::asText).toList(), name -> {
            Subschema property = reader.part(reader.get("properties").get(name));
            return given.contains(name) || (comparison.usesDefaults() && hasValidDefault(property))
                    ? YES
                    : List.of(
                            at.child(name)
                                    .says(
                                            "the reader requires this property, and the writer does not; make it optional, or give it a default that it allows"));
        });
    }

    private static boolean hasValidDefault(Subschema property) {
        JsonNode value = property.node.has("default")
                ? property.node.get("default")
                : property.part("$ref").node.get("default");
        return value != null && property.accepts(value);
    }

    private List<Supplier<String>> items(int from, int to, Subschema reader, Subschema writer, DataPath at) {
        int last = Math.max(
                reader.get("prefixItems").size(), writer.get("prefixItems").size());
        int end = (int) Math.min(to, writer.get("maxItems").asDouble(to));
        return all(
                IntStream.range(from, end).boxed().toList(),
                i -> comparison.reads(reader.item(i), writer.item(i), at.child(i == last ? "*" : i)));
    }

    static List<String> names(JsonNode object) {
        Validation.take(object.size() / 8);
        return object.propertyStream().map(Map.Entry::getKey).toList();
    }

    static Set<String> texts(JsonNode array) {
        Validation.take(array.size() / 8);
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }
}
