package io.minikafka.broker.feature.schema.api;

import static io.minikafka.common.schema.SchemaOption.LATEST_ONLY;
import static io.minikafka.common.schema.SchemaOption.RESET_COMPATIBILITY;
import static io.minikafka.common.schema.SchemaOption.RESET_MODE;
import static io.minikafka.common.schema.SchemaOption.RESET_NORMALIZE;
import static io.minikafka.common.schema.SchemaOption.RESET_POLICY;
import static io.minikafka.common.schema.SchemaOption.WITH_SCHEMAS;
import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import io.minikafka.broker.feature.schema.api.RegistryOverHttp.Translation;
import io.minikafka.broker.feature.schema.api.RegistryRequest.Effect;
import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.http.RouteHandler;
import io.minikafka.broker.http.Router;
import io.minikafka.broker.http.SameOrigin;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.api.RegistryConfig;
import io.minikafka.common.formats.OtherRegistries;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The REST API of Confluent's Schema Registry. Each route only translates to a JSON-RPC method and back, so forwarding,
 * permissions, quotas and the audit log are those of the method. The first request for one of its paths loads this class.
 */
final class RegistryRoutes {
    private static final JsonObject OBJECT = JsonObject.EMPTY;

    private static final String OF_LISTS = "subjectPrefix deleted deletedOnly latestOnly offset limit";
    private static final String OF_LISTS_BY_ID = OF_LISTS + " subject";

    /** franz-go asks for each version of a list with the parameters of that list. */
    private static final String OF_A_VERSION = "format " + OF_LISTS;

    private static final List<Row> ROWS = List.of(
            new Row(POST, "/subjects/{subject}/versions", "normalize", RegistryRoutes::register),
            new Row(POST, "/subjects/{subject}", "normalize deleted format", RegistryRoutes::find).readOnly(),
            new Row(POST, "/compatibility/subjects/{subject}/versions", "normalize verbose", RegistryRoutes::check)
                    .readOnly(),
            new Row(
                            POST,
                            "/compatibility/subjects/{subject}/versions/{version}",
                            "normalize verbose",
                            RegistryRoutes::check)
                    .readOnly(),
            new Row(GET, "/subjects/{subject}/versions/{version}", OF_A_VERSION, in -> get(in, found -> found)),
            new Row(
                    GET,
                    "/subjects/{subject}/versions/{version}/schema",
                    "deleted format",
                    in -> get(in, RegistryRoutes::bareText)),
            new Row(GET, "/schemas/ids/{id}", "subject format", in -> get(in, found -> found)),
            new Row(GET, "/schemas/ids/{id}/schema", "subject format", in -> get(in, RegistryRoutes::bareText)),
            new Row(GET, "/schemas/guids/{guid}", "format", in -> get(in, found -> found)),
            new Row(GET, "/schemas/guids/{guid}/ids", "", in -> get(in, RegistryRoutes::idInContext)),
            new Row(GET, "/subjects", OF_LISTS, in -> list(in, version -> version.subject, LATEST_ONLY)),
            new Row(GET, "/subjects/{subject}/versions", OF_LISTS, in -> list(in, version -> version.version)),
            new Row(
                    GET,
                    "/subjects/{subject}/versions/{version}/referencedby",
                    OF_LISTS,
                    in -> list(in, version -> version.id)),
            new Row(GET, "/schemas", OF_LISTS + " format", in -> list(in, version -> version, WITH_SCHEMAS)),
            new Row(GET, "/schemas/ids/{id}/subjects", OF_LISTS_BY_ID, in -> list(in, version -> version.subject)),
            new Row(
                    GET,
                    "/schemas/ids/{id}/versions",
                    OF_LISTS_BY_ID,
                    in -> list(in, RegistryRoutes::subjectAndVersion)),
            new Row(DELETE, "/subjects/{subject}", "permanent", RegistryRoutes::delete),
            new Row(DELETE, "/subjects/{subject}/versions/{version}", "permanent", RegistryRoutes::delete),
            new Row(GET, "/config", "defaultToGlobal", RegistryRoutes::config),
            new Row(PUT, "/config", "", RegistryRoutes::setConfig),
            new Row(DELETE, "/config", "", RegistryRoutes::resetConfig),
            new Row(GET, "/config/{subject}", "defaultToGlobal", RegistryRoutes::config),
            new Row(PUT, "/config/{subject}", "", RegistryRoutes::setConfig),
            new Row(DELETE, "/config/{subject}", "", RegistryRoutes::resetConfig),
            new Row(GET, "/mode", "defaultToGlobal", RegistryRoutes::mode),
            new Row(PUT, "/mode", "force", RegistryRoutes::setMode),
            new Row(DELETE, "/mode", "", RegistryRoutes::resetMode),
            new Row(GET, "/mode/{subject}", "defaultToGlobal", RegistryRoutes::mode),
            new Row(PUT, "/mode/{subject}", "force", RegistryRoutes::setMode),
            new Row(DELETE, "/mode/{subject}", "", RegistryRoutes::resetMode),
            new Row(GET, OtherRegistries.CONFIGURED_SUBJECTS, "", in -> configuredSubjects()),
            new Row(GET, "/v1/metadata/id", "", in -> clusterId()));

