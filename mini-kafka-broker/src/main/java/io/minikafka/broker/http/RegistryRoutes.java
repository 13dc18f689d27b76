package io.minikafka.broker.http;

import static io.minikafka.common.schema.SchemaOption.LATEST_ONLY;
import static io.minikafka.common.schema.SchemaOption.RESET_COMPATIBILITY;
import static io.minikafka.common.schema.SchemaOption.RESET_MODE;
import static io.minikafka.common.schema.SchemaOption.WITH_SCHEMAS;
import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import io.minikafka.broker.http.RegistryOverHttp.Translation;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The REST API of Confluent's Schema Registry. Each route only translates to a JSON-RPC method and back, so forwarding,
 * permissions, quotas and the audit log are those of the method. The first request for one of its paths loads this class.
 */
final class RegistryRoutes {
    private static final JsonObject OBJECT = JsonObject.EMPTY;

    private static final List<Row> ROWS = List.of(
            new Row(POST, "/subjects/{subject}/versions", RegistryRoutes::register),
            new Row(POST, "/subjects/{subject}", RegistryRoutes::find),
            new Row(POST, "/compatibility/subjects/{subject}/versions", RegistryRoutes::check),
            new Row(POST, "/compatibility/subjects/{subject}/versions/{version}", RegistryRoutes::check),
            new Row(GET, "/subjects/{subject}/versions/{version}", in -> get(in, found -> found)),
            new Row(GET, "/subjects/{subject}/versions/{version}/schema", in -> get(in, RegistryRoutes::bareText)),
            new Row(GET, "/schemas/ids/{id}", in -> get(in, found -> found)),
            new Row(GET, "/schemas/ids/{id}/schema", in -> get(in, RegistryRoutes::bareText)),
            new Row(GET, "/schemas/guids/{guid}", in -> get(in, found -> found)),
            new Row(GET, "/schemas/guids/{guid}/ids", in -> get(in, RegistryRoutes::idInContext)),
            new Row(GET, "/subjects", in -> list(in, version -> version.subject, LATEST_ONLY)),
            new Row(GET, "/subjects/{subject}/versions", in -> list(in, version -> version.version)),
            new Row(GET, "/subjects/{subject}/versions/{version}/referencedby", in -> list(in, version -> version.id)),
            new Row(GET, "/schemas", in -> list(in, version -> version, WITH_SCHEMAS)),
            new Row(GET, "/schemas/ids/{id}/subjects", in -> list(in, version -> version.subject)),
            new Row(GET, "/schemas/ids/{id}/versions", in -> list(in, RegistryRoutes::subjectAndVersion)),
            new Row(DELETE, "/subjects/{subject}", RegistryRoutes::delete),
            new Row(DELETE, "/subjects/{subject}/versions/{version}", RegistryRoutes::delete),
            new Row(GET, "/config", RegistryRoutes::level),
            new Row(PUT, "/config", RegistryRoutes::setLevel),
            new Row(DELETE, "/config", RegistryRoutes::resetLevel),
            new Row(GET, "/config/{subject}", RegistryRoutes::level),
            new Row(PUT, "/config/{subject}", RegistryRoutes::setLevel),
            new Row(DELETE, "/config/{subject}", RegistryRoutes::resetLevel),
            new Row(GET, "/mode", RegistryRoutes::mode),
            new Row(PUT, "/mode", RegistryRoutes::setMode),
            new Row(DELETE, "/mode", RegistryRoutes::resetMode),
            new Row(GET, "/mode/{subject}", RegistryRoutes::mode),
            new Row(PUT, "/mode/{subject}", RegistryRoutes::setMode),
            new Row(DELETE, "/mode/{subject}", RegistryRoutes::resetMode));

    /** What needs no method, by path. */
    private static final Map<List<String>, Json.Writer> CONSTANTS = Map.of(
            List.of("schemas", "types"),
                    array(Stream.of(SchemaType.values()).map(Enum::name).sorted()),
            List.of("contexts"), array(Stream.of(".")),
            List.of(""), OBJECT);

