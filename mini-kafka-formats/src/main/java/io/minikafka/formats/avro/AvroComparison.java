package io.minikafka.formats.avro;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.Steps;
import io.minikafka.formats.DataPath;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes.Decimal;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;

/**
 * Avro's schema resolution. It refuses what the library's {@code SchemaCompatibility} refuses, and a test compares the two. It also refuses
 * a default that cannot be used, and a logical type that gives the data another meaning. That
 * class cannot be stopped, doubles its list of reasons with each type that is used twice, and names no field inside a union.
 */
final class AvroComparison {
    private static final Map<Schema.Type, Set<Schema.Type>> ALSO_READS = Map.of(
            Schema.Type.LONG, Set.of(Schema.Type.INT),
            Schema.Type.FLOAT, Set.of(Schema.Type.INT, Schema.Type.LONG),
            Schema.Type.DOUBLE, Set.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.FLOAT),
            Schema.Type.BYTES, Set.of(Schema.Type.STRING),
            Schema.Type.STRING, Set.of(Schema.Type.BYTES));

    private final Steps steps;
    /** By reader and writer. A pair that is being compared has no reasons, which ends a recursion. */
    private final IdentityHashMap<Schema, IdentityHashMap<Schema, List<Supplier<String>>>> known =
            new IdentityHashMap<>();

    private int depth;

    private AvroComparison(Steps steps) {
        this.steps = steps;
    }

    static List<String> whyNotReads(Schema reader, Schema writer, Steps steps) {
        return new AvroComparison(steps)
                .compare(reader, writer, DataPath.ROOT).stream()
                        .map(Supplier::get)
                        .toList();
    }

    private List<Supplier<String>> compare(Schema reader, Schema writer, DataPath at) {
        steps.take();
        IdentityHashMap<Schema, List<Supplier<String>>> writers =
                known.computeIfAbsent(reader, any -> new IdentityHashMap<>(2));
        if (writers.putIfAbsent(writer, List.of()) == null) {
            DataPath.checkComparisonDepth(++depth);
            Set<Supplier<String>> reasons = new LinkedHashSet<>();
            addReasons(reader, writer, at, reasons);
            writers.put(writer, reasons.stream().limit(ParsedSchema.MAX_REASONS).toList());
            depth--;
        }
        return writers.get(writer);
    }

    private void addReasons(Schema reader, Schema writer, DataPath at, Set<Supplier<String>> reasons) {
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> reasons.addAll(compare(reader, branch, at)));
        } else if (reader.isUnion()) {
            reasons.addAll(anyBranch(reader, writer, at));
        } else if (!matches(reader, writer)) {
            reasons.add(at.says(
                    reader.getType() == writer.getType()
                            ? "the reader has the name %s and the writer %s; keep the name, or add the writer's to the reader's aliases"
                            : "the reader's %s cannot read the writer's %s; keep the type, or give the reader a union of both",
                    reader.getFullName(),
                    writer.getFullName()));
        } else if (changesMeaning(reader, writer)) {
            reasons.add(at.says(
                    "the reader's %s would misread the writer's %s; keep the logical type, or add a new field",
                    meaning(reader), meaning(writer)));
        } else if (reader.getType() == Schema.Type.ARRAY) {
            reasons.addAll(compare(reader.getElementType(), writer.getElementType(), at.child("*")));
        } else if (reader.getType() == Schema.Type.MAP) {
            reasons.addAll(compare(reader.getValueType(), writer.getValueType(), at.child("*")));
        } else if (reader.getType() == Schema.Type.RECORD) {
            reader.getFields().forEach(field -> reasons.addAll(field(field, writer, at.child(field.name()))));
        } else if (reader.getType() == Schema.Type.FIXED && reader.getFixedSize() != writer.getFixedSize()) {
            reasons.add(at.says(
                    "the reader has %s bytes and the writer %s; keep the size",
                    reader.getFixedSize(), writer.getFixedSize()));
        } else if (reader.getType() == Schema.Type.ENUM && reader.getEnumDefault() == null) {
            steps.take(writer.getEnumSymbols().size());
            List<String> missing = writer.getEnumSymbols().stream()
                    .filter(symbol -> !reader.hasEnumSymbol(symbol))
                    .toList();
            if (!missing.isEmpty()) {
                reasons.add(at.says(
                        "the reader's enum lacks the symbols %s; add them, or give that enum a default", missing));
            }
        }
    }

    /** Avro reads a type with the branch of the same type if there is one, so no other branch makes up for its logical type. */
    private List<Supplier<String>> anyBranch(Schema union, Schema writer, DataPath at) {
        Integer same = union.getIndexNamed(writer.getFullName());
        if (same != null && changesMeaning(union.getTypes().get(same), writer)) {
            return compare(union.getTypes().get(same), writer, at);
        }
        List<Supplier<String>> reasons =
                List.of(at.says("the reader's union lacks the writer's %s; add it", writer.getFullName()));
        for (Schema branch : union.getTypes()) {
            steps.take();
            if (!reasons.isEmpty() && matches(branch, writer)) {
                reasons = compare(branch, writer, at);
                if (same == null && changesMeaning(branch, writer)) {
                    break; // otherwise Avro takes the first branch to which it can promote the type
                }
            }
        }
        return reasons;
    }

    private List<Supplier<String>> field(Field field, Schema writer, DataPath at) {
        steps.take(1 + field.aliases().size());
        List<Field> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .map(writer::getField)
                .filter(Objects::nonNull)
                .toList();
        if (written.size() > 1) {
            return List.of(
                    at.says("name and aliases of the reader's field match several of the writer; remove an alias"));
        }
        if (written.isEmpty()) {
            return AvroRules.hasUsableDefault(field, steps)
                    ? List.of()
                    : List.of(
                            at.says(
                                    field.hasDefaultValue()
                                            ? "the writer lacks this field, and the reader's default is no value of its type; correct the default"
                                            : "the writer lacks this field, and the reader has no default for it; give it one"));
        }
        return compare(field.schema(), written.get(0).schema(), at);
    }

    /** A logical type may be added or removed, since the number or the text stays the same. A decimal may get more digits. */
    private static boolean changesMeaning(Schema reader, Schema writer) {
        LogicalType read = reader.getLogicalType();
        LogicalType written = writer.getLogicalType();
        if (read instanceof Decimal to && written instanceof Decimal from) {
            return to.getScale() != from.getScale() || to.getPrecision() < from.getPrecision();
        }
        if (read != null && written != null) {
            return !read.getName().equals(written.getName());
        }
        return (read instanceof Decimal || written instanceof Decimal)
                && reader.getType() != writer.getType(); // bytes and string
    }

    private static String meaning(Schema schema) {
        if (schema.getLogicalType() instanceof Decimal decimal) {
            return "decimal with precision " + decimal.getPrecision() + " and scale " + decimal.getScale();
        }
        return schema.getLogicalType() == null ? schema.getName() : LogicalValues.name(schema);
    }

    /** Whether types and names agree, whatever is inside. */
    private boolean matches(Schema reader, Schema writer) {
        if (reader.getType() != writer.getType()) {
            return ALSO_READS.getOrDefault(reader.getType(), Set.of()).contains(writer.getType());
        }
        if (reader.getName().equals(writer.getName())) {
            return true;
        }
        Set<String> aliases = reader.getAliases();
        steps.take(aliases.size());
        return aliases.contains(writer.getFullName());
    }
}
