package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.client.TokenEndpoint;
import io.minikafka.common.config.Secret;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The tokens of a login at an identity provider. The clients read the access token from a file each time they authenticate, and each
 * running command keeps that file fresh with the refresh token (RFC 6749, section 6).
 *
 * <p>Threads: any that may block. A provider may accept a refresh token only once, so one thread of one process renews at a time.
 */
public final class SavedTokens {
    /** For a provider that does not state the lifetime of its token. */
    private static final long ASSUMED_LIFETIME_SECONDS = 60;

    private static final long CHECK_INTERVAL_MS = 500;
    private static final long RETRY_MS = 15_000;

    /** How long the end of the process waits for a renewal, without which a refresh token that works only once is lost. */
    private static final long EXIT_WAIT_MS = 3_000;

    /** A file lock does not exclude the threads of its own process. */
    private static final ReentrantLock CHANGING = new ReentrantLock();

    private final Path accessToken;
    private final Path grant;
    private final Path lock;

    /** @param name of the files, without their extensions */
    SavedTokens(Path folder, String name) {
        this.accessToken = folder.resolve(name + ".token");
        this.grant = folder.resolve(name + ".grant");
        this.lock = folder.resolve(name + ".lock");
    }

    /**
     * What a provider has granted.
     *
     * @param answer of the token endpoint, with an access token
     * @param command repeats the login
     */
    public record Grant(Issuer issuer, String tokenEndpoint, JsonObject answer, String command) {}

    /** The token for the broker: the access token, or the ID token if only the provider can read the former. */
    public static String tokenIn(JsonObject answer) {
        boolean isOpaque = !claimsOf(answer.string("access_token")).has("exp");
        return answer.string(isOpaque && answer.isString("id_token") ? "id_token" : "access_token")
                .strip();
    }

    /** Unverified, and empty if it is no JSON web token. */
    public static JsonObject claimsOf(String token) {
        try {
            byte[] payload = Base64.getUrlDecoder().decode(token.replaceFirst("(?s)[^.]*\\.([^.]*).*", "$1"));
            return Json.readObject("token", payload);
        } catch (IllegalArgumentException | BrokerException notReadable) {
            return JsonObject.EMPTY;
        }
    }

    /** The settings with which a client uses the access token. */
    public Map<String, String> settings() {
        return settingsOf(accessToken);
    }

    public static Map<String, String> settingsOf(Path tokenFile) {
        return Map.of(
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url",
                tokenFile.toUri().toString());
    }

    boolean isUsedBy(Map<String, String> settings) {
        return settings.entrySet().containsAll(settings().entrySet());
    }

    public void save(Grant given) throws IOException {
        Map<String, String> values = new HashMap<>(Map.of(
                "issuer", given.issuer().url(),
                "client.id", given.issuer().clientId(),
                "client.secret", given.issuer().secret().value(),
                "authority", given.issuer().authority(),
                "token.endpoint", given.tokenEndpoint(),
                "command", given.command()));
        SavedLogin.createFolder(lock.getParent());
        exclusively(FileChannel::lock, () -> store(values, given.answer()));
    }

    void forget() throws IOException {
        if (Files.exists(grant) || Files.exists(accessToken)) {
            exclusively(FileChannel::lock, () -> {
                Files.deleteIfExists(grant);
                Files.deleteIfExists(accessToken);
            });
        }
        Files.deleteIfExists(lock);
    }

    /**
     * Renews the access token now if that is due, and from then on until the process ends.
     *
     * @throws CliException if there is no valid token
     */
    void keepFresh(Consumer<String> warn) {
        Optional<String> problem = tryToRenew();
        if (problem.isPresent() && isPast(read(), "expires.ms")) {
            throw CliException.failed(problem.get(), "");
        }
        problem.ifPresent(warn);
        Thread.ofPlatform().name("mini-kafka-token-renewal").daemon().start(() -> renewForEver(problem, warn));
        Runtime.getRuntime().addShutdownHook(new Thread(SavedTokens::endRenewals));
    }

