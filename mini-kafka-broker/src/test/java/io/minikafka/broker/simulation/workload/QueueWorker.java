package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Takes the records of {@link IdempotentWrites} as jobs. Each must be delivered intact, and none again after it was accepted. */
public final class QueueWorker implements Workload {
    private static final int MAX_BREAK_MS = 10_000;

    private final Clients clients;
    private final RpcClient worker;
    private final Map<Long, String> keys = new HashMap<>(); // of the delivered jobs
    private final Set<Long> acceptRequested = new HashSet<>();
    private final Set<Long> accepted = new HashSet<>();
    private boolean stopped;

    public QueueWorker(Clients clients) {
        this.clients = clients;
        this.worker = clients.newClient();
    }

    @Override
    public void start() {
        worker.insist(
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
        replicas.apply(IdempotentWrites.PARTITION).get(0).entries().forEach((job, stored) -> {
            check(acceptRequested.contains(job), "the queue does not deliver offset", job);
            delivered(job, stored.key());
        });
    }

    private void receive() {
        String params =
                "{'group':'workers','topics':['%s'],'maxRecords':20}".formatted(IdempotentWrites.PARTITION.topic());
        worker.call("receive", params, response -> {
            check(
                    !response.failedWith(ErrorCode.CORRUPT_MESSAGE),
                    "a worker is given a corrupt job:",
                    response.error());
            List<Long> jobs = response.result()
                    .listOrEmpty("records", record -> delivered(record.int64("offset"), record.string("key")));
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
            // Jobs must sometimes wait on the disk, or no damage would reach them.
            boolean takesBreak = !stopped && clients.oneIn(12);
            clients.loop().later(takesBreak ? clients.scheduler().random().nextInt(MAX_BREAK_MS) : 0, this::receive);
        });
    }

    private long delivered(long job, String key) {
        String known = keys.computeIfAbsent(job, absent -> key);
        check(known.equals(key), "the queue has delivered", known, "in place of", key, "at offset", job);
        return job;
    }
}
