package io.minikafka.common;

import org.jspecify.annotations.NullMarked;

/** A serializer, deserializer, partitioner or interceptor that also implements this interface learns the id of its client's cluster. */
@NullMarked
public interface ClusterResourceListener {
    /**
     * Called with the first metadata, and again if the id changes. It runs on the thread that does the client's network I/O, so it must
     * neither block nor call the client. An exception is logged and ignored.
     */
    void onUpdate(String clusterId);
}
