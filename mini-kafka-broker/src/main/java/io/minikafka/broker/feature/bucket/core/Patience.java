package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.function.Consumer;

/** Decides whether a request to the store is sent again after a failure that may pass. Threads: any. */
public interface Patience {
    /** For rounds and reads, which their callers repeat anyway: three attempts without a pause. */
    Patience BRIEF = () -> (failure, attempt) -> attempt < 3;

    /** How long a restore or a verification repeats one request, unless it is told otherwise. */
    Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

    /** The attempts of one request. */
    interface Attempts {
        /** Returns true when the next attempt is due, or false to give up. The first attempt has the number 1. */
        boolean awaitNext(BrokerException failure, int attempt);
    }

    /** It is called before the first attempt of each request. */
    Attempts begin();

    /**
     * Repeats each request for up to {@code limit}, with growing pauses. An interrupt ends the wait.
     *
     * @param notices gets a sentence about the wait, at most every 30 s
     */
    static Patience upTo(Duration limit, Consumer<String> notices) {
        return new StoreBackoff(limit, notices);
    }
}
