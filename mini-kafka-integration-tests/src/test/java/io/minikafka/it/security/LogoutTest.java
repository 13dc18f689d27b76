package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A logout ends its session, also for whoever has copied the cookie. */
@Timeout(120)
final class LogoutTest extends SingleSignOnTestBase {
    /** Logs out, and returns a browser that still has the cookie. */
    private LoginPage logOut() throws IOException {
        LoginPage copy = new LoginPage(page.broker);
        copy.cookies.putAll(page.cookies);
        assertThat(copy.get("/session").status()).isEqualTo(200);
        assertThat(page.post("/logout", Map.of()).status()).isEqualTo(204);
        return copy;
    }

    private static int status(LoginPage browser, Broker at) throws IOException {
        browser.broker = at.address();
        return browser.get("/session").status();
    }

    @Test
    void itEndsOnlyThatSessionAlsoAfterARestart() throws IOException {
        LoginPage elsewhere;
        LoginPage ofPassword;
        LoginPage ofSignOn;
        try (Broker before = start("restarted")) {
            elsewhere = page = new LoginPage(before.address());
            logInAsAdmin();
            page = new LoginPage(before.address());
            logInAsAdmin();
            ofPassword = logOut();
            page.signIn(provider);
            ofSignOn = logOut();

            assertThat(status(ofPassword, before)).isEqualTo(401);
            assertThat(status(ofSignOn, before)).isEqualTo(401);
        }

        try (Broker after = start("restarted")) {
            assertThat(status(ofPassword, after)).isEqualTo(401);
            assertThat(status(ofSignOn, after)).isEqualTo(401);
            assertThat(status(elsewhere, after)).isEqualTo(200);
        }
    }

    @Test
    void aUserCannotKeepTheMetadataBusyWithLogouts() throws IOException {
        RawHttp.Response last;
        int logouts = 0;
        do {
            logInAsAdmin();
            last = page.post("/logout", Map.of());
        } while (last.status() == 204 && ++logouts < 1000); // the count begins anew with each minute

        assertThat(logouts).isGreaterThanOrEqualTo(60);
        assertThat(last.status()).isEqualTo(503);
        assertThat(last.message()).contains("This browser is logged out", "allowed: 60 times a minute");
        assertThat(page.get("/session").status()).isEqualTo(401);
        page.signIn(provider);
        assertThat(status(logOut(), broker)).as("another user").isEqualTo(401);
    }

    @Test
    @Tag("process")
    void itEndsTheSessionOnEveryBrokerAlsoOnOneThatWasDown() throws IOException {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        Map<String, String> settings =
                asMap(settings("cluster.keystore.location=" + key, "tls=auto", "tls.required=false"));
        try (TestCluster cluster = new TestCluster(folder.resolve("cluster"), 3, settings)) {
            cluster.start(1, 2, 3);
            cluster.stop(3);
            page = new LoginPage(cluster.broker(2).address());
            logInAsAdmin();

            LoginPage copy = logOut();

            assertThat(status(copy, cluster.broker(1))).isEqualTo(401);
            assertThat(status(copy, cluster.broker(2))).isEqualTo(401);
            cluster.start(3);
            assertThat(status(copy, cluster.broker(3))).isEqualTo(401);
        }
    }
}
