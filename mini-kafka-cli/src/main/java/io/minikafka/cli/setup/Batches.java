package io.minikafka.cli.setup;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends changes of one kind and one stage together, because a broker writes its metadata for each request. The first batch has one change.
 * The next ones grow, as long as they take no more than a fifth of {@code --timeout}.
 */
final class Batches<T> {
    static final int MOST = 1000;

    private final Session session;
    private final int most;
    private final Function<List<T>, Collection<? extends CompletableFuture<?>>> request;
    private final List<T> elements = new ArrayList<>();
    private final List<CompletableFuture<?>> outcomes = new ArrayList<>(); // of the first elements
    private int size = 1;

    /** Sends its batch if no earlier element has, and then throws its failure or runs {@code rest}. They run in order. */
    record Element(Batches<?> batches, int index, Runnable rest) implements Runnable {
        boolean isSent() {
            return index < batches.outcomes.size();
        }

        @Override
        public void run() {
            while (!isSent()) {
                batches.sendNext();
            }
            batches.session.get(batches.outcomes.get(index));
            rest.run();
        }
    }

    /** @param request returns the outcomes in the order of the elements */
    Batches(Session session, int most, Function<List<T>, Collection<? extends CompletableFuture<?>>> request) {
        this.session = session;
        this.most = most;
        this.request = request;
    }

    /** For a request that waits for its response, and fails as a whole. */
    static <T> Batches<T> whole(Session session, int most, Consumer<List<T>> request) {
        return new Batches<>(session, most, some -> {
            request.accept(some);
            return Collections.nCopies(some.size(), CompletableFuture.completedFuture(null));
        });
    }

    Element add(T element) {
        return add(element, () -> {});
    }

    Element add(T element, Runnable rest) {
        elements.add(element);
        return new Element(this, elements.size() - 1, rest);
    }

    private void sendNext() {
        long startNanos = System.nanoTime();
        int from = outcomes.size();
        Collection<? extends CompletableFuture<?>> sent;
        try {
            sent = request.apply(elements.subList(from, Math.min(elements.size(), from + size)));
        } catch (CliException e) {
            if (size == 1 || e.exitCode() == ExitCode.UNREACHABLE) {
                throw e;
            }
            size = 1; // until the element is found that causes it
            return;
        }
        session.get(Futures.allOf(sent).exceptionally(failure -> null));
        outcomes.addAll(sent);
        double growth = session.timeout.toMillis() * 1e6 / 5 / (System.nanoTime() - startNanos);
        size = (int) Math.max(1, Math.min(most, size * Math.min(10, growth)));
    }
}
