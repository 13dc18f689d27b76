package io.minikafka.broker.metadata;

import io.minikafka.common.mirror.MirrorState;
import java.util.Map;

/**
 * A mirror in the metadata. Its topics name it: see {@link TopicImage#mirror}.
 *
 * @param source the bootstrap servers of the cluster that it copies from
 * @param sourceConfig how to connect and log in there. Secret; empty once the mirror is promoted
 * @param topics an RE2 expression for whole names; empty for all but internal topics
 * @param sinceMs the time of the first records to copy; -1 for all
 * @param bytesPerSecond for each broker; 0 for no limit
 * @param schemasFrom the URL of the source's schema registry; empty for none
 * @param forced whether it was promoted without waiting
 * @param deleteWhenDone whether it is removed once its topics are sealed
 * @param sharesProducerIds whether this cluster may have given out producer ids that the source has given out, too
 * @param changedMs when the state last changed; it grows with each change
 */
public record MirrorImage(
        String name,
        String source,
        Map<String, String> sourceConfig,
        String sourceClusterId,
        String topics,
        long sinceMs,
        long bytesPerSecond,
        String schemasFrom,
        boolean acls,
        MirrorState state,
        boolean forced,
        boolean deleteWhenDone,
        boolean sharesProducerIds,
        long createdMs,
        long changedMs,
        MirrorHistory history) {
    static final int MAX_CHARS = 256 << 10;

    public MirrorImage {
        sourceConfig = state == MirrorState.PROMOTED ? Map.of() : Map.copyOf(sourceConfig);
        history =
                state == MirrorState.PROMOTED ? new MirrorHistory(Map.of(), history.left(), history.topics()) : history;
    }

    /** Whether the two differ at most in their history, which the mirror writes itself. */
    public boolean hasSameOrders(MirrorImage other) {
        return with(MirrorHistory.EMPTY).equals(other.with(MirrorHistory.EMPTY));
    }

    MirrorImage with(MirrorHistory next) {
        return with(sourceConfig, bytesPerSecond, sharesProducerIds, next);
    }

    MirrorImage withSourceConfig(Map<String, String> config) {
        return with(config, bytesPerSecond, sharesProducerIds);
    }

    MirrorImage with(Map<String, String> config, long rate, boolean sharesIds) {
        return with(config, rate, sharesIds, history);
    }

    private MirrorImage with(Map<String, String> config, long rate, boolean sharesIds, MirrorHistory next) {
        return new MirrorImage(
                name,
                source,
                config,
                sourceClusterId,
                topics,
                sinceMs,
                rate,
                schemasFrom,
                acls,
                state,
                forced,
                deleteWhenDone,
                sharesIds,
                createdMs,
                changedMs,
                next);
    }

    MirrorImage in(MirrorState next, boolean force, boolean delete, long nowMs) {
        return new MirrorImage(
                name,
                source,
                sourceConfig,
                sourceClusterId,
                topics,
                sinceMs,
                bytesPerSecond,
                schemasFrom,
                acls,
                next,
                force,
                delete,
                sharesProducerIds,
                createdMs,
                Math.max(nowMs, changedMs + 1),
                history);
    }

    @Override
    public String toString() {
        return "mirror " + name + " from " + source + ", " + state;
    }
}
