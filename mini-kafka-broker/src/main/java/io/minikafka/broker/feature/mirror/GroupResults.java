package io.minikafka.broker.feature.mirror;

import io.minikafka.common.mirror.CopiedGroup.State;
import io.minikafka.common.rpc.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which groups one sync has copied, and which not. On the mirror thread. */
final class GroupResults {
    static final int MAX_LISTED = 1_000;

    private final Map<String, Result> byId = new HashMap<>();

    private record Result(String id, boolean isQueue, int partitions, State state) {}

    /** Replaces what was noted for the group before. */
    void note(String id, boolean isQueue, int partitions, State state) {
        byId.put(id, new Result(id, isQueue, partitions, state));
    }

    long count() {
        return byId.size();
    }

    /** Lists the groups with the worst state first, so that the limit does not hide them. */
    List<JsonObject> listed() {
        return byId.values().stream()
                .sorted(Comparator.comparing(Result::state).reversed().thenComparing(Result::id))
                .limit(MAX_LISTED)
                .map(one -> JsonObject.EMPTY
                        .with("groupId", ShortLists.shown(one.id))
                        .with("queue", one.isQueue)
                        .with("state", one.state.name())
                        .with("partitions", (long) one.partitions))
                .toList();
    }
}
