package io.minikafka.broker.security;

import io.minikafka.broker.security.OidcProvider.Attempt;
import io.minikafka.broker.security.OidcProvider.Failure;
import io.minikafka.broker.security.SingleSignOn.Browser;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Makes the state, nonce and PKCE verifier of each sign-in. The state is signed for one browser and one redirect URI, and the
 * other two are derived from it.
 *
 * <p>Threads: any.
 */
final class SignOnAttempts {
    /** How long a user may take at the provider. */
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final int RANDOM_BYTES = 18;

    private final SignOnSigner signer;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    SignOnAttempts(SignOnSigner signer, InstantSource clock) {
        this.signer = signer;
        this.clock = clock;
    }

    String randomText() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return SignOnSigner.text(bytes);
    }

    Attempt begin(Browser browser) {
        long expiresMs = clock.millis() + LIFETIME.toMillis();
        return attempt(browser, signer.sign(purpose(browser), expiresMs + "." + randomText()));
    }

    /** The attempt to which the provider responds. */
    Attempt resume(Browser browser, Map<String, List<String>> response) throws Failure {
        List<String> states = response.getOrDefault("state", List.of());
        String state = states.size() == 1 ? states.get(0) : "";
        String content = signer.verify(purpose(browser), state)
                .orElseThrow(() -> Failure.refusal(
                        "the state of the response is not of a sign-in that this browser began at this address",
                        "allow cookies for this site, and sign in again"));
        if (Long.parseLong(content.substring(0, content.indexOf('.'))) <= clock.millis()) {
            throw Failure.refusal("the sign-in took more than " + LIFETIME.toMinutes() + " minutes", "sign in again");
        }
        return attempt(browser, state);
    }

    private static String purpose(Browser browser) {
        return "state " + browser.redirect() + " " + browser.id();
    }

    private Attempt attempt(Browser browser, String state) {
        return new Attempt(browser.redirect(), state, signer.derive("nonce", state), signer.derive("verifier", state));
    }
}
