package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The systemd unit starts a broker with words that it takes. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("process")
final class ServiceFilesTest {
    private static final Path CONFIG = Path.of("..", "config");

    @TempDir
    private Path folder;

    @Test
    void theUnitStartsABrokerAndTakesItsExitStatusForSuccess() throws IOException, InterruptedException {
        String unit = Files.readString(CONFIG.resolve("mini-kafka.service"));
        List<String> words = new ArrayList<>(List.of(value(unit, "ExecStart").split(" ")));

        assertThat(words.subList(0, 2)).containsExactly("/opt/mini-kafka/mini-kafka", "broker");
        assertThat(without("--default-data-dir", words)).isEqualTo("/var/lib/" + value(unit, "StateDirectory"));
        assertThat(words).as("the settings file chooses the directory").doesNotContain("--data-dir");
        words.replaceAll(word -> word.replace("/opt/mini-kafka/config", CONFIG.toString()));
        assertThat(statusOf(words.subList(2, words.size()))).isEqualTo(value(unit, "SuccessExitStatus"));
    }

    @Test
    void theUnitOutlivesATrainingThatIsKilledForMemory() throws IOException {
        assertThat(value(Files.readString(CONFIG.resolve("mini-kafka.service")), "OOMPolicy"))
                .isEqualTo("continue");
    }

    @Test
    void theUnitWaitsUntilTheNetworkIsUp() throws IOException {
        String unit = Files.readString(CONFIG.resolve("mini-kafka.service"));

        assertThat(value(unit, "Wants")).contains("network-online.target");
        assertThat(value(unit, "After")).contains("network-online.target");
    }

    private String statusOf(List<String> words) throws IOException, InterruptedException {
        try (BrokerProcess broker = BrokerProcess.start(folder.resolve("data"), words.toArray(new String[0]));
                RawClient client = broker.connect()) {
            BrokerTestBase.assertServes(client);
            return Integer.toString(broker.terminate());
        }
    }

    private static String value(String unit, String key) {
        return Arrays.stream(unit.split("\n"))
                .filter(line -> line.startsWith(key + "="))
                .findFirst()
                .orElseThrow()
                .substring(key.length() + 1);
    }

    /** Takes the flag and its value out of the words, and returns the value. */
    private static String without(String flag, List<String> words) {
        int index = words.indexOf(flag);
        words.remove(index);
        return words.remove(index);
    }
}
