package io.minikafka.common.api;

import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import java.util.Collection;
import java.util.stream.Collectors;

/** The references of a schema that an import or a mirror reads from another registry. */
public final class RegistryReferences {
    private static final String DEFAULT_CONTEXT = ":.:";

    private RegistryReferences() {}

    /**
     * Spells each reference to {@code :.:x} as {@code x}, which is how this registry stores it.
     *
     * @param subjects those of the other registry. If it lists {@code :.:x}, as release 8d47a080 may, that is another subject than x
     */
    public static Schema withoutDefaultContext(Schema schema, Collection<String> subjects) {
        return new Schema(
                schema.type,
                schema.text,
                schema.references.stream()
                        .map(to -> to.subject.startsWith(DEFAULT_CONTEXT) && !subjects.contains(to.subject)
                                ? new SchemaReference(
                                        to.name, to.subject.substring(DEFAULT_CONTEXT.length()), to.version)
                                : to)
                        .collect(Collectors.toList()));
    }
}
