package io.minikafka.it.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.Executable;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The line that a broker prints when it is ready tells a person more than a script. */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the script command of util-linux")
@Tag("process")
@Tag("black-box")
final class ReadyLineTest {
    @TempDir
    Path folder;

    @Test
    void onATerminalItHasTheAddressOfTheConsole() throws Exception {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(BrokerProcess.classPathAndMain());
        words.addAll(List.of(
                "--broker-id",
                "1",
                "--port",
                "0",
                "--data-dir",
                folder.resolve("data").toString()));
        String command = Executable.inPlaceOfJava(words).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "exec ", ""));
        ProcessBuilder builder = new ProcessBuilder("script", "-qec", command, "/dev/null").redirectErrorStream(true);
        builder.environment().put("SHELL", "/bin/sh");

        Process script = builder.start();
        try (BufferedReader screen = script.inputReader(UTF_8)) {
            try {
                assertThat(screen.lines()
                                .filter(line -> line.contains("mini-kafka ready"))
                                .findFirst())
                        .get()
                        .asString()
                        .matches(".* at 127\\.0\\.0\\.1:(\\d+), .*; console at http://127\\.0\\.0\\.1:\\1/");
            } finally {
                script.descendants().forEach(ProcessHandle::destroyForcibly);
                script.waitFor();
            }
        }
    }

    @Test
    void inAPipeItEndsWithTheTime() throws IOException {
        try (BrokerProcess broker = BrokerProcess.start(folder.resolve("data"))) {
            assertThat(broker.out().strip()).endsWith(" ms");
        }
    }

    @Test
    void itNamesAPartitionWhoseSegmentCannotBeOpened() throws IOException, InterruptedException {
        Path data = folder.resolve("data");
        try (Broker first = TestBroker.start(data);
                RawClient client = new RawClient(first.address())) {
            client.call("createTopics", "{topics:[{name:'orders',partitions:2}]}")
                    .result();
        }
        Path segment = data.resolve("orders-1/00000000000000000000.log");
        Files.delete(segment);
        Files.createDirectory(segment); // permissions would not stop root

        try (BrokerProcess broker = BrokerProcess.start(data);
                RawClient client = broker.connect()) {
            assertThat(broker.out().strip()).endsWith(" ms; partitions out of service, see the broker's log: orders-1");
            assertThat(client.call("metadata", "{topics:['orders']}").result().findValues("offlineReplicas"))
                    .hasToString("[[], [1]]");
            String address = "127.0.0.1:" + client.socket.getPort();
            try (CliProcess describe = CliProcess.start(folder, address, "topics", "describe", "orders")) {
                assertThat(describe.end().out()).containsPattern("(?m)^ +1 +1, out of service +1 +all( +-){6}$");
            }
        }
    }
}
