package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code broker --check}. */
@Timeout(120)
@Tag("process")
final class StartCheckTest {
    @TempDir
    private Path logs;

    @TempDir
    private Path data;

    @Test
    void besideARunningBrokerItChangesNothingAndRefusesWhatAStartWouldRefuse() throws IOException {
        Path own = data.resolve("own");
        try (BrokerProcess running = BrokerProcess.start(own, "--secure")) {
            running.pause(); // it keeps its locks and its port, and each change of a file is one of the check
            List<String> before = files();

            assertThat(check(own, "--secure --port " + running.address().getPort()))
                    .isEqualTo("mini-kafka would start: broker 1, data in " + own + "\n");
            assertThat(files()).isEqualTo(before);
            running.resume();
        }

        replace(own.resolve("security.json"), "\"admin\" ?: ?true", "\"admin\":false");
        assertSameRefusal(
                own, "--set authorization=off --set authentication=required", 2, "no user is an administrator");
        assertSameRefusal(own, "--set tls=on --set ssl.keystore.location=" + logs.resolve("none.p12"), 2, "none.p12");
        assertSameRefusal(own, "--set num.partitions=0", 2, "num.partitions");
        replace(own.resolve("topics.json"), "\"format\" ?: ?1", "\"format\":2");
        assertSameRefusal(own, "--ignore-environment", 1, "has format 2");
        replace(own.resolve("meta.json"), "\"formatVersion\" : ", "\"formatVersion\" : 9");
        assertSameRefusal(own, "--ignore-environment", 1, "has format version 9");
    }

    @Test
    void itCreatesNoDirectoryAndSaysThatThereIsNone() throws IOException {
        Path bucket = Files.createDirectory(data.resolve("bucket"));
        List<String> before = files();

        assertThat(check(data.resolve("new/broker"), "--secure --set bucket.url=" + bucket.toUri()))
                .contains("would start", "without data");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void itReadsTheTruststoreBeforeThereIsACertificate() throws IOException {
        String options = "--set tls=auto --set ssl.client.auth=required --set ssl.truststore.location=";

        assertSameRefusal(data.resolve("own"), options + logs.resolve("none.pem"), 2, "none.pem");
    }

    private String check(Path directory, String options) throws IOException {
        try (BrokerProcess check = launch(directory, "--check " + options)) {
            assertThat(check.awaitEnd()).as(check.err()).isZero();
            return check.out();
        }
    }

    private void assertSameRefusal(Path directory, String options, int status, String reason) throws IOException {
        List<String> reasons = new ArrayList<>();
        for (String words : List.of(options + " --check", options)) {
            try (BrokerProcess broker = launch(directory, words)) {
                assertThat(broker.awaitEnd()).as(broker.err()).isEqualTo(status);
                reasons.add(broker.err().substring(broker.err().indexOf("mini-kafka cannot start")));
            }
        }
        assertThat(reasons.getFirst()).contains(reason).isEqualTo(reasons.getLast());
    }

    private BrokerProcess launch(Path directory, String options) throws IOException {
        String words = "--broker-id 1 --set port=0 --data-dir " + directory + " " + options;
        return BrokerProcess.launch(logs, words.split(" ", -1));
    }

    private static void replace(Path file, String pattern, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
    }

    /** Each write, and each change of a name or of permissions, changes the ctime. */
    private List<String> files() throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.sorted().toList()) {
                files.add(file + " " + Files.size(file) + " " + Files.getAttribute(file, "unix:ctime"));
            }
        }
        return files;
    }
}
