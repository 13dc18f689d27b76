package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.records.ReaderEpochs;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeaderEpochsTest {
    @TempDir
    private Path data;

    @Test
    void theBrokerGoesOnInTheEpochInWhichAnotherOneHasWritten() {
        try (ServedTopics topics = new ServedTopics(data)) {
            topics.create("orders", 1);
            Partition partition = topics.registry.partition(Access.BROKER, AclOperation.READ, "orders", 0);
            assertThat(partition.leaderEpoch()).isZero();
            assertThat(partition.leaderEpochAt(0)).isZero();
            partition.log().append(Batches.batch(1, "a", "b"), 3); // as after the folder was copied here
            partition.log().append(Batches.batch(1, "c"), 7);

            topics.reopen();
            Partition reopened = topics.registry.partition(Access.BROKER, AclOperation.READ, "orders", 0);
            ServedTopics.append(reopened, 1);

            assertThat(reopened.leaderEpoch()).isEqualTo(7);
            assertThat(reopened.leaderEpochAt(1)).isEqualTo(3);
            assertThat(reopened.leaderEpochAt(3)).isEqualTo(7);
            assertThat(reopened.log().epochs().endOf(2)).isEqualTo(new EpochEnd(2, 0));
            assertThat(reopened.log().epochs().endOf(3)).isEqualTo(new EpochEnd(3, 2));
            assertThat(reopened.log().epochs().endOf(5)).isEqualTo(new EpochEnd(3, 2));
            assertThat(reopened.log().epochs().endOf(7)).isEqualTo(new EpochEnd(7, 4));
            assertThatCode(() -> ReaderEpochs.check(reopened, 7)).doesNotThrowAnyException();
            assertThatThrownBy(() -> ReaderEpochs.check(reopened, 3))
                    .isInstanceOf(BrokerException.class)
                    .hasMessageContaining("leader epoch 3 for orders-0; it is 7");
        }
    }

    @Test
    void anEpochBeginsAtTheEndOfTheLogAndNoLaterRecordHasAnOlderOne() {
        try (ServedTopics topics = new ServedTopics(data)) {
            topics.create("orders", 1);
            Partition partition = topics.registry.partition(Access.BROKER, AclOperation.READ, "orders", 0);
            ServedTopics.append(partition, 2);

            partition.lead(1);
            partition.log().append(Batches.batch(1, "c"), 0); // whoever sent it had read the epoch before

            assertThat(partition.leaderEpoch()).isEqualTo(1);
            assertThat(partition.log().epochs().endOf(0)).isEqualTo(new EpochEnd(0, 2));
            assertThat(partition.leaderEpochAt(2)).isEqualTo(1);
            topics.reopen();
            assertThat(topics.registry
                            .partition(Access.BROKER, AclOperation.READ, "orders", 0)
                            .leaderEpoch())
                    .isEqualTo(1);
        }
    }
}
