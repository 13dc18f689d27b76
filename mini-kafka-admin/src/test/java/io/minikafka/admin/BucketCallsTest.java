package io.minikafka.admin;

import static io.minikafka.admin.ScriptedBroker.HANG_UP;
import static io.minikafka.admin.ScriptedBroker.SILENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
final class BucketCallsTest {
    @Test
    void aBrokerWithoutABucketHasNoDescription() {
        String none = "{\"url\":\"\",\"savedUpToMs\":-1,\"restorableFromMs\":-1,\"unsavedMs\":0,\"bytes\":0,"
                + "\"topics\":[],\"faults\":[],\"warnings\":[]}";
        try (ScriptedBroker broker = new ScriptedBroker(none);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.address()))) {
            assertThat(admin.describeBucket().join()).isEmpty();

            assertThat(broker.requests()).containsExactly("describeBucket {\"forward\":true}");
        }
    }

    @Test
    void aDriverWithoutABucketReportsThatOtherBrokersHaveOne() {
        String differs = "{\"url\":\"\",\"savedUpToMs\":-1,\"restorableFromMs\":-1,\"unsavedMs\":0,\"bytes\":0,"
                + "\"topics\":[],\"faults\":[\"broker 2 has one\"],\"warnings\":[]}";
        try (ScriptedBroker broker = new ScriptedBroker(differs);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.address()))) {
            assertThat(admin.describeBucket().join().orElseThrow().faults()).containsExactly("broker 2 has one");
        }
    }

    @Test
    void aSaveIsRetriedAndAsksForNoLongerWaitThanTheBrokerAllows() {
        try (ScriptedBroker broker = new ScriptedBroker(HANG_UP, "{\"savedUpToMs\":7}");
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.address()))) {
            assertThat(admin.saveBucket(Duration.ofSeconds(Long.MAX_VALUE)).join())
                    .isEqualTo(Instant.ofEpochMilli(7));

            assertThat(broker.requests())
                    .hasSize(2)
                    .containsOnly("saveBucket {\"timeoutMs\":3600000,\"forward\":true}");
        }
    }

    @Test
    void aSaveWaitsForItsOwnTimeoutAndNotForThoseOfTheClient() {
        try (ScriptedBroker broker = new ScriptedBroker(SILENCE);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers", broker.address(),
                        "request.timeout.ms", "3000",
                        "default.api.timeout.ms", "3000"))) {
            assertThatThrownBy(admin.saveBucket(Duration.ofSeconds(4))::join)
                    .hasMessageEndingWith("saving to the bucket took longer than 4000 ms");

            assertThat(broker.requests()).hasSize(1);
        }
    }
}
