package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class UnusedDataTest {
    @Test
    void theLogAndDoctorNameBothDirectories(@TempDir Path folder) throws IOException {
        Path usual = Files.createDirectory(folder.resolve("usual"));
        Files.createFile(usual.resolve("meta.json"));
        Path trial = folder.resolve("trial");
        String both = usual + " has the data of a broker, which is not served: the data directory is " + trial;

        try (BrokerProcess broker = BrokerProcess.start(trial, "--default-data-dir", usual.toString())) {
            String address = "127.0.0.1:" + broker.address().getPort();

            assertThat(broker.err()).contains(both);
            assertThat(CliTestBase.run("doctor", "--bootstrap-server", address).out())
                    .contains("WARN  directory     " + both);
        }
    }
}
