package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Logs in as the clients {@code console}, {@code commands} and {@code billing} of a provider, with a row of the manual's table. */
abstract class ProviderTestBase {
    private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
    private static final Pattern HIDDEN = Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\"");

    @TempDir
    Path folder;

    private final HttpClient browser = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    private Broker broker;

    @AfterEach
    void stopBroker() {
        if (broker != null) {
            broker.close();
        }
    }

    Path keysFile() {
        return folder.resolve("keys.json");
    }

    void startBroker(ProviderRow row, String issuer, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "authentication=required",
                "authorization=acl",
                "offsets.topic.num.partitions=1",
                "sasl.oauthbearer.jwks.endpoint.url=" + keysFile().toUri(),
                "sasl.oauthbearer.expected.issuer=" + issuer,
                "sasl.oauthbearer.expected.audience=mini-kafka",
                "console.oidc.issuer=" + issuer,
                "console.oidc.client.id=console",
                "console.oidc.client.secret=secret"));
        settings.addAll(row.brokerSettings());
        settings.addAll(List.of(more));
        broker = TestBroker.start(folder.resolve("data"), settings.toArray(String[]::new));
    }

    /** Follows redirects and submits forms. Returns the address at localhost to which that leads, or the last one. */
    private String browse(String url) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
        while (!request.uri().getHost().equals("localhost")) {
            HttpResponse<String> response = browser.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isLessThan(400);
            Matcher form = FORM.matcher(response.body());
            if (response.statusCode() / 100 == 3) {
                String next = response.headers().firstValue("Location").orElseThrow();
                request = HttpRequest.newBuilder(request.uri().resolve(next)).build();
            } else if (form.find()) {
                String fields = HIDDEN.matcher(response.body())
                        .results()
                        .map(field -> field.group(1) + "=" + field.group(2))
                        .collect(Collectors.joining("&"));
                request = HttpRequest.newBuilder(request.uri().resolve(form.group(1)))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(fields))
                        .build();
            } else {
                break;
            }
        }
        return request.uri().toString();
    }

    private static String userIn(RawHttp.Response session) throws IOException {
        assertThat(session.status()).as(session.body()).isEqualTo(200);
        return session.json().get("principal").asText() + " " + session.json().get("groups");
    }

    /** The same, or else why the broker refuses. */
    private static String outcomeOf(RawHttp.Response session) throws IOException {
        return session.status() == 200 ? userIn(session) : session.message();
    }

    String outcomeOf(String token) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            return outcomeOf(http.get("/session", "Authorization: Bearer " + token));
        }
    }

    String userOfConsole() throws IOException, InterruptedException {
        LoginPage page = new LoginPage(broker.address());
        String response = URI.create(browse(page.authorizationUrl())).getRawQuery();
        RawHttp.Response finished = page.finish(response);
        return finished.body().isEmpty() ? userIn(page.get("/session")) : finished.message();
    }

    String userOfCommands(String issuer, List<String> options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("login", "--issuer", issuer, "--client-id", "commands"));
        words.addAll(options);
        try (CliProcess login = command(words.toArray(String[]::new))) {
            Matcher url = Pattern.compile("Open (\\S+) in a browser").matcher("");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> url.reset(said()).find() || !login.process().isAlive());
            assertThat(url.reset(said()).find()).as(said()).isTrue();
            String reached = browse(url.group(1));
            if (reached.startsWith("http://localhost/")) {
                try (OutputStream in = login.process().getOutputStream()) {
                    in.write((reached + "\n").getBytes(UTF_8));
                }
            }
            assertThat(login.end().status()).as(said()).isZero();
        }
        return userOfSavedToken();
    }

    String userOfSavedToken() throws IOException {
        return outcomeOf(Files.readString(saved(".token")));
    }

    /** Lets a command renew the saved token. */
    void renew() throws IOException, InterruptedException {
        String first = Files.readString(saved(".token"));
        Files.writeString(
                saved(".grant"), Files.readString(saved(".grant")).replaceFirst("renew.ms=\\d+", "renew.ms=0"));
        try (CliProcess list = command("topics", "list")) {
            assertThat(list.end().status()).as(said()).isZero();
        }
        assertThat(Files.readString(saved(".token"))).isNotEqualTo(first);
    }

    CliProcess command(String... words) throws IOException {
        return CliProcess.start(
                folder,
                TestBroker.addressOf(broker),
                builder -> builder.redirectError(folder.resolve("said").toFile())
                        .command()
                        .add(builder.command().indexOf("-cp"), "-Duser.home=" + folder),
                words);
    }

    String said() throws IOException {
        return Files.readString(folder.resolve("said"));
    }

    Path saved(String extension) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(".mini-kafka/logins"))) {
            return files.filter(file -> file.toString().endsWith(extension))
                    .findAny()
                    .orElseThrow();
        }
    }

    /** It has no ACL, so the refusal of a request tells who it is. */
    void assertApplicationIs(String user, ProviderRow row, String tokenUrl) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers", TestBroker.addressOf(broker),
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url", tokenUrl,
                "sasl.oauthbearer.client.credentials.client.id", "billing",
                "sasl.oauthbearer.client.credentials.client.secret", "secret"));
        if (!row.application().isEmpty()) {
            String[] setting = row.application().split("=", 2);
            settings.put("sasl.oauthbearer." + setting[0], setting[1]);
        }
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(settings)) {
            assertThatThrownBy(
                            () -> admin.createTopic(new NewTopic("orders", 1)).join())
                    .hasMessageContaining("User:" + user + " has no permission");
        }
    }
}
