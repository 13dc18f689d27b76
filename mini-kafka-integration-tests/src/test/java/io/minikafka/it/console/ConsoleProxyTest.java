package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console behind nginx, below a path. */
@Tag("browser")
final class ConsoleProxyTest extends ConsoleTestBase {
    private static final String PASSWORD = "admins password";

    @BeforeAll
    void acceptsTheCertificateOfTheProxy() {
        browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
    }

    private static Broker secured(String name, String setting) throws IOException {
        return TestBroker.start(
                folder.resolve(name),
                "authentication=required",
                "admin.password=" + PASSWORD,
                "http.allowed.hosts=" + Nginx.NAME,
                setting);
    }

    @Test
    void theConfigurationInTheManualServesLoginsAndLiveStreams() throws Exception {
        // No heartbeat may push a record out of a buffer.
        try (Broker broker = secured("manual", "http.stream.heartbeat.ms=600000");
                Nginx nginx = Nginx.start(folder, broker.address().getPort(), UnaryOperator.identity())) {
            browser.open(nginx.console() + "#/topics");
            browser.logIn("admin", PASSWORD);
            browser.click("#create-topic");
            browser.type("dialog [name=name]", "live");
            browser.clickText("dialog", "Create");
            browser.awaitText("#record-status", "No records here");
            browser.click("#follow");
            browser.awaitText("#record-status", "Waiting for records");

            browser.click("#produce");
            browser.type("dialog [name=value]", "through the proxy");
            browser.clickText("dialog", "Produce");

            browser.awaitText("tr[data-record='0:0']", "through the proxy");
            browser.awaitGone("dialog");
            browser.clickText(".panel > header", "curl");
            browser.awaitText("dialog pre", nginx.console() + "topics/live/stream?");
            assertThat(browser.driver().manage().getCookies()).singleElement().satisfies(cookie -> {
                assertThat(cookie.isSecure()).isTrue();
                assertThat(cookie.getPath()).isEqualTo("/kafka/");
            });
            browser.open(nginx.console() + "#/overview");
            browser.awaitText("#health", "Ready");
            browser.assertNoComplaints();
            browser.click("#log-out");
            browser.awaitText("h1", "Log in");
            assertThat(browser.driver().getCurrentUrl()).isEqualTo(nginx.console() + "login#/overview");
        }
    }

    @Test
    void aProxyThatRewritesHostGetsTheRemedy() throws Exception {
        try (Nginx nginx = Nginx.start(folder, port(), text -> text.replace("proxy_set_header Host $http_host;", ""))) {
            browser.open(nginx.console());

            browser.awaitText("main", "proxy_set_header Host $http_host");
        }
    }

    @Test
    void aProxyWithoutTlsInFrontOfABrokerWithTlsGetsTheRemedy() throws Exception {
        try (Broker broker = secured("tls", "tls=auto")) {
            try (Nginx nginx = Nginx.start(folder, broker.address().getPort(), UnaryOperator.identity())) {
                browser.open(nginx.console());
                browser.awaitText("body", "from http:// to https://");
            }
            try (Nginx nginx =
                    Nginx.start(folder, broker.address().getPort(), text -> text.replace("http://", "https://"))) {
                browser.open(nginx.console());
                browser.logIn("admin", PASSWORD);
                browser.awaitText("#health", "Ready");
                browser.click("#log-out");
                browser.awaitText("h1", "Log in");
            }
        }
    }
}
