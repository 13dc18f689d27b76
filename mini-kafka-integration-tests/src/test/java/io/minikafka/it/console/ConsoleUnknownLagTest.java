package io.minikafka.it.console;

import io.minikafka.broker.TestCluster;
import io.minikafka.it.cluster.LeaderlessInput;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The pages of groups and queues while one of their partitions has no leader. */
@Timeout(300)
@Tag("browser")
final class ConsoleUnknownLagTest {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @Test
    void noPageSaysThatTheyHaveCaughtUp(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                Browser browser = CHROMIUM.openTab()) {
            LeaderlessInput.createIn(cluster);
            String console = "http://127.0.0.1:" + cluster.broker(1).address().getPort() + "/#/";

            browser.open(console + "overview");
            browser.awaitText("main", "lag unknown");
            browser.awaitText("tr[data-key=workers] [data-title=Ready]", "unknown");
            browser.open(console + "groups");
            browser.awaitText("tr[data-key=counter] [data-title=Lag]", "unknown");
            browser.open(console + "groups/counter");
            browser.awaitText("#lag", "unknown");
            browser.awaitText(".figures", "in 1 of 4 partitions");
            browser.awaitText(".legend b", "–");
            browser.awaitText("#tasks [data-key='0_0'] [data-title=Lag]", "0");
            browser.awaitText("#tasks [data-key='0_1'] [data-title=Lag]", "unknown");
            browser.awaitText("tr[data-key=words-1] [data-title=Lag]", "unknown");
            browser.open(console + "queues/workers");
            browser.awaitText("#ready", "unknown");
            browser.click("#purge-queue");
            browser.awaitText("#dropped", "an unknown number of jobs");
            browser.assertNoComplaints();
        }
    }
}
