package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Creates long answers in steps, one for each element. Between two steps, the owner does its other tasks. So nobody
 * waits for more than one step, however many long answers are requested.
 *
 * <p>Threads: the coordinator's owner only. It creates one answer after the other, which limits the heap that they
 * take.
 */
final class SteppedResponses {
    private final String name;
    private final Executor owner;
    private final Deque<Answer<?, ?>> waiting = new ArrayDeque<>(); // the first one is being made

    /** @param name of the coordinator, for messages */
    SteppedResponses(String name, Executor owner) {
        this.name = name;
        this.owner = owner;
    }

    /** Applies {@code step} to each element. */
    <E, R> CompletableFuture<List<R>> make(List<E> elements, Function<E, R> step) {
        Answer<E, R> answer = new Answer<>(elements, step);
        waiting.add(answer);
        if (waiting.size() == 1) {
            run();
        }
        return answer.made;
    }

    private void run() {
        Answer<?, ?> first = waiting.element();
        first.step();
        if (first.made.isDone()) {
            waiting.remove();
        }
        if (!waiting.isEmpty()) {
            try {
                owner.execute(this::run);
            } catch (RejectedExecutionException e) {
                refuseAll(CoordinatorThread.busy(name, e));
            }
        }
    }

    /** Otherwise the answers that wait would block all later ones. */
    private void refuseAll(BrokerException reason) {
        List<Answer<?, ?>> refused = List.copyOf(waiting);
        waiting.clear();
        refused.forEach(answer -> answer.made.completeExceptionally(reason));
    }

    private static final class Answer<E, R> {
        private final List<E> elements;
        private final Function<E, R> step;
        private final List<R> results = new ArrayList<>();
        private final CompletableFuture<List<R>> made = new CompletableFuture<>();

        Answer(List<E> elements, Function<E, R> step) {
            this.elements = elements;
            this.step = step;
        }

        void step() {
            try {
                if (results.size() < elements.size()) {
                    results.add(step.apply(elements.get(results.size())));
                }
            } catch (Throwable t) { // errors too: memory that ran out for one answer is there for the next
                made.completeExceptionally(t);
                return;
            }
            if (results.size() == elements.size()) {
                made.complete(results);
            }
        }
    }
}
