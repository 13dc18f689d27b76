package io.minikafka.cli.tools;

import io.minikafka.cli.connection.Issuer;
import io.minikafka.cli.connection.SavedTokens;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.client.TokenEndpoint;
import io.minikafka.common.config.Secret;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options and steps of {@code login --issuer}: the device authorization grant of RFC 8628, or else {@link PastedCode}. */
final class DeviceFlow {
    private static final String GRANT = "urn:ietf:params:oauth:grant-type:device_code";
    private static final String SLOW_DOWN = "slow_down";
    private static final String DEVICES = "device_authorization_endpoint";
    private static final List<String> PAGES = List.of("verification_uri_complete", "verification_url"); // Google's

    /** The RFC's default for the time between two polls, and its increase after {@link #SLOW_DOWN}. */
    private static final long INTERVAL_SECONDS = 5;

    private static final long MAX_WAIT_SECONDS = 1_800;

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description =
                    "Logs in at this OpenID Connect provider instead of with a password. You confirm a code in a browser on any machine.")
    private String url;

    @Option(names = "--client-id", paramLabel = "ID", description = "The client of the commands at the provider.")
    private String clientId;

    @Option(
            names = "--client-secret-file",
            paramLabel = "FILE",
            description = "A file with the secret of that client, which Google demands.")
    private Path secretFile;

    @Option(names = "--no-device-flow", description = "Has you paste an address instead of confirming a code.")
    private boolean noDeviceFlow;

    @Option(
            names = "--scope",
            paramLabel = "SCOPES",
            defaultValue = "openid",
            description = "The scopes to request from the provider, separated by blanks. Default: ${DEFAULT-VALUE}.")
    private String scope;

    @Option(names = "--audience", paramLabel = "NAME", description = "The audience to request, which Auth0 needs.")
    private String audience;

    @Option(
            names = "--issuer-ca-file",
            paramLabel = "FILE",
            description =
                    "The certificate of the authority that signs the provider's certificate, if Java does not trust it.")
    private Path caFile;

    /** @throws CliException if the options do not fit together */
    boolean isChosen(ParseResult given) {
        for (String option : url == null
                ? List.of(
                        "--client-id",
                        "--client-secret-file",
                        "--no-device-flow",
                        "--scope",
                        "--audience",
                        "--issuer-ca-file")
                : List.of("--user", "--mechanism")) {
            if (given.hasMatchedOption(option)) {
                throw CliException.usage(
                        option
                                + (url == null
                                        ? " needs --issuer"
                                        : " is for a password, but --issuer is for an identity provider"),
                        "");
            }
        }
        if (url != null && clientId == null) {
            throw CliException.usage("--issuer needs --client-id", "the operator of the identity provider knows it");
        }
        return url != null;
    }

    /**
     * Waits until the user has confirmed the code.
     *
     * @param otherArguments of the command, each after a blank
     */
    SavedTokens.Grant run(Streams streams, String otherArguments)
            throws GeneralSecurityException, InterruptedException {
        Issuer issuer = new Issuer(
                url.replaceFirst("/$", ""),
                clientId,
                secret(),
                caFile == null ? "" : Login.authority("--issuer-ca-file", caFile));
        TokenEndpoint discovery =
                issuer.endpoint("--issuer", issuer.url() + "/.well-known/openid-configuration", DeviceFlow::remedy);
        JsonObject document = discovery.get();
        String named = discovery.required(document, "issuer");
        if (!named.replaceFirst("/$", "").equals(issuer.url())) {
            throw CliException.usage(
                    "--issuer is " + url + ", but the provider there calls itself " + named,
                    "use that URL if you trust it; Authentik needs an issuer for each application");
        }
        String tokenUrl = discovery.required(document, "token_endpoint");
        TokenEndpoint tokens = issuer.endpoint("the provider's token_endpoint", tokenUrl, DeviceFlow::remedy);
        Map<String, String> request =
                audience == null ? Map.of("scope", scope) : Map.of("scope", scope, "audience", audience);
        if (noDeviceFlow || !document.has(DEVICES)) {
            String page = discovery.required(document, "authorization_endpoint");
            String form = new PastedCode(issuer, streams)
                    .ask(page + (page.contains("?") ? "&" : "?") + issuer.query(request));
            JsonObject answer = tokens.post(Map.of(), form, Set.of());
            tokens.required(answer, "access_token");
            return new SavedTokens.Grant(issuer, tokenUrl, answer, command() + otherArguments);
        }
        TokenEndpoint devices =
                issuer.endpoint("the provider's " + DEVICES, discovery.required(document, DEVICES), DeviceFlow::remedy);
        JsonObject code = devices.post(Map.of(), issuer.form(request), Set.of());
        String form = issuer.form(Map.of("grant_type", GRANT, "device_code", devices.required(code, "device_code")));
        String page = devices.required(
                code, PAGES.stream().filter(code::has).findFirst().orElse("verification_uri"));
        streams.note("Open " + page + " in a browser, and confirm the code " + devices.required(code, "user_code"));
        streams.err().println("If the provider blocks that, repeat the command with --no-device-flow");
        streams.err().flush();
        return new SavedTokens.Grant(issuer, tokenUrl, poll(tokens, form, code), command() + otherArguments);
    }

    private Secret secret() {
        try {
            return new Secret(
                    secretFile == null ? "" : UserText.read(secretFile).strip());
        } catch (IOException e) {
            throw CliException.usage(
                    "--client-secret-file: " + secretFile + " cannot be read", "name a text file with only the secret");
        }
    }

    private static JsonObject poll(TokenEndpoint tokens, String form, JsonObject code) throws InterruptedException {
        long interval = TokenEndpoint.seconds(code, "interval");
        interval = interval > 0 ? interval : INTERVAL_SECONDS;
        long lifetime = TokenEndpoint.seconds(code, "expires_in");
        long limit = lifetime > 0 ? Math.min(lifetime, MAX_WAIT_SECONDS) : MAX_WAIT_SECONDS;
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(limit);
        String problem;
        do {
            TimeUnit.SECONDS.sleep(Math.min(interval, limit));
            problem = "the code was not confirmed within " + limit + " s";
            try {
                JsonObject answer = tokens.post(Map.of(), form, Set.of("authorization_pending", SLOW_DOWN));
                if (!answer.isString("error")) {
                    tokens.required(answer, "access_token");
                    return answer;
                }
                interval += answer.string("error").equals(SLOW_DOWN) ? INTERVAL_SECONDS : 0;
            } catch (BrokerException e) {
                if (!e.retriable()) {
                    throw e;
                }
                problem = e.getMessage();
                interval *= 2;
            }
        } while (System.nanoTime() - deadlineNanos < 0);
        throw CliException.failed(problem, "nothing was saved; repeat the command for a new code");
    }

    /** The browser may be signed in as somebody else. Which claim the broker uses is not known here. */
    static String ownerOf(String token) {
        JsonObject claims = SavedTokens.claimsOf(token);
        return Stream.of("preferred_username", "username", "email", "sub")
                .filter(claims::isString)
                .map(claims::string)
                .findFirst()
                .orElse("an unnamed user");
    }

    private String command() {
        return "mini-kafka login --issuer " + ShellWord.of(url) + " --client-id " + ShellWord.of(clientId)
                + (scope.equals("openid") ? "" : " --scope " + ShellWord.of(scope))
                + (audience == null ? "" : " --audience " + ShellWord.of(audience))
                + (noDeviceFlow ? " --no-device-flow" : "")
                + option("--client-secret-file", secretFile)
                + option("--issuer-ca-file", caFile);
    }

    private static String option(String name, Path file) {
        return file == null
                ? ""
                : " " + name + " " + ShellWord.of(file.toAbsolutePath().toString());
    }

    private static String remedy(String error) {
        return switch (error) {
            case "invalid_client", "unauthorized_client", "unsupported_grant_type", "invalid_request" ->
                "check --client-id; a client with a secret needs --client-secret-file, and one that may not use the device flow without PKCE needs --no-device-flow";
            case "invalid_scope" -> "check --scope";
            case "access_denied", "expired_token", "invalid_grant" -> "repeat the command for a new code";
            case TokenEndpoint.UNTRUSTED -> "name its authority with --issuer-ca-file FILE";
            default -> "check --issuer";
        };
    }
}