    /** The constant responses, by path. They need no JSON-RPC method. */
    private static final Map<List<String>, Constant> CONSTANTS = Map.of(
            List.of("schemas", "types"),
            new Constant(
                    List.of(),
                    in -> array(Stream.of(SchemaType.values()).map(Enum::name).sorted())),
            List.of("contexts"),
            new Constant(List.of("contextPrefix", "offset", "limit"), RegistryRoutes::contexts),
            List.of("v1", "metadata", "version"),
            new Constant(
                    List.of(),
                    in -> OBJECT.with("version", SoftwareVersion.CURRENT).with("commitId", SoftwareVersion.commit())),
            List.of(""),
            new Constant(List.of(), in -> OBJECT));

    private record Constant(List<String> parameters, Function<RegistryRequest, Json.Writer> response) {
        Route route(List<String> path) {
            RouteHandler handler = call -> call.answer(HttpAnswer.text(
                    HttpResponseStatus.OK,
                    RegistryApi.CONTENT_TYPE,
                    Json.text(response.apply(new RegistryRequest(call, Effect.READS, path, path, parameters)))));
            return Route.get("/*", Route.Senders.SAME_ORIGIN, handler);
        }
    }

    /**
     * @param pattern the segments of the path; one in braces is a variable
     * @param parameters those of the query that the route reads
     */
    private record Row(
            HttpMethod method,
            Effect effect,
            List<String> pattern,
            List<String> parameters,
            Function<RegistryRequest, Translation<?>> translate) {
        Row(HttpMethod method, String pattern, String parameters, Function<RegistryRequest, Translation<?>> translate) {
            this(
                    method,
                    method.equals(GET) ? Effect.READS : Effect.CHANGES,
                    RegistryRequest.segments(pattern),
                    parameters.isEmpty() ? List.of() : List.of(parameters.split(" ")),
                    translate);
        }

        Row readOnly() {
            return new Row(method, Effect.READS, pattern, parameters, translate);
        }

        boolean matches(List<String> path) {
            return path.size() == pattern.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> pattern.get(i).startsWith("{")
                                    ? !path.get(i).isEmpty()
                                    : pattern.get(i).equals(path.get(i)));
        }

