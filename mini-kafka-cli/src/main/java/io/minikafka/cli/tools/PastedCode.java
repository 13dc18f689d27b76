package io.minikafka.cli.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.cli.connection.Issuer;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The authorization code flow with PKCE, where the device flow is missing or blocked. The user pastes the response, so no port is needed. */
record PastedCode(Issuer issuer, Streams streams) {
    private static final String REDIRECT = "http://localhost/mini-kafka";
    private static final Pattern CODE = Pattern.compile("[?&]code=((?:[^&#%\\s]|%\\p{XDigit}{2})++)");

    /** Returns the form that redeems the code. {@code url} is the authorization request without the fields of this flow. */
    String ask(String url) throws GeneralSecurityException {
        String verifier = UUID.randomUUID() + "-" + UUID.randomUUID();
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8));
        String state = "state=" + UUID.randomUUID(); // Okta demands it
        String page = url + "&" + state + "&response_type=code&redirect_uri=" + REDIRECT
                + "&code_challenge_method=S256&code_challenge="
                + Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
        streams.note("Open " + page + " in a browser, and sign in.");
        streams.err().println("The browser then fails to load " + REDIRECT + ". Paste its whole address here:");
        streams.err().flush();
        String address = streams.readLine().orElse("");
        Matcher code = CODE.matcher(address);
        if (!code.find() || !address.contains(state)) {
            throw CliException.usage(
                    "that address has no code for this login",
                    "the provider must allow the client the redirect URI " + REDIRECT);
        }
        return "grant_type=authorization_code&redirect_uri=" + REDIRECT + "&code_verifier=" + verifier + "&"
                + issuer.form(Map.of("code", URLDecoder.decode(code.group(1), UTF_8)));
    }
}
