package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.Frame;
import java.util.LinkedHashMap;
import java.util.Map;

/** What one fsync of the journal makes durable. Threads: appending threads fill it under a lock, and then the journal's thread owns it. */
final class Round {
    /** The entries of one log. */
    record Part(long endOffset, int bytes) {
        Part followedBy(Part next) {
            assert endOffset < next.endOffset : next + " follows " + this;
            return new Part(next.endOffset, bytes + next.bytes);
        }
    }

    final Frame frame = new Frame();
    final Map<JournaledLog, Part> logs = new LinkedHashMap<>();
    long number = 1;
    boolean isWritten;

    /** Empties it for another use. */
    void begin(long newNumber) {
        frame.clear();
        logs.clear();
        number = newNumber;
        isWritten = false;
    }
}