    /** @param pattern the segments of the path; one in braces is a variable */
    private record Row(HttpMethod method, List<String> pattern, Function<RegistryRequest, Translation<?>> translate) {
        Row(HttpMethod method, String pattern, Function<RegistryRequest, Translation<?>> translate) {
            this(method, RegistryRequest.segments(pattern), translate);
        }

        boolean matches(List<String> path) {
            return path.size() == pattern.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> pattern.get(i).startsWith("{")
                                    ? !path.get(i).isEmpty()
                                    : pattern.get(i).equals(path.get(i)));
        }

        Route route(JsonRpc rpc, List<String> path) {
            RouteHandler handler = call ->
                    RegistryOverHttp.serve(rpc, call, () -> translate.apply(new RegistryRequest(call, pattern, path)));
            return Route.of(method, "/*", Route.Senders.SAME_ORIGIN, handler);
        }
    }

    private RegistryRoutes() {}

    /** @throws HttpRefusal 404, 405 or 415 */
    static Route route(JsonRpc rpc, HttpCall call) {
        List<String> path = RegistryRequest.segments(call.rawPath());
        if (CONSTANTS.containsKey(path)) {
            RouteHandler constant = asked -> asked.answer(
                    HttpAnswer.text(HttpResponseStatus.OK, HttpAnswer.REGISTRY, Json.text(CONSTANTS.get(path))));
            return Router.byMethod(call, List.of(Route.get("/*", Route.Senders.SAME_ORIGIN, constant)));
        }
        Route route = Router.byMethod(
                call,
                ROWS.stream()
                        .filter(row -> row.matches(path))
                        .map(row -> row.route(rpc, path))
                        .toList());
        if (route.method().equals(POST) || route.method().equals(PUT)) {
            SameOrigin.requireType(call, RegistryRequest.TYPES);
        }
        return route;
    }

    /** The response has no schema: Python's client would keep its text, and then fail to read Protobuf. */
    private static Translation<?> register(RegistryRequest in) {
        return new Translation<>(
                new RegisterSchema.Request(
                        in.subject(), in.schema(), in.field("id", 0), in.field("version", 1), in.optionsOfSchema()),
                result -> OBJECT.with("id", (long) result.version.id)
                        .with("version", (long) result.version.version)
                        .with("guid", result.version.guid));
    }

    private static Translation<?> find(RegistryRequest in) {
        return new Translation<>(
                new FindSchema.Request(in.subject(), in.schema(), in.optionsOfSchema()), result -> result.version);
    }

    private static Translation<?> check(RegistryRequest in) {
        boolean isVerbose = in.flag("verbose");
        return new Translation<>(
                new CheckSchema.Request(
                        in.subject(), in.version(), in.schema(), Optional.empty(), in.optionsOfSchema()),
                result -> {
                    JsonObject verdict = OBJECT.with("is_compatible", result.reasons.isEmpty());
                    return isVerbose ? verdict.with("messages", result.reasons) : verdict;
                });
    }

    private static Translation<?> get(RegistryRequest in, Function<SchemaVersion, Json.Writer> shown) {
        int version = in.version() == SchemaVersion.ALL ? SchemaVersion.LATEST : in.version();
        return new Translation<>(
                new GetSchema.Request(in.subject(), version, in.id(), in.variable("guid"), in.options()),
                result -> shown.apply(result.found));
    }

    private static Json.Writer bareText(SchemaVersion found) {
        return out -> out.writeRaw(found.schema.text);
    }

    private static Json.Writer idInContext(SchemaVersion found) {
        return array(Stream.of(OBJECT.with("context", ".").with("id", (long) found.id)));
    }

    private static Json.Writer subjectAndVersion(SchemaVersion version) {
        return OBJECT.with("subject", version.subject).with("version", (long) version.version);
    }

    /** Several versions may refer to a schema with one id, or have an id in one subject: such a list names each once. */
    private static Translation<?> list(
            RegistryRequest in, Function<SchemaVersion, Object> shown, SchemaOption... options) {
        return new Translation<>(
                new ListSchemas.Request(
                        in.subject(),
                        in.subjectPrefix(),
                        in.id(),
                        in.version(),
                        in.number("offset", 0),
                        in.number("limit", Integer.MAX_VALUE),
                        in.options(options)),
                result -> array(result.versions.stream().map(shown).distinct()));
    }

    private static Translation<?> delete(RegistryRequest in) {
        boolean isAll = in.version() == SchemaVersion.ALL;
        return new Translation<>(
                new DeleteSchemas.Request(in.subject(), in.version(), in.options()),
                result -> isAll ? array(result.versions.stream()) : out -> out.writeNumber(result.versions.get(0)));
    }

    private static Translation<?> level(RegistryRequest in) {
        return settings(in, found -> OBJECT.with("compatibilityLevel", levelIn(found, in)));
    }

    private static Translation<?> mode(RegistryRequest in) {
        return settings(in, found -> OBJECT.with("mode", modeIn(found, in)));
    }

    private static Translation<?> settings(RegistryRequest in, Function<SubjectSettings, Json.Writer> shown) {
        boolean withGlobal = in.subject().isEmpty() || in.flag("defaultToGlobal");
        return new Translation<>(
                new DescribeSubjects.Request(in.subject()),
                result -> shown.apply(result.subjects
                        .getOrDefault(in.subject(), SubjectSettings.NONE)
                        .or(withGlobal ? result.global : SubjectSettings.NONE)));
    }

    private static Translation<?> setLevel(RegistryRequest in) {
        return set(in, SubjectSettings.of(in.setting("compatibility", Compatibility.class, 42203)));
    }

    private static Translation<?> setMode(RegistryRequest in) {
        return set(in, SubjectSettings.of(in.setting("mode", SchemaMode.class, 42204)));
    }

    private static Translation<?> set(RegistryRequest in, SubjectSettings settings) {
        return new Translation<>(new AlterSubjects.Request(in.subject(), settings, in.options()), result -> settings);
    }

    /** Java's client reads the first of the two names, and franz-go the second. */
    private static Translation<?> resetLevel(RegistryRequest in) {
        return reset(
                in,
                RESET_COMPATIBILITY,
                before -> OBJECT.with("compatibilityLevel", levelIn(before, in))
                        .with("compatibility", levelIn(before, in)));
    }

    private static Translation<?> resetMode(RegistryRequest in) {
        return reset(in, RESET_MODE, before -> OBJECT.with("mode", modeIn(before, in)));
    }

    private static Translation<?> reset(
            RegistryRequest in, SchemaOption what, Function<SubjectSettings, Json.Writer> shown) {
        return new Translation<>(
                new AlterSubjects.Request(in.subject(), SubjectSettings.NONE, in.options(what)),
                result -> shown.apply(
                        result.before.or(in.subject().isEmpty() ? SubjectSettings.DEFAULTS : SubjectSettings.NONE)));
    }

    private static String levelIn(SubjectSettings settings, RegistryRequest in) {
        return settings.compatibility
                .orElseThrow(() -> notSet(40408, "level of compatibility", in))
                .name();
    }

    private static String modeIn(SubjectSettings settings, RegistryRequest in) {
        return settings.mode.orElseThrow(() -> notSet(40409, "mode", in)).name();
    }

    private static HttpRefusal notSet(int code, String what, RegistryRequest in) {
        return HttpRefusal.ofRegistry(
                code,
                "the subject \"" + HttpRefusal.shortened(in.subject()) + "\" has no " + what
                        + " of its own; the global one counts");
    }

    /** @param elements strings, integers, or what writes itself */
    private static Json.Writer array(Stream<?> elements) {
        List<?> all = elements.toList();
        return out -> {
            out.writeStartArray();
            for (Object element : all) {
                if (element instanceof Json.Writer writer) {
                    writer.writeTo(out);
                } else {
                    out.writeObject(element);
                }
            }
            out.writeEndArray();
        };
    }
}
