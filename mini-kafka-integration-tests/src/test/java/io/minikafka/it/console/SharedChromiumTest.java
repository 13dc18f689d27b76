package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("browser")
@Timeout(300)
final class SharedChromiumTest {
    private static final String STATE = "return [document.cookie, localStorage.left, sessionStorage.left, innerWidth,"
            + " history.length, matchMedia('(prefers-color-scheme: dark)').matches]";

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @Test
    void aTabInheritsNothingFromTheOneBefore(@TempDir Path folder) throws IOException {
        try (Broker broker = TestBroker.start(folder)) {
            String console = "http://" + TestBroker.addressOf(broker) + "/#/";
            Object clean;
            try (Browser first = CHROMIUM.openTab()) {
                first.open(console + "overview");
                clean = first.script(STATE);
                first.visit(console + "topics");
                first.script("document.cookie = 'left=1'; localStorage.left = sessionStorage.left = 1;");
                first.script("console.error('left')");
                first.screen(360, 640);
                first.prefers("prefers-color-scheme", "dark");
                first.withhold("*.js");
            }

            try (Browser second = CHROMIUM.openTab()) {
                second.open(console + "overview");

                assertThat(second.script(STATE)).isEqualTo(clean);
                second.assertNoComplaints();
                second.script("console.error('new')");
                second.await().until(driver -> !second.complaints().isEmpty());
            }
        }
    }
}
