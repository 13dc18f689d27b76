package io.minikafka.cli.demo;

import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The state of the group: the owner and the lag of each partition. The owner is empty if there is none. */
record GroupView(List<String> owners, List<Long> lags, boolean isLagUnknown) {
    static GroupView of(DescribeGroups.Group group, int partitions) {
        Map<String, String> names = new HashMap<>();
        group.members.forEach(member -> names.put(member.memberId, member.clientId));
        String[] owners = new String[partitions];
        Arrays.fill(owners, "");
        Long[] lags = new Long[partitions];
        Arrays.fill(lags, 0L);
        for (PartitionLag partition : group.partitions) {
            int number = partition.partition.partition();
            owners[number] =
                    partition.owner.map(id -> names.getOrDefault(id, id)).orElse("");
            lags[number] = partition.lag;
        }
        return new GroupView(
                List.of(owners), List.of(lags), group.partitions.stream().anyMatch(PartitionLag::isLagUnknown));
    }

    Set<Integer> ownedBy(String name) {
        Set<Integer> owned = new TreeSet<>();
        for (int i = 0; i < owners.size(); i++) {
            if (owners.get(i).equals(name)) {
                owned.add(i);
            }
        }
        return owned;
    }

    /** Whether all partitions are owned, and shared evenly by the given number of members. */
    boolean isSharedEvenlyBy(List<String> names) {
        return names.stream().allMatch(name -> Collections.frequency(owners, name) == owners.size() / names.size());
    }

    boolean hasCaughtUp() {
        return lag() == 0 && !isLagUnknown;
    }

    long lag() {
        return lags.stream().mapToLong(Long::longValue).sum();
    }
}