        Route route(JsonRpc rpc, List<String> path) {
            RouteHandler handler = call -> RegistryOverHttp.serve(
                    rpc, call, () -> translate.apply(new RegistryRequest(call, effect, pattern, path, parameters)));
            return Route.of(method, "/*", Route.Senders.SAME_ORIGIN, handler);
        }
    }

    private RegistryRoutes() {}

    /** @throws HttpRefusal 404, 405 or 415 */
    static Route route(JsonRpc rpc, HttpCall call) {
        List<String> path = RegistryRequest.segments(call.rawPath());
        if (CONSTANTS.containsKey(path)) {
            return Router.byMethod(call, List.of(CONSTANTS.get(path).route(path)));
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
                new GetSchema.Request(in.scope(), version, in.id(), in.variable("guid"), in.options()),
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
                        in.scope(),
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

    private static Json.Writer contexts(RegistryRequest in) {
        return array(Stream.of(".")
                .filter(context ->
                        context.startsWith(in.parameter("contextPrefix").orElse("")))
                .skip(in.number("offset", 0))
                .limit(in.number("limit", Integer.MAX_VALUE)));
    }

    /** The registry has the name that Confluent's has by default. */
    private static Translation<?> clusterId() {
        return new Translation<>(new ApiVersions.Request(Optional.empty(), Optional.empty()), result -> {
            JsonObject clusters =
                    OBJECT.with("kafka-cluster", result.clusterId).with("schema-registry-cluster", "schema-registry");
            return OBJECT.with("scope", OBJECT.with("path", List.of()).with("clusters", clusters))
                    .with("id", "");
        });
    }

    private static Translation<?> configuredSubjects() {
        return new Translation<>(
                new DescribeSubjects.Request(""),
                result -> OBJECT.with("subjects", List.copyOf(result.subjects.keySet())));
    }

    /** Clients expect a level in each config, so a subject without its own shows the global level. */
    private static Translation<?> config(RegistryRequest in) {
        return settings(in, (found, global) -> {
            JsonObject config = configIn(found, in);
            return found.compatibility.isPresent()
                    ? config
                    : config.with(
                                    RegistryConfig.LEVEL,
                                    global.compatibility.orElseThrow().name())
                            .with(RegistryConfig.INHERITED, true);
        });
    }

    private static Translation<?> mode(RegistryRequest in) {
        return settings(in, (found, global) -> OBJECT.with("mode", modeIn(found, in)));
    }

    private static Translation<?> settings(
            RegistryRequest in, BiFunction<SubjectSettings, SubjectSettings, Json.Writer> shown) {
        boolean withGlobal = in.isGlobal() || in.flag("defaultToGlobal");
        return new Translation<>(
                new DescribeSubjects.Request(in.subject()),
                result -> shown.apply(
                        result.subjects
                                .getOrDefault(in.subject(), SubjectSettings.NONE)
                                .or(withGlobal ? result.global : SubjectSettings.NONE),
                        result.global));
    }

    private static Translation<?> setConfig(RegistryRequest in) {
        return set(in, in.config(), in.optionsOfConfig());
    }

    private static Translation<?> setMode(RegistryRequest in) {
        return set(in, SubjectSettings.of(in.mode()), in.options());
    }

    private static Translation<?> set(RegistryRequest in, SubjectSettings settings, SchemaOption... options) {
        return new Translation<>(new AlterSubjects.Request(in.subject(), settings, options), result -> settings);
    }

    /** Java's client reads the level as {@code compatibilityLevel}, and franz-go as {@code compatibility}. */
    private static Translation<?> resetConfig(RegistryRequest in) {
        return reset(
                in,
                before -> {
                    JsonObject config = configIn(before, in);
                    return before.compatibility
                            .map(level -> config.with("compatibility", level.name()))
                            .orElse(config);
                },
                RESET_COMPATIBILITY,
                RESET_NORMALIZE,
                RESET_POLICY);
    }

    private static Translation<?> resetMode(RegistryRequest in) {
        return reset(in, before -> OBJECT.with("mode", modeIn(before, in)), RESET_MODE);
    }

    private static Translation<?> reset(
            RegistryRequest in, Function<SubjectSettings, Json.Writer> shown, SchemaOption... what) {
        return new Translation<>(
                new AlterSubjects.Request(in.subject(), SubjectSettings.NONE, in.options(what)),
                result ->
                        shown.apply(result.before.or(in.isGlobal() ? SubjectSettings.DEFAULTS : SubjectSettings.NONE)));
    }

    private static JsonObject configIn(SubjectSettings settings, RegistryRequest in) {
        if (settings.compatibility.isEmpty() && settings.normalize.isEmpty() && settings.policy.isEmpty()) {
            throw notSet(40408, "level of compatibility", in);
        }
        JsonObject config = OBJECT;
        if (settings.compatibility.isPresent()) {
            config = config.with(
                    RegistryConfig.LEVEL, settings.compatibility.get().name());
        }
        if (settings.policy.isPresent()) {
            config = config.with("compatibilityPolicy", settings.policy.get().name());
        }
        return settings.normalize.isPresent() ? config.with("normalize", settings.normalize.get()) : config;
    }

    private static String modeIn(SubjectSettings settings, RegistryRequest in) {
        return settings.mode.orElseThrow(() -> notSet(40409, "mode", in)).name();
    }

    private static HttpRefusal notSet(int code, String what, RegistryRequest in) {
        return HttpRefusal.ofCode(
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
