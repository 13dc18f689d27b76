package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.compatibility.PrivateAuthority;
import io.minikafka.it.security.Keycloak;
import io.minikafka.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual's page about identity providers with a real Keycloak. It runs the page's commands and settings as they are
 * written, except for the two addresses. Java trusts Keycloak's certificate, as if a public authority had signed it.
 */
@Tag("keycloak")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class IdentityProviderPageTest {
    private static final Path PAGE = Path.of("../docs/operate/identity-provider.md");
    private static final String PASSWORD = Keycloak.PASSWORD; // kcadm.sh takes it for each that it would ask for
    private static final String TRUSTSTORE_PASSWORD = "changeit";

    /** The answer to the question whether to trust the broker's certificate is yes. */
    private static final String FUNCTIONS = """
            set -e
            mini-kafka() {
                [ "$1" != login ] || set -- "$@" --yes
                "$JAVA_HOME/bin/java" $KC_OPTS io.minikafka.cli.Main "$@"
            }
            """;

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private Path folder;

    private final int port = FreePorts.choose(1).get(0);
    private final List<Process> shells = new ArrayList<>();
    private List<String> trust;
    private String page;

    @AfterEach
    void stopShells() {
        for (Process shell : shells) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }

    @Test
    void itLeadsFromAnEmptyRealmToTheFirstLoginsOfATeam() throws Exception {
        PrivateAuthority authority = new PrivateAuthority(folder.resolve("authority"));
        trust = trustIn(authority);
        try (Keycloak keycloak = Keycloak.start(folder, authority)) {
            keycloak.create("", "{\"realm\": \"acme\", \"enabled\": true}");
            page = Files.readString(PAGE)
                    .replace("https://id.example.com", keycloak.url())
                    .replace("broker.example.com:9092", "localhost:" + port)
                    .replace("${file:", "${file:" + folder + "/");
            run(folder, commands(1));
            try (BrokerProcess broker = startBroker();
                    Browser browser = CHROMIUM.openTab()) {
                run(folder, commands(3) + "\nmini-kafka topics create salaries");
                signInToTheConsole(browser);
                signInOnTheCommandLine(browser);
                connectTheApplication();
                logOut(browser);
                assertThat(broker.out() + broker.err()).doesNotContain("eyJ", " ERROR ");
            }
        }
    }

    private BrokerProcess startBroker() throws IOException {
        Path settings = Files.writeString(folder.resolve("broker.properties"), settings(2));
        return BrokerProcess.start(
                Stream.concat(trust.stream(), BrokerProcess.classPathAndMain().stream())
                        .toList(),
                Files.createDirectories(folder.resolve("data/broker-1")),
                "--secure",
                "--config",
                settings.toString(),
                "--port",
                Integer.toString(port));
    }

    private void signInToTheConsole(Browser browser) {
        browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
        browser.open(step(4).split("`", 3)[1] + "#/topics");
        assertThat(step(4)).contains("**" + browser.find("#sign-on").getText() + "**");
        browser.click("#sign-on");
        browser.type("#username", "ann");
        browser.type("#password", PASSWORD);
        browser.click("#kc-login");

        assertThat(browser.find("#user[title^=Groups]").getDomAttribute("title"))
                .contains("/everyone, /payments.");
        browser.awaitText("#user", "ann");
        browser.awaitText("main table", "payments.orders");
        assertThat(browser.textOf("main table")).doesNotContain("salaries");
    }

    /** Ann's directory is not the broker's, in which commands would be those of admin. */
    private void signInOnTheCommandLine(Browser browser) throws IOException, InterruptedException {
        Path home = Files.createDirectory(folder.resolve("ann"));
        Process shell = start(home, commands(5));
        Matcher url = Pattern.compile("Open (\\S+) in a browser").matcher("");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> url.reset(output(home)).find() || !shell.isAlive());
        assertThat(url.reset(output(home)).find()).as(output(home)).isTrue();

        browser.open(url.group(1));
        browser.click("[name=accept]");

        assertThat(finish(shell, home)).contains("payments.orders").doesNotContain("salaries");
    }

    private void connectTheApplication() throws IOException, InterruptedException {
        Path home = Files.createDirectory(folder.resolve("billing"));
        Files.copy(folder.resolve("data/broker-1/tls/broker.pem"), home.resolve("broker.pem"));
        Files.writeString(home.resolve("billing.properties"), settings(6));

        run(home, "echo 'first order' | mini-kafka produce payments.orders --command-config billing.properties");

        assertThat(run(folder.resolve("ann"), "mini-kafka consume payments.orders --from earliest --max 1"))
                .contains("first order");
    }

    private void logOut(Browser browser) {
        browser.open(step(4).split("`", 3)[1]);
        browser.click("#log-out");
        browser.click("#sign-on");

        assertThat(browser.find("#password").isDisplayed()).isTrue();
    }

    private String step(int number) {
        return page.split("\n## " + number + "\\. ", 2)[1].split("\n## ", 2)[0];
    }

    private String commands(int step) {
        return step(step).lines().filter(line -> line.startsWith("    ")).collect(Collectors.joining("\n"));
    }

    private String settings(int step) {
        return step(step).split("```properties\n", 2)[1].split("```", 2)[0];
    }

    /** Returns the options with which Java trusts the authority. */
    private List<String> trustIn(PrivateAuthority authority) throws IOException, GeneralSecurityException {
        Path file = folder.resolve("trusted.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority.certificate());
                OutputStream out = Files.newOutputStream(file)) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, TRUSTSTORE_PASSWORD.toCharArray());
        }
        return List.of(
                "-Djavax.net.ssl.trustStore=" + file, "-Djavax.net.ssl.trustStorePassword=" + TRUSTSTORE_PASSWORD);
    }

    private Process start(Path home, String commands) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", FUNCTIONS + commands)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        Map<String, String> variables = builder.environment();
        variables.put(
                "PATH",
                System.getenv("MINI_KAFKA_TEST_KEYCLOAK") + "/bin" + File.pathSeparator + System.getenv("PATH"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("KC_OPTS", String.join(" ", trust) + " -XX:TieredStopAtLevel=1 -Duser.home=" + home);
        variables.put("KC_CLI_PASSWORD", PASSWORD);
        variables.put("MINI_KAFKA_BOOTSTRAP", "localhost:" + port);
        Process shell = builder.start();
        shells.add(shell);
        shell.getOutputStream().close();
        return shell;
    }

    private static String output(Path home) throws IOException {
        return Files.readString(home.resolve("output"));
    }

    private static String finish(Process shell, Path home) throws IOException, InterruptedException {
        assertThat(shell.waitFor(5, TimeUnit.MINUTES)).as(output(home)).isTrue();
        assertThat(shell.exitValue()).as(output(home)).isZero();
        return output(home);
    }

    private String run(Path home, String commands) throws IOException, InterruptedException {
        return finish(start(home, commands), home);
    }
}
