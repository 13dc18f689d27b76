package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternMatch;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/** ACLs in JSON. */
public final class Acls {
    private Acls() {}

    public static Acl read(JsonObject in) {
        return new Acl(
                in.oneOf("type", ResourceType.class),
                optional(in, "pattern", PatternType.class).orElse(PatternType.LITERAL),
                in.string("name"),
                in.string("principal"),
                in.string("host", Acl.ANY),
                in.oneOf("operation", AclOperation.class),
                optional(in, "permission", AclPermission.class).orElse(AclPermission.ALLOW));
    }

    public static void write(JsonGenerator out, Acl acl) throws IOException {
        out.writeStartObject();
        out.writeStringField("type", acl.type.name());
        out.writeStringField("pattern", acl.pattern.name());
        out.writeStringField("name", acl.name);
        out.writeStringField("principal", acl.principal);
        out.writeStringField("host", acl.host);
        out.writeStringField("operation", acl.operation.name());
        out.writeStringField("permission", acl.permission.name());
        out.writeEndObject();
    }

    public static void write(JsonGenerator out, String field, Collection<Acl> acls) throws IOException {
        out.writeArrayFieldStart(field);
        for (Acl acl : acls) {
            write(out, acl);
        }
        out.writeEndArray();
    }

    static AclFilter readFilter(JsonObject in) {
        return new AclFilter(
                optional(in, "type", ResourceType.class),
                optional(in, "pattern", PatternMatch.class).orElse(PatternMatch.ANY),
                optional(in, "name"),
                optional(in, "principal"),
                optional(in, "host"),
                optional(in, "operation", AclOperation.class),
                optional(in, "permission", AclPermission.class));
    }

    static void writeFilters(JsonGenerator out, String field, Collection<AclFilter> filters) throws IOException {
        Json.writeObjects(out, field, filters, Acls::writeFields);
    }

    static void writeFields(JsonGenerator out, AclFilter filter) throws IOException {
        Json.writeIfPresent(out, "type", filter.type.map(Enum::name));
        out.writeStringField("pattern", filter.pattern.name());
        Json.writeIfPresent(out, "name", filter.name);
        Json.writeIfPresent(out, "principal", filter.principal);
        Json.writeIfPresent(out, "host", filter.host);
        Json.writeIfPresent(out, "operation", filter.operation.map(Enum::name));
        Json.writeIfPresent(out, "permission", filter.permission.map(Enum::name));
    }

    private static Optional<String> optional(JsonObject in, String field) {
        return Optional.ofNullable(in.string(field, null));
    }

    private static <E extends Enum<E>> Optional<E> optional(JsonObject in, String field, Class<E> type) {
        return in.has(field) ? Optional.of(in.oneOf(field, type)) : Optional.empty();
    }
}
