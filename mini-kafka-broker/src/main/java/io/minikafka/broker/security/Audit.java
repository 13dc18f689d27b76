package io.minikafka.broker.security;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.text.Phrases;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the logger {@code io.minikafka.audit} who did what, from where, and with which result: one JSON object a line. What
 * clients repeat is written once a minute, with a count.
 *
 * <p>Threads: any.
 */
public final class Audit {
    private static final Logger LOG = LoggerFactory.getLogger("io.minikafka.audit");

    /** So many different lines a minute, so that no client can fill the disk. Changes are always written. */
    static final int MAX_LINES = 1000;

    private static final int MAX_REQUEST_CHARS = 1_000_000; // enough for a batch of apply or schemas import
    private static final int MAX_NAME_CHARS = 300;
    private static final String OK = "ok";
    private static final String REFUSED = "refused";
    private static final String CERTIFICATE = "certificate";

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Repeated logins; // apart from what fails, or a flood of failures could hide them
    private final Repeated failures;
    private final Repeated refused; // what clients may not do; strangers could hide that, too
    private final Repeated allowed;
    private final Refusals refusals = new Refusals();
    private final AtomicReference<RecentGroups> recentGroups = new AtomicReference<>(); // null until a user has groups

    public Audit(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.logins = new Repeated();
        this.failures = new Repeated();
        this.refused = new Repeated();
        this.allowed = new Repeated();
    }

    /**
     * A client has proved who it is.
     *
     * @param mechanism such as {@code SCRAM-SHA-256}, {@code token} or {@code cookie}
     */
    public void loggedIn(Access access, String mechanism) {
        String principal = access.principal();
        String host = access.host();
        List<String> groups = access.identity().groups();
        RecentGroups recent = groups.isEmpty()
                ? recentGroups.get()
                : recentGroups.updateAndGet(known -> known == null ? new RecentGroups() : known);
        if (recent != null) {
            recent.add(access.identity());
        }
        logins.write(
                List.of(principal, host, mechanism, groups),
                () -> line("login", principal, host, OK, out -> {
                    out.writeStringField("mechanism", mechanism);
                    if (!groups.isEmpty()) {
                        out.writeFieldName("groups");
                        out.writeArray(groups.toArray(String[]::new), 0, groups.size());
                    }
                }));
    }

    /** The groups of all users at their last logins on this broker. */
    public Set<String> recentGroups() {
        RecentGroups recent = recentGroups.get();
        return recent == null ? Set.of() : recent.all();
    }

    /** The groups of the user at the last login on this broker, if it remembers that. */
    public List<String> groupsOf(String principal) {
        RecentGroups recent = recentGroups.get();
        return recent == null ? List.of() : recent.of(principal);
    }

    /**
     * A client could not prove who it is.
     *
     * @param user whom the client wants to be; empty if it does not say
     */
    public void loginFailed(String user, String host, String mechanism) {
        String principal = Acl.principal(Phrases.shortened(user, MAX_NAME_CHARS));
        String result = ErrorCode.SASL_AUTHENTICATION_FAILED.name();
        failures.write(
                List.of(principal, host, mechanism),
                () -> line("login", principal, host, result, out -> out.writeStringField("mechanism", mechanism)));
    }

    /** A client has proved who it is with its certificate. */
    void certificateAccepted(String user, String subject, String host) {
        String principal = Acl.principal(user);
        logins.write(
                List.of(principal, host, CERTIFICATE, subject),
                () -> line("login", principal, host, OK, out -> writeCertificate(out, subject)));
    }

    /**
     * The certificate of a client does not log it in.
     *
     * @param subject empty if it has none, or if the client has shown no certificate
     */
    public void certificateRefused(String subject, String host, String reason) {
        String shown = Phrases.shortened(subject, MAX_NAME_CHARS);
        failures.write(
                List.of(shown, host, CERTIFICATE),
                () -> line("login", "", host, REFUSED, out -> {
                    writeCertificate(out, shown);
                    out.writeStringField("reason", Phrases.shortened(reason, MAX_NAME_CHARS));
                }));
    }

    private static void writeCertificate(JsonGenerator out, String subject) throws IOException {
        out.writeStringField("mechanism", CERTIFICATE);
        out.writeStringField("subject", subject);
    }

