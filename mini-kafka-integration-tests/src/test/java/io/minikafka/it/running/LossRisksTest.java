package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class LossRisksTest {
    @Test
    void doctorNamesEachTopicThatCanLoseRecordsAndTheLineThatCausesIt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("old.properties"), """
                log.flush.policy=commit
                unclean.leader.election.enable=true
                log.flush.policy = os
                #log.flush.policy=interval
                """);
        try (BrokerProcess broker = BrokerProcess.start(folder.resolve("data"), "--config", file.toString())) {
            run(broker, "topics create orders");
            run(broker, "topics create clicks --config flush.policy=interval");
            run(broker, "topics create bills --config flush.policy=commit");
            run(broker, "topics create audit --config flush.messages=1");
            String loses = ", a power failure can lose acknowledged records of ";
            String ofTopic = "the topic config flush.policy=interval" + loses + "clicks";

            assertThat(causes(broker))
                    .containsExactlyInAnyOrder(
                            ofTopic,
                            "log.flush.policy=os from line 3 of " + file + loses + "__consumer_offsets, orders");

            run(broker, "configs set --broker log.flush.policy=interval --yes");
            assertThat(causes(broker))
                    .contains("the dynamic setting log.flush.policy=interval" + loses + "__consumer_offsets, orders");

            run(broker, "configs set --broker log.flush.policy=commit");
            assertThat(causes(broker)).containsExactly(ofTopic);
        }
    }

    private static List<String> causes(BrokerProcess broker) {
        return run(broker, "doctor")
                .lines()
                .filter(line -> line.contains("can lose acknowledged"))
                .map(line -> line.replaceFirst("^WARN +durability +because of ", ""))
                .toList();
    }

    private static String run(BrokerProcess broker, String command) {
        String words =
                command + " --bootstrap-server 127.0.0.1:" + broker.address().getPort();
        return CliTestBase.run(words.split(" ", -1)).out();
    }
}
