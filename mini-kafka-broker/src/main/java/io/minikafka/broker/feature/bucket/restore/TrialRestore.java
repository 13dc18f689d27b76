package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A restore whose logs check their batches, and keep nothing. Threads: one. */
final class TrialRestore implements Download.Target {
    private final RestorePlan plan;
    private final RestoreProgress progress;
    private final Map<PartitionId, Long> ends = new HashMap<>();

    private TrialRestore(RestorePlan plan, RestoreProgress progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /** Prints the result, and returns whether a restore would bring everything back. */
    static boolean run(Source source, RestoreOptions options, Terminal terminal) {
        Bucket bucket = source.bucket();
        bucket.requireKnownFormat();
        List<String> problems = new ArrayList<>();
        PointHead point = options.choice().in(bucket, bucket.newestNumber(), problems::add);
        if (!point.isComplete()) {
            problems.add("The backup has only an earlier state of " + PointChoice.unsavedOf(point) + ".");
        }
        RestorePlan plan = RestorePlan.of(source, point, options);
        terminal.err().println("Verifying " + plan.summary());
        RestoreProgress progress = new RestoreProgress(terminal, "Verified", plan.bytes());
        try {
            new Download(bucket, plan.chain(), source.requests(), new TrialRestore(plan, progress))
                    .run(plan.partitions().keySet());
        } finally {
            progress.end();
        }
        problems.addAll(plan.losses().lines());
        if (problems.isEmpty()) {
            terminal.out().println("Verified " + plan.summary() + ". The backup can be restored.");
            return true;
        }
        if (plan.chain().isWhole() && bucket.findHead(point.full()).isEmpty()) {
            throw Failures.lasting(Source.describe(point) + " was deleted during the verification."
                    + " Raise bucket.history.ms, or verify fewer topics at a time with --topics");
        }
        problems.forEach(terminal.out()::println);
        terminal.out()
                .println(
                        "The backup cannot be restored whole. Put intact objects back. Or move the damaged ones out of the"
                                + " bucket and run \"mini-kafka bucket save\", which uploads again what the brokers still have.");
        return false;
    }

    @Override
    public void begin(PartitionId partition, long offset) {
        ends.put(partition, offset);
    }

    @Override
    public void append(PartitionId partition, ByteBuffer batches) {
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (batch.baseOffset() < ends.put(partition, batch.nextOffset()) || !batch.isCrcValid()) {
                skip(new LostRange(
                        partition, batch.baseOffset(), batch.nextOffset(), -1, "a batch is damaged or out of order"));
            }
        }
        progress.add(batches.remaining());
    }

    @Override
    public void skip(LostRange lost) {
        plan.losses().add(plan.partitions().get(lost.partition()), lost);
    }

    @Override
    public void finish(PartitionId partition, long startOffset) {
        ends.remove(partition);
    }
}
