package io.minikafka.consumer.listener;

import io.minikafka.consumer.RecordDeserializationException;
import java.util.function.Consumer;

/** What becomes of a record that cannot be deserialized. Immutable. */
final class Unreadables {
    enum Action {
        STOP,
        SKIP,
        DEAD_LETTER
    }

    static final Unreadables STOP = new Unreadables(Action.STOP, failure -> {});
    static final Unreadables DEAD_LETTER = new Unreadables(Action.DEAD_LETTER, failure -> {});

    final Action action;
    final Consumer<RecordDeserializationException> onSkip;

    Unreadables(Action action, Consumer<RecordDeserializationException> onSkip) {
        this.action = action;
        this.onSkip = onSkip;
    }
}
