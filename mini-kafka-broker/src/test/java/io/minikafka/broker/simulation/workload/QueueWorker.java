package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Takes the records of {@link IdempotentWrites} as jobs. Each must be delivered, and none again after it was accepted. */
public final class QueueWorker implements Workload {
    private final Clients clients;
    private final RpcClient worker;
    private final Set<Long> acceptRequested = new HashSet<>();
    private final Set<Long> accepted = new HashSet<>();
    private boolean stopped;

    public QueueWorker(Clients clients) {
        this.clients = clients;
        this.worker = clients.newClient();
    }

    @Override
    public void start() {
        worker.require(
                "alterConfigs",
                "{'groups':[{'name':'workers','set':{'share.auto.offset.reset':'earliest',"
                        + "'share.record.lock.duration.ms':'3000','share.delivery.count.limit':'25'}}]}");
        receive();
    }

    @Override
    public long progress() {
        return accepted.size();
    }

    /** The worker still finishes the remaining jobs. */
    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        for (long job :
                replicas.apply(IdempotentWrites.PARTITION).get(0).entries().keySet()) {
            check(acceptRequested.contains(job), "the queue does not deliver offset", job);
        }
    }

    private void receive() {
        String params =
                "{'group':'workers','topics':['%s'],'maxRecords':20}".formatted(IdempotentWrites.PARTITION.topic());
        worker.call("receive", params, response -> {
            List<Long> jobs = response.result().listOrEmpty("records", record -> record.int64("offset"));
            List<String> receipts =
                    response.result().listOrEmpty("records", record -> "'" + record.string("receipt") + "'");
            jobs.forEach(job -> check(!accepted.contains(job), "the queue delivers the accepted offset", job));
            if (jobs.isEmpty()) {
                receive();
            } else if (!stopped && clients.oneIn(6)) {
                worker.call(
                        "acknowledge", "{'group':'workers','release':%s}".formatted(receipts), released -> receive());
            } else {
                accept(jobs, receipts);
            }
        });
    }

    private void accept(List<Long> jobs, List<String> receipts) {
        acceptRequested.addAll(jobs);
        worker.call("acknowledge", "{'group':'workers','accept':%s}".formatted(receipts), response -> {
            if (response.succeeded()) {
                accepted.addAll(jobs);
            }
            receive();
        });
    }
}
