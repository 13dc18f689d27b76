package io.minikafka.broker.security;

import io.minikafka.broker.security.OidcProvider.Failure;
import io.minikafka.common.error.BrokerException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gives a browser a session for a sign-in at an identity provider: OpenID Connect's authorization code flow with PKCE.
 *
 * <p>Threads: any. Futures fail with a {@link BrokerException}.
 */
public final class SingleSignOn {
    private static final String MECHANISM = "oidc";

    private final OidcConfig config;
    private final ProviderCalls calls;
    private final Supplier<SecurityImage> image;
    private final Logins logins;
    private final Audit audit;
    private final InstantSource clock;
    private final SignOnSigner signer;
    private final SignOnAttempts attempts;

    /**
     * Who signs in.
     *
     * @param id a secret of the browser, so that nobody else can finish its sign-in, or make it finish theirs
     * @param redirect the login page, as the browser sees it
     * @param host its IP address
     */
    public record Browser(String id, URI redirect, String host) {}

    public SingleSignOn(
            OidcConfig config,
            ProviderCalls calls,
            Supplier<SecurityImage> image,
            Logins logins,
            Audit audit,
            InstantSource clock) {
        this.config = config;
        this.calls = calls;
        this.image = image;
        this.logins = logins;
        this.audit = audit;
        this.clock = clock;
        this.signer = new SignOnSigner(image, config);
        this.attempts = new SignOnAttempts(signer, clock);
    }

    /** Of a session. */
    public Duration lifetime() {
        return config.lifetime();
    }

    public String newBrowserId() {
        return attempts.randomText();
    }

    /** Returns where the browser signs in. Fails if the provider is down, so that the browser stays at the login page. */
    public CompletableFuture<URI> begin(Browser browser, OidcProvider.Prompt prompt) {
        return calls.run(browser.host, provider -> provider.authorizationUrl(attempts.begin(browser), prompt));
    }

    /**
     * Returns the value of the session's cookie.
     *
     * @param response the parameters with which the provider has sent the browser back
     */
    public CompletableFuture<String> finish(Browser browser, Map<String, List<String>> response) {
        return calls.run(browser.host, provider -> {
            String user = ""; // until the provider has vouched for a name
            try {
                Map<String, Object> claims = provider.claims(attempts.resume(browser, response), response);
                user = claims.get(config.claims().userClaimIn(claims)) instanceof String name ? name : "";
                return newCookie(identityIn(claims, user), browser.host);
            } catch (Failure e) {
                audit.loginFailed(user, browser.host, MECHANISM);
                throw e;
            }
        });
    }

    private String newCookie(Identity identity, String host) throws Failure {
        SignOnCookie cookie = new SignOnCookie(
                identity,
                logins.sessionBeginMs(identity.principal()) + lifetime().toMillis());
        String value = cookie.signed(signer);
        if (value.length() > SignOnCookie.MAX_CHARS) {
            throw Failure.refusal(
                    "the user's name and " + cookie.identity().groups().size() + " groups need a cookie of "
                            + value.length() + " bytes (allowed: " + SignOnCookie.MAX_CHARS + ")",
                    "let the provider send only the groups that are assigned to this application");
        }
        if (logins.ofProvider(cookie.owner(), host, MECHANISM).isEmpty()) {
            throw Failure.refusal("the ID token is refused: " + TokenRefusals.TAKEN, TokenRefusals.TAKEN_REMEDY);
        }
        return value;
    }

    private Identity identityIn(Map<String, Object> claims, String user) throws Failure {
        try {
            return config.claims().read(claims);
        } catch (IdentityClaims.Refusal e) {
            throw Failure.refusal(
                    "the ID token" + (user.isEmpty() ? "" : " of " + TokenRefusals.shown(user)) + " is refused: "
                            + e.reason,
                    e.remedy.isEmpty()
                            ? "check " + JwtConfig.USER_CLAIM.name() + " and " + OidcConfig.SCOPE.name()
                            : e.remedy);
        }
    }

    /** Empty if the cookie does not count, or not any more. */
    public Optional<Login> withCookie(String value, String host) {
        return SignOnCookie.read(signer, value)
                .filter(cookie -> cookie.expiresMs() > clock.millis() && isValid(cookie, image.get()))
                .flatMap(cookie -> logins.ofProvider(cookie.owner(), host, Logins.COOKIE)
                        .map(login -> new Login(
                                login.access(), login.expiresMs(), login.valid().and(now -> isValid(cookie, now)))));
    }

    private boolean isValid(SignOnCookie cookie, SecurityImage now) {
        return !now.logouts().hasEnded(sessionOf(cookie));
    }

    /** Empty if no broker of this cluster has signed the cookie. */
    Optional<Logouts.Session> sessionOf(String value) {
        return SignOnCookie.read(signer, value).map(this::sessionOf);
    }

    private Logouts.Session sessionOf(SignOnCookie cookie) {
        return Logouts.Session.of(
                cookie.identity().principal(), cookie.expiresMs() - lifetime().toMillis());
    }
}
