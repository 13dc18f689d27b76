package io.minikafka.broker.stats;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Counts requests by method and error, and measures their durations. Threads: any. */
public final class RequestStats {
    private final Map<ApiMethod, OfMethod> methods = new EnumMap<>(ApiMethod.class);
    private final Map<String, OfMethod> kafkaApis = new ConcurrentSkipListMap<>();
    private final OfMethod unreadable;
    private final OfMethod parts = new OfMethod("part of a request");
    private final LongAdder batchingPauses = new LongAdder();
    private final LongSupplier nanos;

    /** @param nanos a monotonic clock such as {@link System#nanoTime} */
    public RequestStats(LongSupplier nanos) {
        this.nanos = nanos;
        for (ApiMethod method : ApiMethod.values()) {
            methods.put(method, new OfMethod(method.wireName()));
        }
        unreadable = new OfMethod("unreadable");
    }

    public long nanos() {
        return nanos.getAsLong();
    }

    /** A response asks its producer to pause, although no quota is exceeded. */
    public void pausedForBatching() {
        batchingPauses.increment();
    }

    public long batchingPauses() {
        return batchingPauses.sum();
    }

    public OfMethod of(ApiMethod method) {
        return methods.get(method);
    }

    /** The statistics of a method by its name. One that only Kafka's protocol has is counted from its first request on. */
    public OfMethod of(String name) {
        return ApiMethod.of(name).map(this::of).orElseGet(() -> kafkaApis.computeIfAbsent(name, OfMethod::new));
    }

    /** The statistics of requests that could not be parsed or name an unknown method. */
    public OfMethod unreadable() {
        return unreadable;
    }

    /** The statistics of all methods, and of unreadable requests last. */
    public Iterable<OfMethod> all() {
        List<OfMethod> all = new ArrayList<>(methods.values());
        all.addAll(kafkaApis.values());
        all.add(unreadable);
        return all;
    }

    /** One method's requests. */
    public final class OfMethod {
        private final String name;
        private final LongAdder succeeded = new LongAdder();
        private final Map<ErrorCode, LongAdder> failed = new ConcurrentSkipListMap<>(); // those that occurred
        private final Durations durations = new Durations();

        private OfMethod(String name) {
            this.name = name;
        }

        public String name() {
            return name;
        }

        /** For a part of a request, which is not counted by itself. */
        public OfMethod ofAPart() {
            return parts;
        }

        public Durations durations() {
            return durations;
        }

        /**
         * Records an answered request.
         *
         * @param sinceNanos when processing started, by {@link RequestStats#nanos}
         */
        public void answered(Optional<ErrorCode> error, long sinceNanos) {
            if (error.isPresent()) {
                refused(error.get());
            } else {
                succeeded.increment();
            }
            durations.record(nanos.getAsLong() - sinceNanos);
        }

        /** Records a request that was refused before it was processed. */
        public void refused(ErrorCode error) {
            failed.computeIfAbsent(error, first -> new LongAdder()).increment();
        }

        /** Passes each error that occurred, with its count, to {@code consumer}. {@code NONE} stands for success. */
        public void outcomes(BiConsumer<String, Long> consumer) {
            if (succeeded.sum() > 0) {
                consumer.accept("NONE", succeeded.sum());
            }
            failed.forEach((error, count) -> consumer.accept(error.name(), count.sum()));
        }
    }
}
