package io.minikafka.broker.log;

import io.minikafka.common.error.BrokerException;
import java.util.Optional;

/** Hears of each read of a log that has failed, or has returned a batch with a wrong checksum. Threads: any. */
@FunctionalInterface
interface FailedReads {
    FailedReads IGNORED = (offset, bytes) -> Optional.empty();

    /**
     * Looks for the cause in about so many bytes from {@code offset} on.
     *
     * @return the error for the reader, if another replica may serve it better
     */
    Optional<BrokerException> report(long offset, int bytes);
}
