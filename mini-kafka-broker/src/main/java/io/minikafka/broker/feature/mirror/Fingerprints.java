package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Which ACLs or configs a mirror has copied. See {@link MirrorHistory#copied}. On the mirror thread. */
record Fingerprints(TargetCluster cluster, MirrorImage mirror, MirrorHistory.Kind kind) {
    /** Hashes {@code parts}. The result is stored in the metadata, so the algorithm must never change. */
    static long of(List<String> parts) {
        String text = parts.stream().map(part -> part.length() + ":" + part).collect(Collectors.joining());
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
    }

    Set<Long> stored() {
        return cluster.image().existingMirror(mirror.name()).history().copied(kind);
    }

    /** Stores the fingerprints after the ACLs or configs were copied. If this write is lost, the next sync repeats it. */
    CompletableFuture<?> store(Set<Long> fingerprints) {
        if (fingerprints.size() > MirrorHistory.MAX_FINGERPRINTS) {
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION,
                    "the source has " + fingerprints.size() + " of them; a mirror can follow "
                            + MirrorHistory.MAX_FINGERPRINTS);
        }
        return fingerprints.equals(stored())
                ? CompletableFuture.completedFuture(null)
                : cluster.submit(new MirrorCommand.Remember(mirror.name(), kind, fingerprints));
    }
}
