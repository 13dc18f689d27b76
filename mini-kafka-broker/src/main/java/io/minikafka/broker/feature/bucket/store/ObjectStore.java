package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;
import java.util.Optional;

/**
 * The objects below one prefix of a bucket. Keys are relative to that prefix, and consist of ASCII letters, digits and {@code ._-/}.
 * Objects are never overwritten.
 *
 * <p>Each call blocks, and fails after 30 s without progress. It throws {@link StoreRefusedException} if trying again cannot help, and
 * another {@link IOException} otherwise. A message names the cause, and never a credential.
 *
 * <p>Threads: any.
 */
public interface ObjectStore extends AutoCloseable {

    /**
     * Stores an object durably and atomically, unless the key exists. After an exception, the object may still appear at any later
     * time.
     *
     * @return false if the key exists, which may be the result of an earlier attempt of this call
     */
    boolean putIfAbsent(String key, byte[] content) throws IOException;

    /** Returns empty if there is no such object. */
    Optional<byte[]> get(String key) throws IOException;

    /**
     * Begins a listing of the objects below {@code directory}, which ends with a slash, without sending a request. The keys of a directory
     * without subdirectories come in ascending order.
     *
     * @param after only greater keys are listed; empty for all
     */
    Listing list(String directory, String after);

    /** Does nothing if there is no such object. */
    void delete(String key) throws IOException;

    @Override
    void close();
}
