package io.minikafka.it.ledger;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.consumer.listener.ListenerException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A Java program with a consumer, a share consumer or a listener, written as the guide shows.
 *
 * @param failsAt the number of records that it handles before its one failure
 */
record Application(Flaw flaw, int failsAt) {
    private static final Duration POLL = Duration.ofMillis(5);

    enum Flaw {
        NONE("handles all records and commits"),
        THROWS("throws in its loop after %d records, and closes"),
        CATCHES("throws in its loop after %d records, catches that, polls on and commits"),
        FAILS_AFTER_LOOP("collects a poll into a list, fails to store that, and closes");

        private final String text;

        Flaw(String text) {
            this.text = text;
        }
    }

    /** The model's side of the program. */
    interface Handler {
        void receive(ConsumerRecord<String, String> record, boolean isProcessed);
    }

    /** Polls until it is done or has failed. Returns whether it comes to its commit. */
    boolean poll(
            Run run,
            Function<Duration, ConsumerRecords<String, String>> poll,
            Handler handler,
            BooleanSupplier isDone) {
        AtomicInteger count = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        boolean hasEnded = run.eventually(() -> {
            if (handle(poll.apply(POLL), handler, count)) {
                return isDone.getAsBoolean();
            }
            return flaw != Flaw.CATCHES && failures.incrementAndGet() > 0;
        });
        Violation.unless(hasEnded, "a consumer does not get its records", this);
        return failures.get() == 0;
    }

    /** Returns false after a failure. An application that catches it has dealt with the record at which it threw. */
    private boolean handle(ConsumerRecords<String, String> records, Handler handler, AtomicInteger count) {
        if (flaw == Flaw.FAILS_AFTER_LOOP) {
            List<ConsumerRecord<String, String>> rows = new ArrayList<>();
            records.forEach(rows::add);
            rows.forEach(row -> handler.receive(row, false));
            return rows.isEmpty();
        }
        for (ConsumerRecord<String, String> record : records) {
            boolean fails = failsNow(count);
            handler.receive(record, !fails || flaw == Flaw.CATCHES);
            if (fails) {
                return false;
            }
        }
        return true;
    }

    private boolean failsNow(AtomicInteger count) {
        return count.getAndIncrement() == failsAt && flaw != Flaw.NONE;
    }

    /** Runs a listener until it is done, or has stopped at the failure of its handler. */
    void listen(Run run, ListenerBuilder<String, String> builder, Handler handler, BooleanSupplier isDone) {
        ConcurrentLinkedQueue<Runnable> handled = new ConcurrentLinkedQueue<>(); // the model has one thread
        Runnable enter = () -> {
            while (!handled.isEmpty()) {
                handled.remove().run();
            }
        };
        AtomicInteger count = new AtomicInteger();
        builder.deserializers(new StringDeserializer(), new StringDeserializer())
                .retries(0, Duration.ZERO)
                .withoutShutdownHook();
        try (Listener listener = builder.start(record -> {
            boolean fails = failsNow(count);
            handled.add(() -> handler.receive(record, !fails));
            if (fails) {
                throw new IllegalStateException("the handler fails");
            }
        })) {

            boolean hasEnded = run.eventually(() -> {
                enter.run();
                return listener.stopped().isDone() || isDone.getAsBoolean();
            });
            Violation.unless(hasEnded, "a listener does not get its records", this);
        } catch (ListenerException e) {
            Violation.unless(flaw != Flaw.NONE && count.get() > failsAt, "a listener has stopped by itself", e);
        }
        enter.run();
    }

    String asListener() {
        return flaw == Flaw.NONE ? "handles all records" : "throws after " + failsAt + " records";
    }

    @Override
    public String toString() {
        return flaw.text.replace("%d", Integer.toString(failsAt));
    }
}
