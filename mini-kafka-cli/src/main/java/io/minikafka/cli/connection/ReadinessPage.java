package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.http.HttpCall;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.common.tls.RestrictedSockets;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Reads {@code /health/ready}, which a broker serves also while it starts. */
public record ReadinessPage(CommonOptions common) {
    private static final String STARTING = "the broker is starting";

    private static final int MAX_BYTES = 1 << 20;
    private static final String HANGING = "the disk hangs";

    /** Empty unless the broker says that it is starting, or that its disk hangs. Then the failure tells what it waits for. */
    public Optional<CliException> unavailable() {
        try {
            return problems(open())
                    .filter(problems -> problems.startsWith(STARTING) || problems.startsWith(HANGING))
                    .map(problems -> new CliException(
                            ExitCode.UNREACHABLE,
                            problems,
                            problems.startsWith(HANGING)
                                    ? "check its disk; the broker goes on when that responds"
                                    : "wait for it, and start the brokers that are missing, if any"));
        } catch (IOException | GeneralSecurityException | CliException | BrokerException e) {
            return Optional.empty(); // the caller has a failure of its own to show
        }
    }

    /** Whether a Mini Kafka broker says that it is ready. */
    public boolean isReady() {
        try {
            HttpCall call = open();
            return body(call).contains("\"ready\"") && call.connection().getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException | GeneralSecurityException | CliException | BrokerException e) {
            return false;
        }
    }

    public HttpCall open() throws IOException, GeneralSecurityException {
        Settings settings = common.tlsSettings();
        Optional<SSLContext> tls = ClientTls.javaContext(settings);
        InetSocketAddress address = Reach.require(common);
        URI uri = URI.create((tls.isPresent() ? "https://" : "http://")
                + Reach.hostAndPort(address.getHostString(), address.getPort()) + "/health/ready");
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection https
                && settings.get(ClientTls.IDENTIFICATION).isEmpty()) {
            https.setHostnameVerifier((name, session) -> true); // as the other clients
        }
        int timeoutMs = (int) Math.min(common.timeoutMs(), Integer.MAX_VALUE);
        return new HttpCall(http, tls.map(context -> new RestrictedSockets(context, settings)), timeoutMs);
    }

    /** Sends the request, and returns why the broker is not ready; empty if it is. */
    public static Optional<String> problems(HttpCall call) throws IOException {
        String body = body(call);
        int status = call.connection().getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return Optional.empty();
        }
        return Optional.of(
                status == HttpURLConnection.HTTP_UNAVAILABLE && body.startsWith("{")
                        ? String.join("; ", Session.object(body).strings("problems"))
                        : "/health/ready answered " + status);
    }

    private static String body(HttpCall call) throws IOException {
        return new String(call.send(Optional.empty(), MAX_BYTES), StandardCharsets.UTF_8);
    }
}
