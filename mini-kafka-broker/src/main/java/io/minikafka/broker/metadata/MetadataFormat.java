package io.minikafka.broker.metadata;

import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;

/**
 * What the brokers of a cluster understand of each other. Each registers with the newest format that it has. The metadata keeps the
 * highest format in use, which is at least that of the {@link PreviousRelease}, and the controller admits no broker below it.
 *
 * <p>Whatever the previous release would misread, such as a new kind of command or of record in an internal topic, has a constant here and
 * needs {@link MetadataStore#useFormat} first.
 */
public final class MetadataFormat {
    /** Of metadata that does not say which one it has. */
    public static final int FIRST = 1;

    public static final int NEWEST = 13;

    private MetadataFormat() {}

    /**
     * Returns a format that was read from the metadata.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_VERSION} if it is that of a later release
     */
    static int requireKnown(int format) {
        if (format > NEWEST) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the cluster uses metadata format " + format + ", and this release knows up to " + NEWEST
                            + "; upgrade the broker");
        }
        return format;
    }

    /** Throws {@link ErrorCode#UNSUPPORTED_VERSION} unless all brokers know the format. */
    public static void requireAll(Map<Integer, BrokerImage> brokers, int format) {
        List<Integer> older = BrokerImage.idsOf(brokers.values(), broker -> broker.format() < format);
        if (!older.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the brokers " + older + " have to be upgraded before the cluster can do this");
        }
    }
}
