package io.minikafka.broker.topic;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.overload.Busy;
import io.minikafka.common.api.CheckLog;
import io.minikafka.common.api.DamagedOffsets;
import io.minikafka.common.api.DescribeDamage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;

/**
 * Checks this broker's replicas on request, and describes their known damage.
 *
 * <p>Threads: any. The checks run on {@code cleaner}.
 */
public record LogChecks(TopicRegistry registry, Executor cleaner, LongAdder checkedBytes) {
    private static final int STEP_BYTES = 16 << 20;

    public CompletableFuture<CheckLog.Result> check(CheckLog.Request request) {
        try {
            return CompletableFuture.supplyAsync(() -> step(request), cleaner);
        } catch (RejectedExecutionException e) {
            throw Busy.with("checks", e);
        }
    }

    private CheckLog.Result step(CheckLog.Request request) {
        PartitionLog log = registry.replica(request.partition)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "this broker has no replica of " + request.partition))
                .log();
        LogCheck.Step step = log.damage().check().step(request.offset, STEP_BYTES);
        checkedBytes.add(step.bytes());
        return new CheckLog.Result(
                step.nextOffset(),
                step.bytes(),
                step.damage()
                        .flatMap(found -> log.damage().reported().stream()
                                .filter(known -> known.upTo() == found.upTo())
                                .findFirst())
                        .map(known -> describe(log, known)),
                step.bytes() > 0 && !bypassesCache(log));
    }

    private static boolean bypassesCache(PartitionLog log) {
        LogView view = log.view();
        return log.files().bypassesCache(view.segment(view.segmentCount() - 1).path());
    }

    public DescribeDamage.Result describe() {
        return new DescribeDamage.Result(
                registry.partitions().stream()
                        .map(Partition::log)
                        .flatMap(log -> log.damage().reported().stream().map(damage -> describe(log, damage)))
                        .limit(DescribeDamage.Result.MAX_RANGES)
                        .toList(),
                registry.partitions().stream()
                        .flatMap(partition -> partition.role().stall().stream())
                        .limit(DescribeDamage.Result.MAX_RANGES)
                        .toList());
    }

    private static DamagedOffsets describe(PartitionLog log, Damage damage) {
        LogView view = log.view();
        Path file = damage.kind() == Damage.Kind.MISSING
                ? SegmentFiles.path(log.folder(), damage.from(), SegmentFiles.LOG)
                : view.segment(view.indexOf(damage.from())).path();
        return new DamagedOffsets(
                log.partition(),
                damage.from(),
                damage.upTo() - 1,
                damage.kind().text(),
                file.toAbsolutePath().toString(),
                log.damage().isReplicated() && !damage.isLost());
    }
}
