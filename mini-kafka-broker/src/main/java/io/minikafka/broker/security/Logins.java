package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.sasl.ScramMechanism;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out who somebody is, for all protocols. A wrong password is answered late, and in the same way whether there is such a
 * user or not.
 *
 * <p>Threads: any. Futures complete at once or on the worker.
 */
public final class Logins {
    /** A broker has shown its certificate, and says for whom it asks (RFC 4422, appendix A). */
    public static final String EXTERNAL = "EXTERNAL";

    private static final String PLAIN = SaslConfig.PLAIN;
    private static final String OAUTHBEARER = SaslConfig.OAUTHBEARER;
    private static final String PASSWORD = "password";
    private static final String TOKEN = "token";
    static final String COOKIE = "cookie";
    private static final int NONCE_BYTES = 24;

    private final Supplier<SecurityImage> image;
    private final Authorizer authorizer;
    private final OutsideNames outside;
    private final Audit audit;
    private final InstantSource clock;
    private final LoginAttempts attempts;
    private final Passwords passwords;
    private final Tokens tokens;
    private final OpenLogins open;
    private final LogoutLimit logoutLimit = new LogoutLimit();
    private final SecureRandom random = new SecureRandom();
    private final Map<JwtConfig, JsonWebTokens> providers = new ConcurrentHashMap<>(); // filled at startup
    private final Map<OidcConfig, SingleSignOn> signOns = new ConcurrentHashMap<>(); // the same
    private volatile Function<SecurityChange, CompletableFuture<?>> logouts; // set at startup

    /**
     * @param image the users of this moment
     * @param worker computes the hashes of passwords
     */
    public Logins(
            Supplier<SecurityImage> image,
            Authorizer authorizer,
            OutsideNames outside,
            Audit audit,
            EventExecutor worker,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.image = image;
        this.authorizer = authorizer;
        this.outside = outside;
        this.audit = audit;
        this.clock = clock;
        this.attempts = new LoginAttempts(worker, nanoClock, audit);
        this.passwords = new Passwords(nanoClock);
        this.tokens = new Tokens(clock);
        this.open = new OpenLogins(image, clock);
    }

    /** Checks the JSON web tokens of the listeners with this provider. To be called before the first login. */
    public Logins with(JwtConfig provider, JsonWebTokens checked) {
        providers.put(provider, checked);
        return this;
    }

    /** The same for the console's single sign-on. */
    public void add(OidcConfig provider, SingleSignOn signOn) {
        signOns.put(provider, signOn);
    }

    /** Says how a logout is stored. To be called before the first login. */
    public void storeLogoutsWith(Function<SecurityChange, CompletableFuture<?>> store) {
        logouts = store;
    }

    /** Empty if the listener has no single sign-on. */
    public Optional<SingleSignOn> signOn(SaslConfig sasl) {
        return sasl.signOn().map(signOns::get);
    }

    /**
     * Checks a password, or a token of the user in its place. A user of the listener hides a stored one with the same name. Fails
     * with {@link ErrorCode#SASL_AUTHENTICATION_FAILED}, or with a retriable error if too many log in at once.
     */
    public CompletableFuture<Login> withPassword(SaslConfig sasl, String user, String password, String host) {
        if (!sasl.takesPasswords()) {
            return refuseKind(user, host, PASSWORD);
        }
        if (sasl.passwordOf(user).isPresent()) {
            return checkAtListener(sasl, user, password, host).thenApply(name -> loginAtListener(name, host, PASSWORD));
        }
        Optional<TokenImage> token =
                tokens.find(image.get(), password).filter(found -> found.user().equals(user));
        return token.isPresent()
                ? CompletableFuture.completedFuture(login(token.get(), host))
                : check(user, password, host).thenApply(found -> login(found, host, PASSWORD));
    }

    private <T> CompletableFuture<T> refuseKind(String user, String host, String mechanism) {
        audit.loginFailed(user, host, mechanism);
        return CompletableFuture.failedFuture(LoginAttempts.refusal(SaslConfig.ONLY_JWTS));
    }

    private CompletableFuture<String> checkAtListener(SaslConfig sasl, String user, String password, String host) {
        return passwords.isKnown(sasl, user, password, host)
                ? CompletableFuture.completedFuture(user)
                : attempts.run(new LoginAttempts.Attempt(user, host, PASSWORD), () -> {
                    passwords.check(sasl, user, password, host);
                    return user;
                });
    }

