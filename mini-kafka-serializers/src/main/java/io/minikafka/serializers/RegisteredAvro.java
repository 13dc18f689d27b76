package io.minikafka.serializers;

import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SerializationException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.SchemaParseException;

/**
 * An Avro schema of the registry, with the types of its references. If these use several versions of one type, the first reference of
 * each name applies, as in the broker and in Confluent's clients.
 */
final class RegisteredAvro {
    final Schema schema;

    private final Map<String, Schema> types;
    private final boolean hasSeveralVersions;

    private RegisteredAvro(List<SchemaVersion> referenced, SchemaVersion version, boolean hasSeveralVersions) {
        Schema.Parser parser = newParser();
        referenced.forEach(used -> parser.parse(used.schema.text));
        this.schema = parser.parse(version.schema.text);
        this.types = parser.getTypes();
        this.hasSeveralVersions = hasSeveralVersions;
    }

    static RegisteredAvro parse(Registry registry, SchemaVersion version) {
        List<SchemaVersion> referenced = registry.referenced(version);
        try {
            return new RegisteredAvro(referenced, version, false);
        } catch (SchemaParseException e) { // two references define one type differently
            List<SchemaVersion> firsts = new ArrayList<>();
            addFirstOfEachName(version, referenced, new HashSet<>(), firsts);
            return new RegisteredAvro(firsts, version, true);
        }
    }

    private static Schema.Parser newParser() {
        return new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
    }

    private static void addFirstOfEachName(
            SchemaVersion user, List<SchemaVersion> all, Set<String> names, List<SchemaVersion> firsts) {
        for (SchemaReference reference : user.schema.references) {
            for (SchemaVersion used : all) {
                if (used.subject.equals(reference.subject)
                        && used.version == reference.version
                        && names.add(reference.name)) {
                    addFirstOfEachName(used, all, names, firsts);
                    firsts.add(used);
                }
            }
        }
    }

    /**
     * Throws a {@link SerializationException} if the references use several versions of a type, and converting data of {@code own} would
     * drop a field or replace an enum symbol. The producer's type may be registered with that field, so nobody expects to lose it.
     */
    void requireNoLossBySharedTypes(Schema own) {
        if (!hasSeveralVersions) {
            return;
        }
        Schema.Parser parser = newParser();
        parser.parse(Schema.applyAliases(own, schema).toString());
        for (Schema type : parser.getTypes().values()) {
            Optional<String> lost = firstLost(type, types.getOrDefault(type.getFullName(), type));
            if (lost.isPresent()) {
                throw new SerializationException("the " + lost.get() + " of " + type.getFullName()
                        + " would be lost: the references of the latest version use several versions of a type, and the"
                        + " first one applies to all. Register a version whose first reference has this " + lost.get());
            }
        }
    }

    /** Avro itself refuses another kind of type, and an unknown symbol of an enum without a default. */
    private static Optional<String> firstLost(Schema own, Schema applied) {
        if (own.getType() == Schema.Type.RECORD && applied.getType() == Schema.Type.RECORD) {
            return own.getFields().stream()
                    .filter(field -> applied.getField(field.name()) == null)
                    .map(field -> "field " + field.name())
                    .findFirst();
        }
        if (own.getType() == Schema.Type.ENUM && applied.getType() == Schema.Type.ENUM) {
            return own.getEnumSymbols().stream()
                    .filter(symbol -> applied.getEnumDefault() != null && !applied.hasEnumSymbol(symbol))
                    .map(symbol -> "symbol " + symbol)
                    .findFirst();
        }
        return Optional.empty();
    }
}
