package io.minikafka.consumer;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.filter.Search;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The settings of all fetch requests. */
final class FetchLimits {
    final int maxWaitMs;
    final Duration requestTimeout;
    final long metadataMaxAgeNanos;
    private final int minBytes;
    private final int maxBytes;
    final IsolationLevel isolationLevel;
    private final Optional<String> rack;
    final Optional<Search> search;

    FetchLimits(ConsumerConfig config) {
        this.maxWaitMs = config.fetchMaxWaitMs;
        this.requestTimeout = config.client.requestTimeout;
        this.metadataMaxAgeNanos = TimeUnit.MILLISECONDS.toNanos(config.client.metadataMaxAgeMs);
        this.minBytes = config.fetchMinBytes;
        this.maxBytes = config.fetchMaxBytes;
        this.isolationLevel = config.isolationLevel;
        this.rack = config.rack;
        this.search = config.search;
    }

    /** {@code waitMs} is at most {@link #maxWaitMs}. {@code roomBytes} is the memory for the response. */
    Fetch.Request request(List<FetchTarget> targets, int waitMs, long roomBytes) {
        List<Fetch.Partition> partitions = new ArrayList<>(targets.size());
        for (FetchTarget target : targets) {
            partitions.add(target.inRequest());
        }
        int least = (int) Math.min(minBytes, roomBytes / 2); // whole batches rarely fill the room
        int most = (int) Math.min(maxBytes, roomBytes);
        Fetch.Request all = Fetch.Request.ofConsumer(waitMs, least, most, isolationLevel, rack, partitions);
        return search.isPresent() ? all.searching(search.get()) : all;
    }
}