    private CompletableFuture<UserImage> check(String name, String password, String host) {
        UserImage user = image.get().users().get(name);
        return user != null && passwords.isKnown(user, password, host)
                ? CompletableFuture.completedFuture(user)
                : attempts.run(
                        new LoginAttempts.Attempt(name, host, PASSWORD),
                        () -> passwords.check(image.get(), name, password, host));
    }

    /** The same for an API token or a JSON web token, which says whose it is. */
    public CompletableFuture<Login> withToken(SaslConfig sasl, String token, String host) {
        if (sasl.provider().isPresent() && !token.startsWith(TokenImage.PREFIX)) {
            return withJwt(providers.get(sasl.provider().get()), token, host);
        }
        if (!sasl.takesPasswords()) {
            return refuseKind("", host, TOKEN);
        }
        Optional<TokenImage> known = tokens.find(image.get(), token);
        return known.isPresent()
                ? CompletableFuture.completedFuture(login(known.get(), host))
                : attempts.runForToken(new LoginAttempts.Attempt("", host, TOKEN), () -> {
                    throw token.startsWith("eyJ") // how the header of each JSON web token begins
                            ? LoginAttempts.refusal(
                                    "this listener accepts no JSON web tokens: it needs OAUTHBEARER, and "
                                            + JwtConfig.KEYS_URL.name())
                            : Passwords.wrong();
                });
    }

    /**
     * Checks a password. Returns the value of a cookie with which a browser can log in for {@link #cookieLifetime}. Accepts no
     * tokens, because the cookie would outlive them.
     */
    public CompletableFuture<String> newCookie(SaslConfig sasl, String user, String password, String host) {
        if (!sasl.takesPasswords()) {
            return refuseKind(user, host, PASSWORD);
        }
        CompletableFuture<LoginCookie> cookie = sasl.passwordOf(user).isPresent()
                ? checkAtListener(sasl, user, password, host)
                        .thenApply(name -> LoginCookie.ofListener(name, sessionBeginMs(Acl.principal(name))))
                : check(user, password, host)
                        .thenApply(found -> LoginCookie.of(found, sessionBeginMs(found.principal())));
        return cookie.thenApply(made -> made.signed(image.get(), sasl));
    }

    long sessionBeginMs(String principal) {
        return image.get().logouts().nextBeginMs(principal, clock.millis());
    }

