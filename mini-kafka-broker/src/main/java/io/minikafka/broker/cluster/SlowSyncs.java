package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.DiskComparison.Answer;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.common.api.DescribeDisks.SlowDisk;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides whether the fsyncs of this node stay far slower than those of at least half of the running brokers. Pure. */
final class SlowSyncs {
    /** Below this, a third copy of each record is worth more than the time. */
    private static final long MIN_MS = 50;

    static final int FACTOR = 5;

    private final int self;
    private final LinkDamping damping;
    private boolean isSlow; // at the last comparison
    private Optional<SlowDisk> own = Optional.empty();

    /**
     * A difference counts once it has lasted for one and a half {@code disk.timeout.ms}. If all disks slow down, the median of an idle
     * broker follows up to six probes later, and there are five probes in that timeout.
     */
    SlowSyncs(int self, long diskTimeoutMs) {
        this.self = self;
        this.damping = new LinkDamping(diskTimeoutMs * 3 / 2);
    }

    /** Also once more after a difference, or the next one would seem to have lasted since then. */
    boolean needsComparison(long syncMs) {
        return syncMs >= MIN_MS || isSlow || own.isPresent();
    }

    /** Present while the disk is slow, and for a while afterwards. */
    Optional<SlowDisk> own() {
        return own;
    }

    /** @param othersMs how long the fsyncs of the other nodes take, as far as they have said */
    void compare(long syncMs, Map<Integer, Long> othersMs, Collection<BrokerImage> nodes, long nowMs) {
        Map<Integer, Answer> answers = new HashMap<>();
        othersMs.forEach((id, ms) -> answers.put(id, ms * FACTOR <= syncMs ? Answer.HEALTHY : Answer.SLOW));
        isSlow = syncMs >= MIN_MS && new DiskComparison(self, answers).canOthersLead(nodes);
        if (!damping.update(isSlow, () -> false, nowMs)) {
            own = Optional.empty();
        } else if (isSlow) {
            own = Optional.of(new SlowDisk(self, syncMs, Collections.min(othersMs.values())));
        }
    }
}
