package io.minikafka.broker.feature.queue.core;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * What a worker says about the records from {@code first} to {@code last}, both included.
 *
 * @param holder as in the {@link Claim}
 * @param delayMs of a release: the wait before the next delivery; {@link #BACKOFF} for that of the group; or {@link
 *     #UNTRIED} if the delivery does not count
 * @param reason of a reject or release, which is kept only if the records die; may be empty, and is cut to {@value
 *     #MAX_REASON_BYTES} bytes of UTF-8
 */
public record Acknowledgement(long first, long last, AcknowledgeType type, long holder, long delayMs, String reason) {
    public static final long BACKOFF = -1;
    public static final long UNTRIED = -2;
    public static final int MAX_REASON_BYTES = 1024;
    public static final int MAX_IN_CALL = 10_000;

    public Acknowledgement {
        if (reason.length() > MAX_REASON_BYTES / 3) {
            var chars = CharBuffer.wrap(reason);
            StandardCharsets.UTF_8
                    .newEncoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .encode(chars, ByteBuffer.allocate(MAX_REASON_BYTES), true);
            reason = reason.substring(0, chars.position());
        }
    }

    /** An acknowledgement of Kafka's protocol, which has neither a delay nor a reason. */
    public static Acknowledgement of(long first, long last, AcknowledgeType type, long holder) {
        return new Acknowledgement(first, last, type, holder, BACKOFF, "");
    }
}
