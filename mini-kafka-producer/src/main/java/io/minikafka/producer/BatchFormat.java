package io.minikafka.producer;

import io.minikafka.common.record.Compressor;
import java.util.concurrent.Executor;
import java.util.function.ObjIntConsumer;

/** What all batches of a producer have in common. Only the event loop uses the compressor. */
final class BatchFormat {
    final BatchSizes sizes;
    final Compressor compressor;
    final boolean transactional;
    /** Completes records on the producer's own thread, in order. */
    final Executor callbacks;
    /** Gets the topic and the number of records of a batch that has failed for good. */
    final ObjIntConsumer<String> onFailed;

    BatchFormat(
            BatchSizes sizes,
            Compressor compressor,
            boolean transactional,
            Executor callbacks,
            ObjIntConsumer<String> onFailed) {
        this.sizes = sizes;
        this.compressor = compressor;
        this.transactional = transactional;
        this.callbacks = callbacks;
        this.onFailed = onFailed;
    }
}
