package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Programs for release 7656b21 work with today's jars, and its clients with today's broker. */
@Timeout(120)
@Tag("process")
final class OldProgramsTest {
    private static final String PROGRAM = "src/test/resources/io/minikafka/it/upgrade/OldProgram.java";

    @TempDir
    Path folder;

    @Test
    void aProgramInTheDeprecatedFormsCompilesAndRuns() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Path errors = folder.resolve("errors");

        try (Broker broker = TestBroker.start(folder.resolve("data"), "offsets.topic.num.partitions=1");
                JavaProcess program = JavaProcess.start(
                        List.of("-cp", System.getProperty("java.class.path"), PROGRAM, TestBroker.addressOf(broker)),
                        errors,
                        lines::add)) {
            int status = program.awaitEnd();
            assertThat(status).as(Files.readString(errors)).isZero();
        }

        assertThat(lines)
                .containsSubsequence(
                        "broker 1",
                        "exists",
                        "sent 1 trace",
                        "caught NoOffsetForPartitionException OFFSET_OUT_OF_RANGE",
                        "got trace",
                        "committed offset 0 (first)",
                        "chosen true",
                        "position 1",
                        "io.minikafka.common.rpc.BrokerException: NOT_LEADER_OR_FOLLOWER (6): moved, true, true");
    }

    @Test
    void eachSettingOfTheBrokerHasTextAsItsValueAlsoASecret() throws IOException {
        try (Broker broker = TestBroker.start(folder, "ssl.truststore.password=secret");
                RawClient client = new RawClient(broker.address())) {
            JsonNode settings =
                    client.call("describeConfigs", "{broker:true}").result().get("broker");

            assertThat(settings).allMatch(setting -> setting.get("value").isTextual());
            assertThat(settings)
                    .filteredOn(setting -> setting.path("sensitive").asBoolean())
                    .isNotEmpty()
                    .allMatch(setting -> setting.get("value").asText().isEmpty());
        }
    }

    @Test
    @SuppressWarnings("deprecation") // what is tested
    void aCodeThatTheDeprecatedListDoesNotHaveReadsAsUnknown() {
        for (io.minikafka.common.error.ErrorCode code : io.minikafka.common.error.ErrorCode.values()) {
            assertThat(io.minikafka.common.rpc.ErrorCode.of(code.number()).name())
                    .isIn(code.name(), "UNKNOWN_SERVER_ERROR");
        }
        assertThat(io.minikafka.common.rpc.ErrorCode.of(90).name()).isEqualTo("UNKNOWN_SERVER_ERROR");
    }
}
