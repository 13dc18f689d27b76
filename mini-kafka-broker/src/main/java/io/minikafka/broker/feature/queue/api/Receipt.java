package io.minikafka.broker.feature.queue.api;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;

/**
 * Names one delivery of a record to a client that has no lasting connection. Clients see it as 48 characters of base64url.
 *
 * @param lock the random number under which the record was locked
 */
record Receipt(UUID topicId, int partition, long offset, long lock) {
    private static final int BYTES = 36;
    private static final int CHARS = BYTES / 3 * 4;

    /** Text that is no receipt causes {@link ErrorCode#INVALID_PARAMS}. */
    public static Receipt parse(String text) {
        if (text.length() != CHARS || !text.chars().allMatch(Receipt::isBase64Url)) {
            throw wrong(text);
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
        Receipt receipt = new Receipt(
                new UUID(bytes.getLong(), bytes.getLong()), bytes.getInt(), bytes.getLong(), bytes.getLong());
        if (receipt.partition < 0 || receipt.offset < 0 || receipt.offset == Long.MAX_VALUE) {
            throw wrong(text);
        }
        return receipt;
    }

    private static boolean isBase64Url(int c) {
        return c == '-' || c == '_' || (c < 128 && Character.isLetterOrDigit(c));
    }

    private static BrokerException wrong(String text) {
        String shown = text.length() <= 2 * CHARS ? text : text.substring(0, 2 * CHARS) + "…";
        return new BrokerException(
                ErrorCode.INVALID_PARAMS,
                "\"" + shown + "\" is no receipt; allowed: the receipt of a record that receive has returned");
    }

    String text() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .putInt(partition)
                .putLong(offset)
                .putLong(lock);
        return Base64.getUrlEncoder().encodeToString(bytes.array());
    }
}
