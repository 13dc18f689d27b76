package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class TestBucketTest {
    private static MiniKafka startWithARemoteRecord() {
        MiniKafka kafka = MiniKafka.start(Map.of(
                "remote.log.storage.system.enable", "true",
                "log.local.retention.ms", "1h",
                "log.retention.ms", "1d",
                "create.topics", "clicks --config remote.storage.enable=true"));
        kafka.send("clicks", "ann", "old");
        kafka.clock().advance(Duration.ofHours(2));
        return kafka.send("clicks", "ann", "new");
    }

    private static long offset(MiniKafka kafka, OffsetSpec spec) throws Exception {
        TopicPartition clicks = new TopicPartition("clicks", 0);
        try (Admin admin = Admin.create(kafka.properties())) {
            return admin.listOffsets(Map.of(clicks, spec))
                    .partitionResult(clicks)
                    .get()
                    .offset();
        }
    }

    private static List<String> values(MiniKafka kafka) {
        return kafka.topic("clicks").records().stream().map(TestRecord::value).toList();
    }

    @Test
    void theTemporaryBucketLastsUntilTheBrokerIsClosed() throws Exception {
        Path bucket;
        try (MiniKafka kafka = startWithARemoteRecord()) {
            bucket = kafka.broker().config().bucket().orElseThrow().directory().orElseThrow();

            assertThat(offset(kafka, OffsetSpec.earliestLocal())).isEqualTo(1);
            assertThat(values(kafka)).containsExactly("old", "new");
            assertThat(values(kafka.restart())).containsExactly("old", "new");
            assertThat(values(kafka.kill())).containsExactly("old", "new");
            assertThat(bucket).isNotEmptyDirectory();
        }
        assertThat(bucket).doesNotExist();
    }

    @Test
    void retentionHasDeletedRemoteAndLocalRecordsAfterAJump() {
        try (MiniKafka kafka = startWithARemoteRecord()) {
            kafka.clock().advance(Duration.ofHours(23));
            assertThat(values(kafka)).containsExactly("new");

            kafka.send("clicks", "ann", "newer");
            kafka.clock().advance(Duration.ofHours(25));
            assertThat(values(kafka)).isEmpty();
        }
    }

    @Test
    void theNextTestSeesNoRemoteRecordsOfAnEarlierOne() throws Exception {
        try (MiniKafka kafka = startWithARemoteRecord()) {
            kafka.broker().forgetRecords();
            assertThat(values(kafka)).isEmpty();
            assertThat(values(kafka.kill())).isEmpty();
            assertThat(values(kafka.restart())).isEmpty();

            kafka.send("clicks", "ann", "next");
            kafka.clock().advance(Duration.ofHours(2));

            assertThat(offset(kafka, OffsetSpec.earliest())).isEqualTo(2);
            assertThat(offset(kafka, OffsetSpec.earliestLocal())).isEqualTo(3);
            assertThat(values(kafka.restart())).containsExactly("next");
        }
    }
}