    /** It polls, because the clock of a timer stands still while a laptop sleeps. It goes on after a refusal, since the user may log in again. */
    private void renewForEver(Optional<String> first, Consumer<String> warn) {
        Optional<String> said = first;
        try {
            while (true) {
                Optional<String> problem = tryToRenew();
                if (problem.isPresent() && !problem.equals(said)) {
                    said = problem;
                    warn.accept(problem.get());
                }
                Thread.sleep(problem.isPresent() ? RETRY_MS : CHECK_INTERVAL_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps the lock, so that no further renewal begins. */
    private static void endRenewals() {
        try {
            var _ = CHANGING.tryLock(EXIT_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the problem with its remedy. While the token is valid, it does not wait for another process that renews it. */
    private Optional<String> tryToRenew() {
        try {
            Map<String, String> values = read();
            if (isPast(values, "renew.ms")) {
                exclusively(isPast(values, "expires.ms") ? FileChannel::lock : FileChannel::tryLock, this::renewIfDue);
            }
            return Optional.empty();
        } catch (BrokerException | CliException e) {
            String next = e instanceof CliException own ? "; " + own.next() : "";
            return Optional.of("the saved login cannot be renewed: " + e.getMessage() + next);
        }
    }

    private void renewIfDue() throws IOException {
        Map<String, String> values = read();
        if (!isPast(values, "renew.ms")) {
            return;
        }
        try {
            store(values, refresh(values));
        } catch (BrokerException e) { // the next commands need not wait for a provider that is down
            long retryMs = Math.min(System.currentTimeMillis() + RETRY_MS, Long.parseLong(values.get("expires.ms")));
            values.put("renew.ms", Long.toString(retryMs));
            SavedLogin.write(grant, values);
            throw e;
        }
    }

    private JsonObject refresh(Map<String, String> values) {
        String again = "log in again with " + values.get("command");
        if (!values.containsKey("refresh.token")) {
            throw CliException.failed(
                    "the token has expired, and the identity provider gave no refresh token",
                    again + "; some providers give one for the scope offline_access");
        }
        Secret secret = new Secret(values.getOrDefault("client.secret", ""));
        Issuer issuer = new Issuer(values.get("issuer"), values.get("client.id"), secret, values.get("authority"));
        TokenEndpoint endpoint =
                issuer.endpoint("the saved token endpoint", values.get("token.endpoint"), error -> again);
        String form = issuer.form(Map.of("grant_type", "refresh_token", "refresh_token", values.get("refresh.token")));
        JsonObject answer = endpoint.post(Map.of(), form, Set.of());
        endpoint.required(answer, "access_token");
        return answer;
    }

    private void store(Map<String, String> values, JsonObject answer) throws IOException {
        String token = tokenIn(answer);
        long seconds = token.equals(answer.string("access_token").strip())
                ? TokenEndpoint.seconds(answer, "expires_in")
                : claimsOf(token).int64("exp", 0, Long.MAX_VALUE, 0) - System.currentTimeMillis() / 1000;
        long lifetimeMs = TimeUnit.SECONDS.toMillis(seconds > 0 ? seconds : ASSUMED_LIFETIME_SECONDS);
        long nowMs = System.currentTimeMillis();
        if (answer.isString("refresh_token")) {
            values.put("refresh.token", answer.string("refresh_token"));
        }
        values.putAll(Map.of("expires.ms", "0", "renew.ms", "0"));
        SavedLogin.write(grant, values); // after a crash at any step, the next command has a valid token or renews it
        SavedLogin.write(accessToken, token);
        values.put("expires.ms", Long.toString(nowMs + lifetimeMs));
        values.put(
                "renew.ms", Long.toString(nowMs + (values.containsKey("refresh.token") ? lifetimeMs / 2 : lifetimeMs)));
        SavedLogin.write(grant, values);
    }

    private static boolean isPast(Map<String, String> values, String time) {
        return System.currentTimeMillis() >= Long.parseLong(values.get(time));
    }

    private Map<String, String> read() {
        Properties properties;
        try {
            properties = UserText.readSettings(grant);
        } catch (IOException e) {
            throw unusable(e.toString());
        }
        Map<String, String> values = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> values.put(name, properties.getProperty(name)));
        if (!values.keySet().containsAll(Set.of("issuer", "client.id", "authority", "token.endpoint", "command"))
                || !values.getOrDefault("renew.ms", "").matches("[0-9]{1,18}")
                || !values.getOrDefault("expires.ms", "").matches("[0-9]{1,18}")) {
            throw unusable("it is damaged");
        }
        return values;
    }

    private interface Change {
        void run() throws IOException;
    }

    private interface Locking {
        /** Returns null if another process has the lock. */
        FileLock take(FileChannel channel) throws IOException;
    }

    private void exclusively(Locking locking, Change change) {
        CHANGING.lock();
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (locking.take(channel) != null) { // until the channel is closed
                change.run();
            }
        } catch (IOException e) {
            throw unusable(e.toString());
        } finally {
            CHANGING.unlock();
        }
    }

    private CliException unusable(String why) {
        return CliException.failed(grant + " cannot be used: " + why, "mini-kafka login replaces it");
    }
}
