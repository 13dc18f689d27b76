package io.minikafka.broker.security;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.security.SecurityChange.ChangeQuotas;
import io.minikafka.broker.security.SecurityChange.PutAcls;
import io.minikafka.broker.security.SecurityChange.PutCookieKey;
import io.minikafka.broker.security.SecurityChange.PutToken;
import io.minikafka.broker.security.SecurityChange.PutUser;
import io.minikafka.broker.security.SecurityChange.RemoveAcls;
import io.minikafka.broker.security.SecurityChange.RemoveToken;
import io.minikafka.broker.security.SecurityChange.RemoveUser;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.api.Acls;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.sasl.ScramMechanism;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Users, permissions and quotas, and their changes, as JSON. It contains secrets. Readers ignore fields that they do not know. */
public final class SecurityJson {
    private SecurityJson() {}

    public static SecurityImage readImage(JsonObject in) {
        return new SecurityImage(
                in.string("cookieKey"),
                in.list("users", SecurityJson::readUser).stream()
                        .collect(Collectors.toMap(UserImage::name, Function.identity())),
                in.list("tokens", SecurityJson::readToken).stream()
                        .collect(Collectors.toMap(TokenImage::id, Function.identity())),
                new HashSet<>(in.list("acls", Acls::read)),
                in.list("quotas", quotas -> quotas).stream()
                        .collect(Collectors.toMap(SecurityJson::readEntity, SecurityJson::readQuotas)),
                new Logouts(
                        in.int64("loggedOutUntilMs", 0, Long.MAX_VALUE, 0),
                        in.listOrEmpty("logouts", SecurityJson::readSession).stream()
                                .collect(Collectors.groupingBy(
                                        Logouts.Session::user,
                                        Collectors.mapping(
                                                Logouts.Session::beganMs, Collectors.toUnmodifiableList())))));
    }

    /** Writes the fields of an object. */
    public static void writeFields(JsonGenerator out, SecurityImage image) throws IOException {
        out.writeStringField("cookieKey", image.cookieKey());
        Json.writeObjects(out, "users", new TreeMap<>(image.users()).values(), SecurityJson::writeFields);
        Json.writeObjects(out, "tokens", new TreeMap<>(image.tokens()).values(), SecurityJson::writeFields);
        writeAcls(out, image.acls());
        Json.writeObjects(out, "quotas", image.quotas().entrySet(), (fields, quotas) -> {
            Map<String, Optional<Double>> values = new HashMap<>();
            quotas.getValue().forEach((name, value) -> values.put(name, Optional.of(value)));
            writeFields(fields, new ChangeQuotas(quotas.getKey(), values));
        });
        out.writeNumberField("loggedOutUntilMs", image.logouts().allUntilMs());
        List<Logouts.Session> ended = new ArrayList<>();
        new TreeMap<>(image.logouts().byUser())
                .forEach((user, began) -> began.forEach(ms -> ended.add(new Logouts.Session(user, ms))));
        Json.writeObjects(out, "logouts", ended, SecurityJson::writeFields);
    }

    public static SecurityChange readChange(JsonObject in) {
        if (in.has("putUser")) {
            return new PutUser(
                    readUser(in.object("putUser")),
                    in.int64("replaces", 0, Long.MAX_VALUE),
                    in.listOrEmpty("acls", Acls::read));
        }
        if (in.has("removeUser")) {
            return new RemoveUser(in.string("removeUser"));
        }
        if (in.has("putToken")) {
            return new PutToken(readToken(in.object("putToken")));
        }
        if (in.has("removeToken")) {
            return new RemoveToken(in.string("removeToken"));
        }
        if (in.has("putAcls")) {
            return new PutAcls(in.object("putAcls").list("acls", Acls::read));
        }
        if (in.has("removeAcls")) {
            return new RemoveAcls(in.object("removeAcls").list("acls", Acls::read));
        }
        if (in.has("putQuotas")) {
            JsonObject change = in.object("putQuotas");
            return new ChangeQuotas(readEntity(change), readChanged(change.object("quotas")));
        }
        if (in.has("logOut")) {
            return new SecurityChange.LogOut(readSession(in.object("logOut")));
        }
        return new PutCookieKey(in.string("putCookieKey"));
    }

