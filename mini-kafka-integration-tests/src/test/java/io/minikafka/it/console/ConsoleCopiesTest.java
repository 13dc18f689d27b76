package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.cli.CliTestBase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the console shows of {@code topics copy}. */
@Tag("browser")
final class ConsoleCopiesTest extends CliTestBase {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @Test
    void thePositionOfACopyIsNotListedAsAGroup() throws Exception {
        produce("orders", "a\n", "--create");
        ok(run("topics", "copy", "orders", "retries"));
        ok(run("consume", "orders", "--group", "billing"));

        try (Browser browser = CHROMIUM.openTab()) {
            browser.open("http://" + address() + "/#/groups");

            browser.awaitText("main", "billing");
            assertThat(browser.all("main tbody tr[data-key]")).hasSize(1);
            browser.assertNoComplaints();
        }
    }
}
