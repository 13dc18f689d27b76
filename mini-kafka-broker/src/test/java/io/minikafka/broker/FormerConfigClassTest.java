package io.minikafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("deprecation") // that is what it tests
final class FormerConfigClassTest {

    @Test
    void aProgramForAnEarlierReleaseStartsABroker(@TempDir Path folder) throws IOException {
        BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "7", "port", "0", "data.dir", folder.toString()));

        try (Broker broker = Broker.start(config)) {
            assertThat(broker.address().getPort()).isPositive();
            assertThat(config.brokerId()).isEqualTo(7);
            assertThat(config.dataDir()).isEqualTo(folder).isNotEmptyDirectory();
        }
    }
}
