package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.ListGroups;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CheckedGroupsTest {
    @Test
    void groupsWithMembersGoFirstAndTheOthersAreCounted() {
        List<ListGroups.Group> all = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            all.add(new ListGroups.Group("ci-" + i, "empty", "share"));
        }
        all.add(new ListGroups.Group("mailers", "stable", "share"));
        all.add(new ListGroups.Group("totals", "stable", "streams"));

        CheckedGroups queues = CheckedGroups.of(all, "share");

        assertThat(queues.ids()).hasSize(1_000).startsWith("mailers");
        assertThat(queues.omission("queues").orElseThrow().toString()).contains("only 1000 of 1201 share groups");
        assertThat(CheckedGroups.of(all, "streams").omission("streams")).isEmpty();
    }
}
