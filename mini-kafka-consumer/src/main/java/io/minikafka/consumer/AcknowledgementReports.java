package io.minikafka.consumer;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the application's callback the outcome of acknowledgements. The callback runs outside the tasks of the mailbox, so that
 * it neither delays nor breaks a wait. Each call that sends acknowledgements empties the queue. On the polling thread.
 */
final class AcknowledgementReports {
    private static final Logger LOG = LoggerFactory.getLogger(AcknowledgementReports.class);

    private final Queue<Acknowledger.Sent<?, ?>> due = new ArrayDeque<>();
    private AcknowledgementCommitCallback callback; // null if there is none
    private boolean inCallback;

    void setCallback(AcknowledgementCommitCallback newCallback) {
        callback = newCallback;
    }

    boolean isInCallback() {
        return inCallback;
    }

    void add(Acknowledger.Sent<?, ?> done) {
        due.add(done);
    }

    void deliver() {
        for (Acknowledger.Sent<?, ?> sent = due.poll(); sent != null; sent = due.poll()) {
            if (callback != null) {
                call(sent);
            } else if (sent.failure.isPresent()) {
                LOG.warn(
                        "acknowledged records of {} may come again: {}",
                        sent.partition,
                        sent.failure.get().toString());
            }
        }
    }

    private void call(Acknowledger.Sent<?, ?> sent) {
        Set<Long> offsets = sent.reportedOffsets();
        if (offsets.isEmpty()) {
            return;
        }
        inCallback = true;
        try {
            callback.onComplete(Map.of(sent.partition, offsets), sent.failure.orElse(null));
        } catch (RuntimeException e) {
            LOG.error("the acknowledgement callback has failed", e);
        } finally {
            inCallback = false;
        }
    }
}
