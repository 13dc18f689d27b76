package io.minikafka.it.console;

import io.minikafka.it.ServedBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** All tests of a class share one tab of the browser and one broker; each has topics and groups of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class ConsoleTestBase {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    static Path folder;

    private ServedBroker broker;
    Rpc rpc;
    Browser browser;
    Examples examples;

    @BeforeAll
    void startsBrokerAndBrowser() throws IOException {
        startBroker(0);
        rpc = new Rpc(broker.address());
        browser = CHROMIUM.openTab();
        examples = new Examples(rpc);
        examples.create();
    }

    final void startBroker(int port) throws IOException {
        broker = ServedBroker.start(
                folder.resolve("data"),
                "port=" + port,
                "num.network.threads=1",
                "offsets.topic.num.partitions=1",
                "http.request.timeout.ms=" + httpTimeoutMs());
    }

    int httpTimeoutMs() {
        return 30_000;
    }

    final void stopBroker() {
        broker.close();
    }

    final int port() {
        return broker.address().getPort();
    }

    @AfterAll
    void stopsThem() {
        if (browser != null) {
            browser.close();
        }
        if (broker != null) {
            broker.close();
            LeakPresenceDetector.check();
        }
    }

    @BeforeEach
    void beginsWithoutComplaints() {
        browser.complaints();
    }

    @AfterEach
    void asItWas() {
        browser.usualScreen();
        browser.prefers("prefers-color-scheme", "light");
        browser.script("try { localStorage.clear(); } catch { /* about:blank has none */ }");
    }

    final void open(String page) {
        browser.open(address(page));
    }

    final void visit(String page) {
        browser.visit(address(page));
    }

    private String address(String page) {
        return "http://127.0.0.1:" + port() + "/#/" + page;
    }
}
