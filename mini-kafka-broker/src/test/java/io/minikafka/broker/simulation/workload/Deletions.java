package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;

/**
 * Deletes records, and checks that no later leader serves those whose deletion was acknowledged. The manual allows that only if a replica
 * from outside the ISR takes over.
 */
final class Deletions {
    private final Clients clients;
    private final TopicPartition partition;
    private PartitionImage state; // null before the topic is created
    private long deletedBefore;
    private int electionsOutsideIsr;

    Deletions(Clients clients, TopicPartition partition) {
        this.clients = clients;
        this.partition = partition;
    }

    /** To be called before the topic is created. */
    void start() {
        state = clients.partitions().apply(partition).orElse(null);
        clients.quorum().onDecision((before, after) -> {
            if (after.topics().containsKey(partition.topic())) {
                decided(after.topics().get(partition.topic()).replicas().get(partition.partition()));
            }
        });
    }

    void deleteBefore(long offset, RpcClient client, Runnable then) {
        checkLeader(); // a single broker may have restarted
        int electionsBefore = electionsOutsideIsr;
        String params = "{'forward':true,'partitions':[{%s,'offset':%d}]}".formatted(Clients.fields(partition), offset);
        client.call("deleteRecords", params, response -> {
            if (response.succeeded() && electionsOutsideIsr == electionsBefore && offset > deletedBefore) {
                deletedBefore = offset;
                checkLeader(); // the response may be that of a deposed one
            }
            then.run();
        });
    }

    private void decided(PartitionImage next) {
        PartitionImage previous = state;
        state = next;
        if (previous == null || next.leaderEpoch() == previous.leaderEpoch()) {
            return;
        }
        if (next.leader() != PartitionImage.NO_LEADER && !previous.isr().contains(next.leader())) {
            electionsOutsideIsr++;
            deletedBefore = 0;
        }
        checkLeader();
    }

    private void checkLeader() {
        if (deletedBefore > 0 && state.leader() != PartitionImage.NO_LEADER) {
            fetchDeleted(clients.newClientOf(state.leader()), state.leaderEpoch(), deletedBefore - 1);
        }
    }

    private void fetchDeleted(RpcClient client, int epoch, long offset) {
        String params = "{'maxWaitMs':0,'partitions':[{%s,'offset':%d%s}]}"
                .formatted(Clients.fields(partition), offset, clients.replicas() == 1 ? "" : ",'leaderEpoch':" + epoch);
        client.call("fetch", params, response -> {
            check(
                    !response.succeeded(),
                    "the deleted offset",
                    offset,
                    "of",
                    partition,
                    "is back in leader epoch",
                    epoch);
            if (!response.failedWith(ErrorCode.OFFSET_OUT_OF_RANGE) && state.leaderEpoch() == epoch) {
                fetchDeleted(client, epoch, offset);
            }
        });
    }
}