    /** Ends the session of a cookie on all brokers. The future completes when that is stored, or at once if there is no session. */
    public CompletableFuture<?> logOut(SaslConfig sasl, String cookie) {
        return LoginCookie.read(image.get(), sasl, cookie)
                .map(LoginCookie::session)
                .or(() -> signOn(sasl).flatMap(signOn -> signOn.sessionOf(cookie)))
                .filter(session -> !image.get().logouts().hasEnded(session))
                .map(this::end)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<?> end(Logouts.Session session) {
        return Futures.attempt(() -> {
            logoutLimit.count(session.user(), clock.millis());
            return logouts.apply(new SecurityChange.LogOut(session));
        });
    }

    /** The name of that cookie. */
    public String cookieName() {
        return LoginCookie.name(image.get());
    }

    public Duration cookieLifetime() {
        return LoginCookie.LIFETIME;
    }

    /** Empty if the cookie does not count, or not any more. */
    public Optional<Login> withCookie(SaslConfig sasl, String value, String host) {
        return LoginCookie.read(image.get(), sasl, value)
                .filter(cookie -> sasl.takesPasswords()) // a browser sends it to each port of the host
                .filter(cookie -> cookie.isValid(image.get()) && cookie.expiresMs() > clock.millis())
                .map(cookie -> new Login(access(cookie.user(), host, COOKIE), cookie.expiresMs(), cookie::isValid));
    }

    /** Whether the client could still log in with the same. */
    public boolean isValid(Login login) {
        return (login.expiresMs() == 0 || login.expiresMs() > clock.millis())
                && login.valid().test(image.get());
    }

    CompletableFuture<Login> withJwt(JsonWebTokens jsonWebTokens, String token, String host) {
        return jsonWebTokens
                .prepare(token)
                .thenCompose(ready -> attempts.runForToken(new LoginAttempts.Attempt("", host, OAUTHBEARER), () -> {
                    JsonWebTokens.Owner owner = jsonWebTokens.ownerOf(token);
                    return ofProvider(owner, host, OAUTHBEARER)
                            .orElseThrow(() -> jsonWebTokens.nameIsTaken(owner.user()));
                }));
    }

    /** The login of a provider's user. Empty if another user or a client has that name, and it ends when the broker gets such a user. */
    Optional<Login> ofProvider(JsonWebTokens.Owner owner, String host, String mechanism) {
        Identity user = owner.user();
        return outside.allowsToken(user, image.get()) && (owner.isClient() || !outside.isOfClient(user))
                ? Optional.of(new Login(
                        access(user, host, mechanism), owner.expiresMs(), now -> outside.allowsToken(user, now)))
                : Optional.empty();
    }

    /** A user of a listener exists for as long as the broker runs. */
    Login loginAtListener(String user, String host, String mechanism) {
        return new Login(access(user, host, mechanism), 0, now -> true);
    }

    private Login login(TokenImage token, String host) {
        return Login.of(token, access(token.user(), host, TOKEN));
    }

    Login login(UserImage user, String host, String mechanism) {
        return Login.of(user, access(user.name(), host, mechanism));
    }

    private Access access(String user, String host, String mechanism) {
        return access(new Identity(Acl.principal(user)), host, mechanism);
    }

    /** The access of a user who has just proved who he is. Writes the login to the audit log. */
    public Access access(Identity user, String host, String mechanism) {
        Access access = new Access(user, host, authorizer);
        audit.loggedIn(access, mechanism);
        return access;
    }

    /**
     * The mechanisms of SASL with which a client can log in.
     *
     * @param isPrivate whether nobody else can read what the client sends. Otherwise it must not send its password,
     *     unless the operator has enabled such a mechanism by name
     */
    public List<String> mechanisms(SaslConfig sasl, boolean isPrivate) {
        if (!sasl.mechanisms().isEmpty()) {
            return sasl.mechanisms();
        }
        List<String> names = new ArrayList<>();
        Arrays.stream(ScramMechanism.values()).forEach(mechanism -> names.add(mechanism.wireName));
        if (isPrivate) {
            names.add(PLAIN);
        }
        if (isPrivate && sasl.provider().isPresent()) {
            names.add(OAUTHBEARER);
        }
        return names;
    }

    /**
     * Begins a login.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_SASL_MECHANISM} if it is not one of {@link #mechanisms}
     */
    public SaslLogin begin(SaslConfig sasl, String mechanism, boolean isPrivate, String host) {
        List<String> allowed = mechanisms(sasl, isPrivate);
        if (!allowed.contains(mechanism)) {
            throw BrokerException.ofElement(
                            ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                            "mechanism \"" + mechanism + "\"; allowed: " + String.join(", ", allowed)
                                    + (isPrivate || !sasl.mechanisms().isEmpty() ? "" : ", and with TLS also PLAIN"))
                    .with(ErrorDetail.MECHANISMS, String.join(",", allowed));
        }
        return ScramMechanism.of(mechanism)
                .<SaslLogin>map(scram -> new ScramLogin(scram, image, sasl, nonce(), attempts, host, this))
                .orElseGet(() -> mechanism.equals(PLAIN)
                        ? new PlainLogin(this, sasl, host)
                        : new BearerLogin(this, providers.get(sasl.provider().orElseThrow()), host));
    }

    /**
     * Begins the login of a user who has asked another broker, which now asks this one. That broker has checked who he is; this one
     * checks what he may do.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_SASL_MECHANISM}
     */
    public SaslLogin beginForwarded(String mechanism) {
        if (!mechanism.equals(EXTERNAL)) {
            throw BrokerException.ofElement(
                    ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                    "mechanism \"" + mechanism + "\"; allowed for a broker: " + EXTERNAL);
        }
        return user ->
                CompletableFuture.completedFuture(new SaslLogin.Answer(new byte[0], Optional.of(forwarded(user))));
    }

    /**
     * The login of a user whose request another broker has passed on.
     *
     * @param user by {@link Access#toBytes}
     */
    public Login forwarded(byte[] user) {
        Access access = Access.of(new String(user, StandardCharsets.UTF_8), authorizer)
                .orElseThrow(() -> LoginAttempts.refusal("the broker does not say who asks it"));
        return new Login(access, 0, now -> true);
    }

    private String nonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Closes the connection when its user is removed or gets another password, and when the login expires. */
    public void keep(Login login, Channel channel) {
        open.add(channel, login);
    }

    /** How long it counts: Kafka's clients log in again before that. 0 for ever. */
    public long lifetimeMs(Login login) {
        return login.expiresMs() == 0 ? 0 : Math.max(1, login.expiresMs() - clock.millis());
    }

    /** To be called after each change of the users. */
    public void changed(SecurityImage now) {
        open.changed(now);
    }
}
