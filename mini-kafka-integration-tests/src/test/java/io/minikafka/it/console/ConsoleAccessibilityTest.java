package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * axe-core finds nothing serious on any page, neither wide and light nor narrow and dark. With {@code -Dminikafka.screenshots=FOLDER},
 * it saves a picture of each.
 */
@Tag("browser")
final class ConsoleAccessibilityTest extends ConsoleTestBase {
    private static final String RUN = """
        return axe.run({ resultTypes: ['violations'], rules: { 'label-content-name-mismatch': { enabled: true } } })
            .then(({ violations }) => violations.filter((v) => ['serious', 'critical'].includes(v.impact))
            .map((v) => `${v.id}: ${v.nodes[0].html.slice(0, 160)} ${v.nodes[0].failureSummary}`));""";

    private final List<String> violations = new ArrayList<>();
    private String axe;

    @BeforeAll
    void loadsAxe() throws IOException, InterruptedException {
        Process node = new ProcessBuilder("node", "-p", "require.resolve('axe-core/axe.min.js')")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String file = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        Prerequisite.require(node.waitFor() == 0, "axe-core is not in NODE_PATH; .ci/tools.sh installs it");
        axe = Files.readString(Path.of(file));
    }

    @Test
    void pagesAndDialogs() throws IOException {
        violations.clear();
        Pages.prepare(rpc);
        for (Pages.Page page : Pages.of("bookings", "baristas")) {
            visit(page.address());
            check(page.address(), page.shown());
        }
        visit("topics/bookings?search=ann");
        browser.awaitText("#record-status", "found.");
        browser.click("button.expand");
        check("record", "tr.details pre");
        browser.clickText("tr.details", "Send again");
        check("send", "dialog");
        rpc.createWith("blank", List.of(""));
        open("topics/blank");
        browser.click("button.expand");
        check("empty-record", "tr.details .bytes");

        open("topics/bookings");
        browser.click("#delete-topic");
        check("delete", "#dangers li");

        assertThat(violations).isEmpty();
    }

    @Test
    void pagesOfANewBrokerWithLogins() throws IOException {
        violations.clear();
        try (Broker secure = TestBroker.start(
                folder.resolve("secure"),
                "authentication=required",
                "authorization=acl",
                "admin.password=admins password")) {
            String console = "http://" + TestBroker.addressOf(secure) + "/#/";
            browser.open(console + "overview");
            check("login", "#login");
            browser.logIn("admin", "admins password");
            browser.awaitText("#first-step", "bootstrap.servers=" + TestBroker.addressOf(secure));
            check("empty", "#first-step:not([hidden])");
            browser.visit(console + "access");
            check("users", "#users [data-offer=yes]");
            browser.open("about:blank");
        }

        assertThat(violations).isEmpty();
    }

    private void check(String name, String shown) throws IOException {
        browser.awaitAny(shown);
        browser.script("if (!window.axe) { " + axe + "\n}");
        browser.screen(360, 740);
        browser.prefers("prefers-color-scheme", "dark");
        examine(name + "-narrow");
        browser.usualScreen();
        browser.prefers("prefers-color-scheme", "light");
        examine(name + "-wide");
    }

    private void examine(String name) throws IOException {
        browser.await().until(d -> Boolean.TRUE.equals(browser.script("return document.getAnimations().length === 0")));
        ((List<?>) browser.script(RUN)).forEach(violation -> violations.add(name + ": " + violation));
        String pictures = System.getProperty("minikafka.screenshots");
        if (pictures != null) {
            Files.write(Path.of(pictures, name.replace('/', '-') + ".png"), browser.screenshot());
        }
    }
}
