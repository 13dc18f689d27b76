package io.minikafka.broker.security;

import io.minikafka.common.config.Secret;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.sasl.ScramMechanism;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Checks passwords that clients send as they are. That takes milliseconds, so right ones are remembered for 5 minutes.
 *
 * <p>Threads: any. Those that check write the map.
 */
final class Passwords {
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier nanoClock;
    private final byte[] processKey = new byte[32]; // never leaves the memory, so a quick hash with it is safe
    private final Map<Sender, Right> right = new ConcurrentHashMap<>();

    /** @param listener the name of the one whose user it is; empty for a stored user */
    private record Sender(Optional<String> listener, String user, String host) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared as a whole
    private record Right(byte[] hash, Map<ScramMechanism, ScramCredential> credentials, long untilNanos) {}

    Passwords(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        new SecureRandom().nextBytes(processKey);
    }

    /** The refusal of a login. It does not tell whether there is such a user. */
    static BrokerException wrong() {
        return LoginAttempts.refusal("there is no such user, or the password is wrong");
    }

    /**
     * Whether the user has logged in with this password from this address a short time ago, and has no other since. Quick. From
     * another address, a guess has to wait like all others.
     */
    boolean isKnown(UserImage user, String password, String host) {
        return isKnown(new Sender(Optional.empty(), user.name(), host), user.credentials(), password);
    }

    /** The same for a user of a listener, whose password never changes. */
    boolean isKnown(SaslConfig sasl, String user, String password, String host) {
        return isKnown(new Sender(Optional.of(sasl.listener()), user, host), Map.of(), password);
    }

    private boolean isKnown(Sender sender, Map<ScramMechanism, ScramCredential> credentials, String password) {
        Right last = right.get(sender);
        return last != null
                && last.untilNanos - nanoClock.getAsLong() > 0
                && last.credentials.equals(credentials)
                && MessageDigest.isEqual(last.hash, quickHash(password));
    }

    /** Takes the same time whether there is such a user or not. */
    UserImage check(SecurityImage image, String name, String password, String host) {
        UserImage user = image.users().get(name);
        ScramMechanism mechanism = user == null || user.credentials().containsKey(ScramMechanism.SCRAM_SHA_256)
                ? ScramMechanism.SCRAM_SHA_256
                : ScramMechanism.SCRAM_SHA_512;
        ScramCredential credential = credential(image, mechanism, name);
        byte[] salted = mechanism.saltedPassword(
                password, Base64.getDecoder().decode(credential.salt()), credential.iterations());
        byte[] storedKey = mechanism.storedKey(mechanism.clientKey(salted));
        if (user == null
                || !MessageDigest.isEqual(storedKey, Base64.getDecoder().decode(credential.storedKey()))) {
            throw wrong();
        }
        remember(new Sender(Optional.empty(), name, host), user.credentials(), password);
        return user;
    }

    /** Compares with the password of a user of the listener. The time does not tell how much of it is right. */
    void check(SaslConfig sasl, String user, String password, String host) {
        Secret expected = sasl.passwordOf(user).orElseThrow(Passwords::wrong);
        if (!MessageDigest.isEqual(quickHash(expected.value()), quickHash(password))) {
            throw wrong();
        }
        remember(new Sender(Optional.of(sasl.listener()), user, host), Map.of(), password);
    }

    private void remember(Sender sender, Map<ScramMechanism, ScramCredential> credentials, String password) {
        long now = nanoClock.getAsLong();
        right.values().removeIf(old -> old.untilNanos - now <= 0);
        right.put(sender, new Right(quickHash(password), credentials, now + REMEMBERED_NANOS));
    }

    /**
     * The keys of a user. A name without a user always gets the same ones, which belong to no password. Takes the same time for
     * both, or a stranger could find out which users there are.
     */
    static ScramCredential credential(SecurityImage image, ScramMechanism mechanism, String name) {
        byte[] key = ("no user" + image.cookieKey()).getBytes(StandardCharsets.UTF_8);
        byte[] salt = Arrays.copyOf(mechanism.hmac(key, "salt " + name), ScramCredential.SALT_BYTES);
        ScramCredential ofNobody =
                ScramCredential.of(mechanism, salt, mechanism.hmac(key, name), ScramCredential.ITERATIONS);
        UserImage user = image.users().get(name);
        return user == null ? ofNobody : user.credentials().getOrDefault(mechanism, ofNobody);
    }

    private byte[] quickHash(String password) {
        return ScramMechanism.SCRAM_SHA_256.hmac(processKey, password);
    }
}
