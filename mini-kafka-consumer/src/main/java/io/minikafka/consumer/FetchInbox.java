package io.minikafka.consumer;

import java.util.List;
import java.util.function.Consumer;

/** Where the {@link Fetcher} leaves its results for the polling thread. On the event loop. */
final class FetchInbox {
    final PrefetchMemory memory;
    final FetchMetrics metrics;
    private final Mailbox mailbox;
    private final Consumer<List<FetchResult>> onAnswers;

    /** {@code onAnswers} runs on the polling thread, and takes ownership of the results. */
    FetchInbox(PrefetchMemory memory, FetchMetrics metrics, Mailbox mailbox, Consumer<List<FetchResult>> onAnswers) {
        this.memory = memory;
        this.metrics = metrics;
        this.mailbox = mailbox;
        this.onAnswers = onAnswers;
    }

    /** Takes ownership of the results of one response. */
    void deliver(List<FetchResult> answers) {
        if (answers.isEmpty()) {
            return;
        }
        memory.hold(answers);
        if (!mailbox.post(() -> onAnswers.accept(answers))) {
            answers.forEach(FetchResult::close);
        }
    }
}
