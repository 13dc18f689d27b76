package io.minikafka.consumer;

import io.minikafka.common.api.Fetch;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;

/** The result of a {@link FetchTarget}: records, an error, or that the log has changed. Owns its bytes. */
final class FetchResult implements AutoCloseable {
    final FetchTarget target;
    final Optional<RpcError> error;
    /** Set if the records before the target's offset are not in the log any more. */
    final Optional<Fetch.Diverging> diverging;
    /** Only known after an error that the broker has returned. */
    final Fetch.Offsets offsets;

    final List<AbortedTransaction> abortedTransactions;

    private ByteBuf records; // null after takeRecords
    private Runnable onRelease = () -> {};

    private FetchResult(
            FetchTarget target,
            ByteBuf records,
            List<AbortedTransaction> abortedTransactions,
            Optional<RpcError> error,
            Optional<Fetch.Diverging> diverging,
            Fetch.Offsets offsets) {
        this.target = target;
        this.records = records;
        this.abortedTransactions = abortedTransactions;
        this.error = error;
        this.diverging = diverging;
        this.offsets = offsets;
    }

    /** Takes ownership of {@code records}. */
    static FetchResult records(FetchTarget target, ByteBuf records, List<AbortedTransaction> abortedTransactions) {
        return new FetchResult(
                target, records, abortedTransactions, Optional.empty(), Optional.empty(), Fetch.Offsets.UNKNOWN);
    }

    static FetchResult diverging(FetchTarget target, Fetch.Diverging diverging) {
        return new FetchResult(
                target,
                Unpooled.EMPTY_BUFFER,
                List.of(),
                Optional.empty(),
                Optional.of(diverging),
                Fetch.Offsets.UNKNOWN);
    }

    static FetchResult error(FetchTarget target, RpcError error, Fetch.Offsets offsets) {
        return new FetchResult(target, Unpooled.EMPTY_BUFFER, List.of(), Optional.of(error), Optional.empty(), offsets);
    }

    /** {@code listener} runs once, when this object or the next owner releases the bytes. */
    void onRelease(Runnable listener) {
        onRelease = listener;
    }

    /** The whole buffer that the records keep in memory. */
    ByteBuf underlyingBuffer() {
        ByteBuf buffer = records;
        while (buffer.unwrap() != null) {
            buffer = buffer.unwrap();
        }
        return buffer;
    }

    /** Transfers ownership of the bytes to the caller. */
    CompletedFetch takeRecords(boolean checkCrcs) {
        CompletedFetch taken =
                new CompletedFetch(target.partition, records, target.offset, abortedTransactions, checkCrcs);
        taken.onClose(onRelease);
        records = null;
        return taken;
    }

    @Override
    public void close() {
        if (records != null) {
            records.release();
            records = null;
            onRelease.run();
        }
    }
}
