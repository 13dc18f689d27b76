package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.api.ApiMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code rpc}, {@code perf}, {@code doctor}, {@code completion}. */
final class ToolsCommandsTest extends CliTestBase {
    @Test
    void anyMethodCanBeCalled() {
        Ran line = ok(run("rpc", "apiVersions"));
        Ran pretty = ok(run("", new Terminals(false, true, false), "rpc", "apiVersions"));
        Ran piped = ok(run("{\"topics\":[]}", Terminals.NONE, "rpc", "metadata", "-"));

        assertThat(line.out()).hasLineCount(1);
        assertThat(line.json().get(0).get("brokerId").asInt()).isEqualTo(1);
        assertThat(pretty.out()).startsWith("{\n").contains("  \"brokerId\" : 1");
        assertThat(piped.json().get(0).get("topics")).isEmpty();
    }

    @Test
    void theHelpOfAMethodShowsItsFieldsErrorsAndPermissions() {
        Ran help = ok(run("rpc", "produce", "-h"));

        assertThat(help.out())
                .containsSubsequence(
                        "Appends records",
                        "\n  partitions: list of object, required\n",
                        "\n    topic: string, required\n",
                        "\n  timeoutMs: int32, at least 0, default 30000\n",
                        "\n    baseOffset: int64",
                        "POLICY_VIOLATION (a mirrored topic)",
                        "WRITE topic");
        assertThat(ok(run("rpc", "-h")).out()).contains("[METHOD]", "--bootstrap-server");
        assertFails(run("rpc", "metadta", "-h"), 4, "rpc: this version has no method metadta; did you mean metadata?");
    }

    @Test
    void eachMethodHasAHelp() {
        assertThat(ApiMethod.wireNames())
                .isNotEmpty()
                .allSatisfy(
                        method -> assertThat(ok(run("rpc", method, "-h")).out()).contains("\nPermissions:\n"));
    }

    @Test
    void theErrorOfACallIsShown() {
        assertFails(run("rpc", "metadta"), 4, "rpc: the broker has no method metadta; did you mean metadata?");
        assertFails(run("rpc", "metadata", "{topics}"), 2, "rpc: not JSON: ");
        assertFails(run("rpc", "fetch", "{\"partitions\":1}"), 1, "rpc: ");
    }

    @Test
    void perfTellsThroughputAndPercentiles() {
        Ran refused = run("perf", "produce", "perf-topic");
        JsonNode produced = ok(run("perf", "produce", "perf-topic", "--create", "-n", "2000", "-s", "50", "--json"))
                .json()
                .get(0);
        Ran consumed = ok(run("perf", "consume", "perf-topic"));
        Ran latency = ok(run("perf", "latency", "perf-topic", "-n", "20"));

        assertFails(refused, 4, "perf produce: there is no topic perf-topic; --create creates it");
        assertThat(produced.get("records").asLong()).isEqualTo(2000);
        assertThat(produced.get("bytes").asLong()).isEqualTo(100_000);
        assertThat(produced.at("/latencyMicros/p99").asLong())
                .isPositive()
                .isGreaterThanOrEqualTo(produced.at("/latencyMicros/p50").asLong());
        assertThat(consumed.out()).containsPattern("(?m)^ +2,000 +97.7 KiB +\\S+ s ");
        assertThat(latency.out())
                .containsPattern("FROM SEND UNTIL +P50 +P95 +P99 +P99.9 +MAX")
                .containsPattern("(?m)^acknowledged +\\S+ ms")
                .containsPattern("(?m)^received by a consumer +\\S+ ms");
        assertFails(run("perf", "produce", "perf-topic", "-n", "0"), 2, "perf produce: --records is 0; allowed: 1");
    }

    @Test
    void theDoctorFindsAHealthyBrokerHealthy() {
        Ran ran = ok(run("doctor", "--json"));

        assertThat(ran.json().stream().map(line -> line.get("check").asText()))
                .contains("broker", "version", "readiness", "clock", "disk", "partitions", "exposure", "folder");
        assertThat(ran.json().stream().map(line -> line.get("level").asText())).doesNotContain("fail");
    }

    @Test
    void theDoctorSaysWhatIsWrongAndWhatToDo() throws IOException {
        Path stranger = Files.createDirectory(folder.resolve("stranger"));

        Ran ran = run("doctor", "--bootstrap-server", "127.0.0.1:1", "--data-dir", stranger.toString());

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.out())
                .contains("FAIL  broker        no broker at 127.0.0.1:1: nothing listens there")
                .contains("-> start one with mini-kafka broker --broker-id 1")
                .contains("FAIL  directory ", "has no meta.json");
    }

    @Test
    void theVersionIsTold() {
        assertThat(ok(runAsIs("", Terminals.NONE, new Interrupts(), "--version"))
                        .out())
                .startsWith("mini-kafka ");
    }

    @Test
    void bashCompletesCommandsOptionsAndNames() throws Exception {
        assumeTrue(Files.exists(Path.of("/bin/bash")), "bash is not installed");
        Path script = Files.writeString(
                folder.resolve("completion"), ok(run("completion", "bash")).out());
        Path program = Files.writeString(folder.resolve("mini-kafka"), """
                #!/bin/sh
                [ "$*" = 'topics list --names --timeout 3' ] && printf 'orders\\nother\\n'
                [ "$*" = 'groups list --names --bootstrap-server far:1 --timeout 3' ] && printf '$(reboot) now\\n'
                [ "$*" = 'mirror list --names --timeout 3' ] && echo move
                true
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(completed(script, program, "top")).isEqualTo("topics");
        assertThat(completed(script, program, "topics", "d")).isEqualTo("describe dismiss-loss delete");
        assertThat(completed(script, program, "topics", "list", "--i")).isEqualTo("--internal");
        assertThat(completed(script, program, "topics", "describe", "or")).isEqualTo("orders");
        assertThat(completed(script, program, "mirror", "promote", "m")).isEqualTo("move");
        assertThat(completed(script, program, "bucket", "s")).isEqualTo("save");
        assertThat(completed(script, program, "consume", "--json", "")).isEqualTo("orders other");
        assertThat(completed(script, program, "consume", "orders", "--max", "")).isEmpty();
        assertThat(completed(script, program, "consume", "-b", "far:1", "--group", ""))
                .isEqualTo("\\$\\(reboot\\)\\ now");
    }

    /** What bash proposes for the last word. */
    private static String completed(Path script, Path program, String... words) throws Exception {
        String line = program + " " + String.join(" ", words);
        String test = "source '" + script + "'; complete -p mini-kafka >/dev/null || exit 1; COMP_LINE='" + line
                + "'; COMP_WORDS=(\"$@\"); COMP_CWORD=$(($# - 1)); _mini_kafka; echo \"${COMPREPLY[*]}\"";
        List<String> command = new ArrayList<>(List.of("/bin/bash", "-c", test, "bash", program.toString()));
        command.addAll(List.of(words));
        Process bash = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(bash.getInputStream().readAllBytes(), UTF_8);
        assertThat(bash.waitFor()).as(said).isZero();
        return said.stripTrailing();
    }
}
