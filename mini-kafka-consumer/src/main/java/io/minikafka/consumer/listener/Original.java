package io.minikafka.consumer.listener;

import io.minikafka.common.record.Header;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record as it was received, for its dead letter. Immutable. */
final class Original {
    final byte @Nullable [] key;
    final byte @Nullable [] value;
    final List<Header> headers;

    Original(byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
        this.key = key;
        this.value = value;
        this.headers = List.copyOf(headers);
    }
}
