package io.minikafka.common.schema;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.formats.CompatibilityPolicy;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/** The settings of one subject, or the global ones. What is empty is not set. */
public final class SubjectSettings implements Json.ObjectWriter {
    public static final SubjectSettings NONE = new SubjectSettings(Optional.empty(), Optional.empty());

    /** What counts where nothing is set. */
    public static final SubjectSettings DEFAULTS =
            new SubjectSettings(Optional.of(Compatibility.BACKWARD), Optional.of(SchemaMode.READWRITE));

    public final Optional<Compatibility> compatibility;
    public final Optional<SchemaMode> mode;
    /** Whether schemas are compared as with {@link SchemaOption#NORMALIZE}, although a request does not ask for it. */
    public final Optional<Boolean> normalize;

    public final Optional<CompatibilityPolicy> policy;

    public SubjectSettings(Optional<Compatibility> compatibility, Optional<SchemaMode> mode) {
        this(compatibility, mode, Optional.empty());
    }

    public SubjectSettings(
            Optional<Compatibility> compatibility, Optional<SchemaMode> mode, Optional<Boolean> normalize) {
        this(compatibility, mode, normalize, Optional.empty());
    }

    public SubjectSettings(
            Optional<Compatibility> compatibility,
            Optional<SchemaMode> mode,
            Optional<Boolean> normalize,
            Optional<CompatibilityPolicy> policy) {
        this.policy = policy;
        this.normalize = normalize;
        this.compatibility = compatibility;
        this.mode = mode;
    }

    public static SubjectSettings of(Compatibility compatibility) {
        return new SubjectSettings(Optional.of(compatibility), Optional.empty());
    }

    public static SubjectSettings of(SchemaMode mode) {
        return new SubjectSettings(Optional.empty(), Optional.of(mode));
    }

    public static SubjectSettings read(JsonObject in) {
        return new SubjectSettings(
                Optional.of("compatibility").filter(in::has).map(name -> in.oneOf(name, Compatibility.class)),
                Optional.of("mode").filter(in::has).map(name -> in.oneOf(name, SchemaMode.class)),
                Optional.of("normalize").filter(in::has).map(name -> in.bool(name, false)),
                Optional.of("compatibilityPolicy")
                        .filter(in::has)
                        .map(name -> in.oneOf(name, CompatibilityPolicy.class)));
    }

    /** These settings, and those of {@code fallback} where these are not set. */
    public SubjectSettings or(SubjectSettings fallback) {
        return new SubjectSettings(
                compatibility.or(() -> fallback.compatibility),
                mode.or(() -> fallback.mode),
                normalize.or(() -> fallback.normalize),
                policy.or(() -> fallback.policy));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        Json.writeIfPresent(out, "compatibility", compatibility.map(Enum::name));
        Json.writeIfPresent(out, "mode", mode.map(Enum::name));
        if (normalize.isPresent()) {
            out.writeBooleanField("normalize", normalize.get());
        }
        Json.writeIfPresent(out, "compatibilityPolicy", policy.map(Enum::name));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SubjectSettings
                && compatibility.equals(((SubjectSettings) other).compatibility)
                && mode.equals(((SubjectSettings) other).mode)
                && normalize.equals(((SubjectSettings) other).normalize)
                && policy.equals(((SubjectSettings) other).policy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(compatibility, mode, normalize, policy);
    }

    @Override
    public String toString() {
        return Json.text(this);
    }
}