    /** A group of the client has allowed a change. */
    void allowed(String principal, String host, AclOperation operation, ResourceType type, String name, String group) {
        String shown = Phrases.shortened(name, MAX_NAME_CHARS);
        allowed.write(
                List.of(principal, host, operation, type, shown, group),
                () -> line("access", principal, host, OK, access(operation, type, shown, Optional.of(group))));
    }

    private static Json.Writer access(AclOperation operation, ResourceType type, String name, Optional<String> group) {
        return out -> {
            out.writeStringField("operation", operation.name());
            out.writeStringField("type", type.name());
            out.writeStringField("name", name);
            Json.writeIfPresent(out, "group", group);
        };
    }

    /**
     * A client may not do what it wants.
     *
     * @param group whose ACL denies it
     */
    void refused(
            String principal,
            String host,
            AclOperation operation,
            ResourceType type,
            String name,
            Optional<String> group) {
        String shown = Phrases.shortened(name, MAX_NAME_CHARS);
        boolean written = refused.write(
                List.of(principal, host, operation, type, shown, group),
                () -> line("access", principal, host, REFUSED, access(operation, type, shown, group)));
        // One request may be refused thousands of names. And no ACL of the user could override a group's deny.
        if (written && name.length() <= MAX_NAME_CHARS && group.isEmpty()) {
            Acl missing = new Acl(type, PatternType.LITERAL, name, principal, Acl.ANY, operation, AclPermission.ALLOW);
            refusals.add(clock.millis(), host, missing);
        }
    }

    public Refusals refusals() {
        return refusals;
    }

    /**
     * Somebody has changed topics, configs, users, ACLs, quotas and so on, or a part of what he wanted to.
     *
     * @param request contains no secrets
     */
    public void changed(Access access, String method, Json.Writer request, Optional<ErrorCode> error) {
        write(change(access, method, request, error.map(ErrorCode::name).orElse(OK), MAX_REQUEST_CHARS));
    }

    /** Somebody has failed to do that. Clients without permission can try again and again. */
    public void changedNothing(Access access, String method, Json.Writer request, ErrorCode error) {
        String line = change(access, method, request, error.name(), MAX_NAME_CHARS);
        failures.write(line, () -> line);
    }

    private static String change(Access access, String method, Json.Writer request, String result, int maxChars) {
        String shown = Json.text(request);
        return line(method, access.principal(), access.host(), result, out -> {
            out.writeFieldName("request");
            if (shown.length() <= maxChars) {
                out.writeRawValue(shown);
            } else {
                out.writeString(Phrases.shortened(shown, maxChars));
            }
        });
    }

    /** New connections get another certificate. */
    public void certificateChanged(String subject, Instant validUntil) {
        write(line("certificate", "", "", OK, out -> {
            out.writeStringField("subject", subject);
            out.writeStringField("validUntil", validUntil.toString());
        }));
    }

    /** @param details what this event has besides what all have */
    private static String line(String event, String principal, String host, String result, Json.Writer details) {
        return Json.text(Json.objectOf(out -> {
            out.writeStringField("event", event);
            out.writeStringField("principal", principal);
            out.writeStringField("host", host);
            details.writeTo(out);
            out.writeStringField("result", result);
        }));
    }

    /** Adds the time, so that a file with nothing but these lines says when. */
    private void write(String line) {
        LOG.info("{\"time\":\"{}\",{}", clock.instant(), line.substring(1));
    }

    /** Lines that clients can repeat: each is written once a minute, with a count. */
    private final class Repeated {
        private final Map<Object, OncePerMinute> recent = new ConcurrentHashMap<>();
        private final OncePerMinute others = new OncePerMinute(nanoTime);

        /**
         * Makes the line only if it is written. Returns whether it was.
         *
         * @param event what distinguishes it from others
         */
        boolean write(Object event, Supplier<String> line) {
            OncePerMinute known = recent.get(event);
            if (known == null && recent.size() >= MAX_LINES && !others.say(this::forget)) {
                return false;
            }
            OncePerMinute repeated =
                    known == null ? recent.computeIfAbsent(event, first -> new OncePerMinute(nanoTime)) : known;
            return repeated.say(unsaid -> {
                String made = line.get();
                Audit.this.write(made.substring(0, made.length() - 1) + ",\"count\":" + (unsaid + 1) + "}");
            });
        }

        private void forget(int unwritten) {
            recent.clear();
            if (unwritten > 0) {
                Audit.this.write("{\"event\":\"others\",\"count\":" + unwritten + "}");
            }
        }
    }
}