    public static void writeChange(JsonGenerator out, SecurityChange change) throws IOException {
        switch (change) {
            case PutUser put -> {
                Json.writeObject(out, "putUser", put.user(), SecurityJson::writeFields);
                out.writeNumberField("replaces", put.replaces());
                writeAcls(out, put.acls());
            }
            case RemoveUser remove -> out.writeStringField("removeUser", remove.name());
            case PutToken put -> Json.writeObject(out, "putToken", put.token(), SecurityJson::writeFields);
            case RemoveToken remove -> out.writeStringField("removeToken", remove.id());
            case PutAcls put -> Json.writeObject(out, "putAcls", put.acls(), SecurityJson::writeAcls);
            case RemoveAcls remove -> Json.writeObject(out, "removeAcls", remove.acls(), SecurityJson::writeAcls);
            case ChangeQuotas quotas -> Json.writeObject(out, "putQuotas", quotas, SecurityJson::writeFields);
            case SecurityChange.LogOut logOut ->
                Json.writeObject(out, "logOut", logOut.session(), SecurityJson::writeFields);
            case PutCookieKey put -> out.writeStringField("putCookieKey", put.key());
        }
    }

    private static UserImage readUser(JsonObject in) {
        JsonObject stored = in.object("credentials");
        Map<ScramMechanism, ScramCredential> credentials = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            if (stored.has(mechanism.wireName)) {
                JsonObject keys = stored.object(mechanism.wireName);
                credentials.put(
                        mechanism,
                        new ScramCredential(
                                keys.string("salt"),
                                keys.string("storedKey"),
                                keys.string("serverKey"),
                                keys.int32("iterations", 1, Integer.MAX_VALUE)));
            }
        }
        return new UserImage(
                in.string("name"),
                in.bool("admin", false),
                in.int64("passwordVersion", 0, Long.MAX_VALUE),
                credentials);
    }

    private static void writeFields(JsonGenerator out, UserImage user) throws IOException {
        out.writeStringField("name", user.name());
        out.writeBooleanField("admin", user.admin());
        out.writeNumberField("passwordVersion", user.passwordVersion());
        out.writeObjectFieldStart("credentials");
        for (Map.Entry<ScramMechanism, ScramCredential> credential :
                user.credentials().entrySet()) {
            ScramCredential keys = credential.getValue();
            out.writeObjectFieldStart(credential.getKey().wireName);
            out.writeStringField("salt", keys.salt());
            out.writeStringField("storedKey", keys.storedKey());
            out.writeStringField("serverKey", keys.serverKey());
            out.writeNumberField("iterations", keys.iterations());
            out.writeEndObject();
        }
        out.writeEndObject();
    }

    private static TokenImage readToken(JsonObject in) {
        return new TokenImage(
                in.string("id"),
                in.string("user"),
                in.string("sha256"),
                in.int64("createdMs", 0, Long.MAX_VALUE),
                in.int64("expiresMs", 0, Long.MAX_VALUE));
    }

    private static void writeFields(JsonGenerator out, TokenImage token) throws IOException {
        out.writeStringField("id", token.id());
        out.writeStringField("user", token.user());
        out.writeStringField("sha256", token.sha256());
        out.writeNumberField("createdMs", token.createdMs());
        out.writeNumberField("expiresMs", token.expiresMs());
    }

    private static Logouts.Session readSession(JsonObject in) {
        return new Logouts.Session(in.string("user"), in.int64("beganMs"));
    }

    private static void writeFields(JsonGenerator out, Logouts.Session session) throws IOException {
        out.writeStringField("user", session.user());
        out.writeNumberField("beganMs", session.beganMs());
    }

    private static void writeAcls(JsonGenerator out, Collection<Acl> acls) throws IOException {
        Acls.write(
                out,
                "acls",
                acls.stream().sorted(Comparator.comparing(Acl::toString)).toList());
    }

    private static QuotaEntity readEntity(JsonObject in) {
        return new QuotaEntity(in.string("user", null), in.string("clientId", null));
    }

    private static Map<String, Double> readQuotas(JsonObject in) {
        Map<String, Double> quotas = new HashMap<>();
        readChanged(in.object("quotas")).forEach((name, quota) -> quotas.put(name, quota.orElseThrow()));
        return Map.copyOf(quotas);
    }

    /** What is null loses its limit. */
    private static Map<String, Optional<Double>> readChanged(JsonObject in) {
        Map<String, Optional<Double>> quotas = new HashMap<>();
        in.names().forEach(name -> quotas.put(name, in.has(name) ? Optional.of(in.float64(name)) : Optional.empty()));
        return Map.copyOf(quotas);
    }

    private static void writeFields(JsonGenerator out, ChangeQuotas change) throws IOException {
        out.writeStringField("user", change.entity().user());
        out.writeStringField("clientId", change.entity().clientId());
        out.writeObjectFieldStart("quotas");
        for (Map.Entry<String, Optional<Double>> quota : change.quotas().entrySet()) {
            if (quota.getValue().isPresent()) {
                out.writeNumberField(quota.getKey(), quota.getValue().get());
            } else {
                out.writeNullField(quota.getKey());
            }
        }
        out.writeEndObject();
    }
}
