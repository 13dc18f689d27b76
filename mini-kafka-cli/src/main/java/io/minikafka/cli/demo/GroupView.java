package io.minikafka.cli.demo;

import io.minikafka.admin.GroupDescription;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The client that owns each partition, and its lag. */
record GroupView(Map<Integer, String> owners, Map<Integer, Long> lags, boolean isLagUnknown) {
    static GroupView of(GroupDescription group) {
        GroupView view = new GroupView(new TreeMap<>(), new TreeMap<>(), group.isLagUnknown());
        group.members()
                .forEach(member -> member.owned().forEach(id -> view.owners.put(id.partition(), member.clientId())));
        group.partitions().forEach(each -> view.lags.put(each.partition().partition(), each.lag()));
        return view;
    }

    List<Integer> ownedBy(String name) {
        return owners.keySet().stream()
                .filter(partition -> owners.get(partition).equals(name))
                .toList();
    }

    boolean hasCaughtUp() {
        return lag() == 0 && !isLagUnknown;
    }

    long lag() {
        return lags.values().stream().mapToLong(Long::longValue).sum();
    }
}
