package io.minikafka.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DamagedOffsets;
import org.junit.jupiter.api.Test;

final class DamageTextTest {
    @Test
    void theAdvisedTrimCoversTheDamageAndSparesOtherPartitions() {
        DamagedOffsets damage = new DamagedOffsets(new TopicPartition("orders", 2), 20, 39, "corrupt", "20.log", false);

        assertThat(DamageText.remedy(damage)).contains("topics trim orders -p 2 --before 40 ", "all earlier records");
    }

    @Test
    void missingOffsetsAreNoReasonToDeleteIntactRecords() {
        DamagedOffsets gap = new DamagedOffsets(new TopicPartition("orders", 2), 20, 39, "missing", "20.log", false);

        assertThat(DamageText.remedy(gap))
                .contains("topics dismiss-loss orders ")
                .doesNotContain("trim");
    }

    @Test
    void onlyTheBrokersOwnTopicsCannotBeTrimmed() {
        assertThat(remedyIn("__own")).contains("topics trim __own");
        assertThat(remedyIn("__consumer_offsets")).contains("accept-loss");
    }

    private static String remedyIn(String topic) {
        return DamageText.remedy(new DamagedOffsets(new TopicPartition(topic, 0), 20, 39, "corrupt", "20.log", false));
    }
}
