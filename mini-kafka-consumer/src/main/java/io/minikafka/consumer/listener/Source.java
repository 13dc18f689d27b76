package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.CorruptRecordException;
import io.minikafka.consumer.RecordDeserializationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The consumer of a listener. It fills the buffer, and tells the broker which records are finished.
 *
 * <p>Threads: the polling thread, except for {@link #handlerEnded}, {@link #commitWaitNanos} and {@link #metrics}.
 */
interface Source {
    /** The longest single wait of the polling thread, which is how soon it notices a shutdown. */
    Duration TICK = Duration.ofMillis(100);
    /** The wait for a last commit, and for leaving the group. */
    Duration BROKER_TIMEOUT = Duration.ofSeconds(10);

    void subscribe(List<String> topics);

    /** One turn of the poll loop. An exception stops the listener. */
    void poll();

    default void handlerEnded() {}

    /** As {@link Committer#waitNanos}. */
    default long commitWaitNanos() {
        return 0;
    }

    Map<MetricName, ? extends Metric> metrics();

    /** Reports the last finished records, and closes the consumer. */
    void close();

    /** Whether waiting can cure the failure, as in an outage of a broker or of the schema registry. */
    static boolean isTransient(Throwable failure) {
        Throwable cause = failure instanceof RecordDeserializationException ? failure.getCause() : failure;
        return cause instanceof BrokerException
                && !(cause instanceof CorruptRecordException)
                && ((BrokerException) cause).retriable();
    }
}
