package io.minikafka.broker.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Sends the answers of one connection in the order of its requests, as Kafka's clients expect it: an answer that is ready
 * before its turn waits here. On the event loop.
 */
public final class AnswerQueue {
    /**
     * The largest number of answers that wait for an earlier one, and of requests that wait for other members of a group. One answer
     * may describe all topics, and the earlier request may take minutes.
     */
    static final int MAX_WAITING = 16;

    private static final int MAX_WAITING_BYTES = 64 << 10;

    private final Deque<Turn> turns = new ArrayDeque<>();
    private final LongConsumer waiting;
    private int ready; // turns whose answer waits for those before
    private int ofMembers; // turns without an answer that may wait for other members of a group
    private long readyBytes;
    private boolean ended;

    /** @param waiting is told how many bytes wait, whenever that has changed */
    AnswerQueue(LongConsumer waiting) {
        this.waiting = waiting;
    }

    /** The place of one request. */
    public final class Turn {
        private Runnable answer; // null until it is ready
        private boolean waitsForMembers;
        private int bytes;
        private int smallBatches;

        /** Of its request, as {@link BatchingPause} counts them. */
        int smallBatches() {
            return smallBatches;
        }

        public void setSmallBatches(int count) {
            smallBatches = count;
        }

        /** Of all requests of the connection. */
        long unansweredSmallBatches() {
            return turns.stream().mapToLong(Turn::smallBatches).sum();
        }

        /** Until other members of a group have sent something. */
        void waitsForMembers() {
            waitsForMembers = true;
            ofMembers++;
        }

        /** Whether its answer has to wait for others. */
        boolean hasToWait() {
            return !ended && turns.peek() != this;
        }

        /** Runs {@code sending} when all requests before this one are answered. To be called once. */
        void answer(Runnable sending) {
            answer(0, sending);
        }

        /** The same for an answer that takes so many bytes until it is sent. */
        void answer(int memory, Runnable sending) {
            answer = sending;
            if (waitsForMembers) {
                ofMembers--;
            }
            if (ended) {
                turns.remove(this);
                sending.run();
            } else {
                bytes = memory;
                ready++;
                change(bytes);
                sendReady();
            }
        }
    }

    private void sendReady() {
        while (!turns.isEmpty() && turns.peek().answer != null) {
            Turn next = turns.poll();
            ready--;
            change(-next.bytes);
            next.answer.run();
        }
    }

    private void change(long bytes) {
        if (bytes != 0) {
            readyBytes += bytes;
            waiting.accept(readyBytes);
        }
    }

    /** Takes the place of the request that has just come. */
    Turn next() {
        Turn turn = new Turn();
        turns.add(turn);
        return turn;
    }

    /** Whether one more request may be served, although answers wait. */
    boolean hasRoom() {
        return ready < MAX_WAITING && readyBytes < MAX_WAITING_BYTES && ofMembers < MAX_WAITING;
    }

    boolean isEmpty() {
        return turns.isEmpty();
    }

    /** The peer has gone: no answer waits for another any more. */
    void end() {
        ended = true;
        List<Turn> answered = turns.stream().filter(turn -> turn.answer != null).toList();
        turns.removeAll(answered);
        change(-readyBytes);
        answered.forEach(turn -> turn.answer.run());
    }
}
