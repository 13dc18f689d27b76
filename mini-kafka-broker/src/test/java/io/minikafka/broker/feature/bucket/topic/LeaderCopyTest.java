package io.minikafka.broker.feature.bucket.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.bucket.topic.LeaderCopy.Terms;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LeaderCopyTest {
    @Test
    void aLeaderCommitsOnlyTheTransactionOfTheDecidedEpoch() {
        Terms terms = Terms.read(new Terms("run", false, Map.of(7L, 3)).toJson());

        assertThat(terms.commits(7, 3)).isTrue();
        assertThat(terms.commits(7, 4)).as("the producer's next transaction").isFalse();
        assertThat(terms.commits(8, 3)).isFalse();
    }
}
