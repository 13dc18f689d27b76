package io.minikafka.broker.request;

import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fetch of any protocol that waits for more records, for an error or for its timeout. It is answered as soon as it has enough,
 * whatever has woken it before. Only the pause of the {@link ReadPacer} can delay that, and the disk: an attempt that throws a {@link
 * YieldException} is repeated when its records are cached, even after the timeout.
 *
 * <p>Threads: the client's event loop; {@link #run} is for the threads that append.
 */
public final class WaitingFetch implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingFetch.class);

    /** One fetch, as its protocol reads and answers it. On the client's event loop. */
    public interface Attempt {
        /**
         * Runs {@code waiter} at least once when there may be more to read, on the thread that appends. Called again
         * before each read of the logs.
         */
        void listen(Runnable waiter);

        void stopListening(Runnable waiter);

        /** Reads the logs, and answers if there is enough or an error. Returns whether it has answered. */
        boolean answerIfEnough();

        /** How many offsets the partitions had for this fetch when {@link #answerIfEnough} last found too few. */
        long availableOffsets();

        /** Answers with whatever is there. */
        void answer();

        /** A later request needs the place of this one, so {@link #answer} should not wait for the disk. */
        default void hurry() {}

        /** The request, for its end without records. */
        Exchange<?> exchange();
    }

    private final Client client;
    private final Attempt attempt;
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean paused; // written on the event loop
    private Future<?> timer; // null before the start
    private long availableOffsets = Long.MAX_VALUE; // at the last read; the first one starts no pause
    private boolean isDue; // it waits only for the disk
    private boolean isReading; // its response may be leaving, which serves the client's next request at once
    private boolean done;

    private WaitingFetch(Client client, Attempt attempt) {
        this.client = client;
        this.attempt = attempt;
    }

    /** Answers {@code attempt} when there is enough, and after {@code maxWaitMs} at the latest. */
    public static void start(Client client, Attempt attempt, int maxWaitMs) {
        WaitingFetch fetch = new WaitingFetch(client, attempt);
        client.inFlight().add(fetch);
        fetch.timer = client.later(fetch::answer, TimeUnit.MILLISECONDS.toNanos(maxWaitMs));
        if (!client.isOpen()) { // it has gone while another thread read the request: nobody else would end it
            fetch.abandon();
        } else if (client.inFlight().isDraining() || maxWaitMs <= 0) {
            fetch.answer();
        } else {
            fetch.lookAgain();
        }
    }

    /** Something was appended. However many appends there are, the logs are read again once. */
    @Override
    public void run() {
        if (woken.compareAndSet(false, true) && !paused) {
            client.wake(this::lookAgain);
        }
    }

    /**
     * A fetch for which new records were not enough pauses before it reads the logs again. So thousands of fetches that want gigabytes
     * do not make work with each append.
     */
    private void pauseIfAppended(long readSinceNanos) {
        long before = availableOffsets;
        availableOffsets = attempt.availableOffsets();
        if (availableOffsets <= before) {
            return;
        }
        paused = true;
        client.later(
                () -> {
                    paused = false;
                    if (woken.get()) {
                        lookAgain();
                    }
                },
                ReadPacer.ofThisLoop().pauseAfter(readSinceNanos, nowNanos()));
    }

    private long nowNanos() {
        return client.loop().ticker().nanoTime();
    }

    /** Waits while the client does not read its answers: further ones would fill the memory. */
    private void lookAgain() {
        if (done || paused || isDue) { // the end of the pause looks again
            return;
        }
        if (isReading) {
            client.later(this::lookAgain);
            return;
        }
        if (!client.inFlight().isWritable()) {
            client.inFlight().whenWritable(() -> client.loopShare().run(this::lookAgain)); // there may be a thousand
            return;
        }
        woken.set(false);
        long startNanos = nowNanos();
        isReading = true;
        try {
            // First listen, then read: what is appended in between wakes this fetch again.
            attempt.listen(this);
            if (attempt.answerIfEnough()) {
                end();
            } else {
                pauseIfAppended(startNanos);
            }
        } catch (YieldException e) {
            paused = true;
            e.resume(() -> client.later(() -> {
                paused = false;
                lookAgain();
            }));
        } catch (Throwable t) { // the dispatcher has returned, and would not catch it
            fail(t);
        } finally {
            isReading = false;
        }
    }

    /** Answers with whatever is there. */
    void answerNow() {
        attempt.hurry();
        answer();
    }

    private void answer() {
        if (done) {
            return;
        }
        if (isReading) { // a session would count a second response as sent, and never send its records again
            client.later(this::answer);
            return;
        }
        if (!client.inFlight().isWritable()) {
            client.inFlight().whenWritable(() -> client.loopShare().run(this::answer));
            return;
        }
        end();
        try {
            attempt.answer();
        } catch (YieldException e) {
            done = false;
            isDue = true;
            client.inFlight().add(this);
            e.resume(() -> client.later(this::answer));
        } catch (Throwable t) {
            fail(t);
        }
    }

    private void fail(Throwable t) {
        LOG.error("A waiting fetch failed", t);
        end();
        attempt.exchange().fail(BrokerException.of(t));
    }

    /** The client has disconnected. */
    void abandon() {
        if (!done) {
            end();
            attempt.exchange().abandon();
        }
    }

    private void end() {
        if (!done) {
            done = true;
            timer.cancel(false);
            attempt.stopListening(this);
            client.inFlight().remove(this);
        }
    }
}
