package io.minikafka.consumer;

import io.minikafka.common.api.Fetch;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A fetch request that is not answered yet. Immutable; compared by reference. */
final class FetchInFlight {
    final List<FetchTarget> targets;
    final long startNanos;
    /** When the broker answers even without records. */
    final long endNanos;

    /** How much of the response is likely to be filled, because its partitions have more records, or may have. */
    final long expectedBytes;
    /** Whether it repeats a fetch whose response was dropped. */
    final boolean isRepeated;

    FetchInFlight(List<FetchTarget> targets, Fetch.Request request, long startNanos, boolean isRepeated) {
        this.targets = targets;
        this.startNanos = startNanos;
        this.endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(request.maxWaitMs);
        this.isRepeated = isRepeated;
        long bytes =
                request.maxWaitMs == 0 && targets.stream().anyMatch(FetchTarget::hasUnknownEnd) ? request.maxBytes : 0;
        for (FetchTarget target : targets) {
            bytes += target.offset < target.progress.endOffset ? target.maxBytes : 0;
        }
        this.expectedBytes = Math.min(bytes, request.maxBytes);
    }
}
