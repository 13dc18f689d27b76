package io.minikafka.broker.cluster.replica;

import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One partition of a {@link ReplicaFetcher}. Threads: the event loop of that fetcher. */
final class Copy {
    private static final Logger LOG = LoggerFactory.getLogger(Copy.class);
    private static final int MAX_BYTES = 1 << 20;

    final FollowerRole role;
    long namedIn = Long.MAX_VALUE; // the last request with it; earlier answers are outdated
    long namedMs;
    long start; // of the leader's log
    long namedStart; // of this replica's log, in the last request, as the next one
    long namedStored;
    boolean paused; // it is being truncated, or has failed
    boolean gotRecords; // since it was last named
    int refusals; // in a row
    private boolean failing; // already logged

    Copy(FollowerRole role) {
        this.role = role;
    }

    /**
     * The element for the request with this number.
     *
     * @param probes whether a partition that is not in sync asks for a single batch, which shows whether it is far behind
     */
    Fetch.Partition nameIn(long request, boolean probes, long nowMs) {
        namedIn = request;
        namedMs = nowMs;
        gotRecords = false;
        namedStart = role.log().storedStartOffset();
        FollowerFetch fetch = role.nextFetch();
        namedStored = fetch.storedOffset();
        return new Fetch.Partition(
                role.id(),
                Optional.of(role.topicId()),
                fetch.offset(),
                probes && role.mayBeBehind() ? 1 : MAX_BYTES,
                new Fetch.Epochs(fetch.leaderEpoch(), fetch.lastEpoch()),
                namedStored < fetch.offset() ? namedStored : -1,
                namedStart);
    }

    /** Whether the leader does not count its newest records yet, because they are not on the disk. */
    boolean awaitsSync() {
        return role.log().durability().storedOffset() < role.log().logEndOffset();
    }

    void fails(Throwable failure) {
        if (!failing) {
            failing = true;
            LOG.warn(
                    "{} cannot be copied now: {}",
                    role.id(),
                    BrokerException.of(failure).getMessage());
        }
    }

    void goesOn() {
        if (failing) {
            failing = false;
            LOG.info("{} is copied again", role.id());
        }
    }
}
