package io.minikafka.common.client;

import io.minikafka.common.error.BrokerException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A serializer that may need an answer of the schema registry, and can get it without making the caller wait. */
public interface DraftingSerializer<T> {
    /** Never waits, and does not read {@code data} after it has returned. Throws as a serializer does. */
    Draft draft(String topic, T data);

    /** A serialized key or value that may still lack the id of its schema. */
    final class Draft {
        /** Null for null. */
        public final byte[] bytes;
        /**
         * Turns {@link #bytes} into the final ones; null if they are final. Many drafts share it, so do not complete it. It stays
         * incomplete while the registry cannot be reached.
         */
        public final CompletableFuture<UnaryOperator<byte[]>> finisher;

        /** Why the last attempt to ask the registry has failed; empty if it has not. Any thread may call it. */
        public final Supplier<Optional<BrokerException>> lastFailure;

        public Draft(
                byte[] bytes,
                CompletableFuture<UnaryOperator<byte[]>> finisher,
                Supplier<Optional<BrokerException>> lastFailure) {
            this.lastFailure = lastFailure;
            this.bytes = bytes;
            this.finisher = finisher;
        }

        public static Draft finished(byte[] bytes) {
            return new Draft(bytes, null, Optional::empty);
        }
    }
}
