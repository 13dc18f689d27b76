package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("browser")
final class ConsoleSchemaDeleteRaceTest extends ConsoleTestBase {
    @Test
    void aVersionThatIsReplacedAfterTheLastLookOfTheConsoleIsNotDeleted() {
        rpc.call("registerSchema", Map.of("subject", "reused", "schema", "\"int\""));
        open("schemas/reused");
        browser.click("#delete-subject");
        browser.awaitText("#effect", "This hides version 1 of reused");
        browser.script("""
                const send = fetch;
                window.fetch = async (path, init) => {
                    if (init?.body?.includes('deleteSchemas')) await new Promise((go) => (window.go = go));
                    return send(path, init);
                };""");
        browser.click("dialog button[type=submit]");
        browser.await().until(d -> browser.script("return 'go' in window").equals(true));

        rpc.call("deleteSchemas", Map.of("subject", "reused"));
        rpc.call("deleteSchemas", Map.of("subject", "reused", "permanent", true));
        rpc.call("registerSchema", Map.of("subject", "reused", "schema", "\"string\""));
        browser.script("go()");

        browser.awaitText("dialog .error", "Nothing was deleted");
        assertThat(rpc.call("getSchema", Map.of("subject", "reused"))
                        .get("schema")
                        .asText())
                .isEqualTo("\"string\"");
    }
}
