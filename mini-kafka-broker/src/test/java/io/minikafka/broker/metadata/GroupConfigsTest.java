package io.minikafka.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.metadata.MetadataCommand.AlterGroupConfigs;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GroupConfigsTest {
    private static final Map<String, String> ORDERED = Map.of("share.ordering", "key");

    @Test
    void aFurtherGroupIsRefusedUntilAnotherHasNoConfigs() {
        Map<String, Map<String, String>> most = new HashMap<>();
        for (int i = 0; i < GroupConfigs.MAX_GROUPS; i++) {
            most.put("group" + i, ORDERED);
        }
        MetadataImage full = MetadataImage.EMPTY.with(GroupConfigs.EMPTY.with(most));
        AlterGroupConfigs further = new AlterGroupConfigs("further", ORDERED, Set.of());

        assertThatThrownBy(() -> further.applyTo(full))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.POLICY_VIOLATION));
        MetadataImage changed =
                new AlterGroupConfigs("group1", Map.of("share.delay.enable", "true"), Set.of()).applyTo(full);
        assertThat(changed.groupConfigs().of("group1")).hasSize(2);
        MetadataImage freed = new AlterGroupConfigs("group0", Map.of(), ORDERED.keySet()).applyTo(full);
        assertThat(further.applyTo(freed).groupConfigs().of("further")).isEqualTo(ORDERED);
    }
}
