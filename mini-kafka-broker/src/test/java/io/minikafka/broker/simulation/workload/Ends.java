package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import java.util.Optional;

/**
 * Keeps asking the leader where a partition ends, as a reader does that stops there. The end is never before an acknowledged record, or before
 * an end that was told earlier. Only a deposed leader may tell an old one.
 */
final class Ends {
    private static final int POLL_MS = 50;
    private static final long UNKNOWN = -1;

    private final Clients clients;
    private final TopicPartition partition;
    private final String isolationLevel;

    Ends(Clients clients, TopicPartition partition, String isolationLevel) {
        this.clients = clients;
        this.partition = partition;
        this.isolationLevel = isolationLevel;
    }

    void start() {
        Optional<PartitionImage> state =
                clients.partitions().apply(partition).filter(image -> image.leader() != PartitionImage.NO_LEADER);
        if (state.isPresent()) {
            ask(clients.newClientOf(state.get().leader()), state.get().leaderEpoch());
        } else {
            clients.loop().later(POLL_MS, this::start);
        }
    }

    private void ask(RpcClient client, int epoch) {
        long known = clients.committedEnds().getOrDefault(partition, 0L);
        boolean fetches = clients.oneIn(2);
        String params = fetches
                ? "{'isolationLevel':'%s','maxWaitMs':0,'partitions':[{%s,'offset':0,'maxBytes':1}]}"
                : "{'isolationLevel':'%s','partitions':[{%s,'timestamp':'latest'}]}";
        String field =
                !fetches ? "offset" : isolationLevel.equals("read_committed") ? "lastStableOffset" : "highWatermark";
        client.call(
                fetches ? "fetch" : "listOffsets",
                params.formatted(isolationLevel, Clients.fields(partition)),
                response -> {
                    if (clients.partitions().apply(partition).orElseThrow().leaderEpoch() != epoch) {
                        client.close();
                        start();
                        return;
                    }
                    if (response.succeeded()) {
                        long end = response.partition().int64(field);
                        check(
                                end >= known || (fetches && end == UNKNOWN),
                                "a reader of",
                                partition,
                                "is told the",
                                field,
                                end,
                                "but it has reached",
                                known);
                        clients.committedUpTo(partition, end);
                    }
                    ask(client, epoch);
                });
    }
}
