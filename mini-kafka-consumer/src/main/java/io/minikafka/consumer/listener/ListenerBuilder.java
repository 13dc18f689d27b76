package io.minikafka.consumer.listener;

import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.RecordDeserializationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link Listener}. A method throws an {@link IllegalArgumentException} for a value outside its range.
 *
 * <p>Threads: one at a time. Later changes do not affect a listener that has started.
 */
public final class ListenerBuilder<K extends @Nullable Object, V extends @Nullable Object> {
    private static final int MAX_CONCURRENCY = 10_000;
    private static final int MAX_BUFFER_RECORDS = 1_000_000;
    private static final int GROUP_BUFFER_RECORDS = 10_000;
    /** Small, because no other worker can take a record that waits here. */
    private static final int QUEUE_RECORDS_PER_HANDLER = 4;

    private static final Duration MAX_CLOSE_TIMEOUT = Duration.ofDays(1);

    enum Kind {
        GROUP,
        QUEUE
    }

    private final Kind kind;
    private final Map<String, Object> settings;
    private final List<String> topics;
    private @Nullable Deserializer<K> keyDeserializer;
    private @Nullable Deserializer<V> valueDeserializer;
    private int concurrency = 1;
    private @Nullable Executor executor;
    private Optional<Integer> bufferRecords = Optional.empty();
    private long bufferBytes = 32L << 20;
    private int retries = 5;
    private Duration backoff = Duration.ofMillis(100);
    private Task.Outcome failedOutcome = Task.Outcome.UNFINISHED;
    private FailureHandler<K, V> onFailed = (record, failure) -> {
        throw failure;
    };
    private Predicate<RecordDeserializationException> skipsUnreadable = failure -> false;
    private Duration closeTimeout = Duration.ofSeconds(30);
    private boolean shutdownHook = true;

    ListenerBuilder(Kind kind, Map<?, ?> settings, List<String> topics) {
        if (topics.isEmpty() || topics.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "the topics are " + topics + "; allowed: one or more names that are not blank");
        }
        this.kind = kind;
        this.settings = ClientSettings.byName(settings);
        this.topics = topics;
    }

    /** Uses these deserializers in place of those that the settings name, without configuring them. The listener closes them. */
    public ListenerBuilder<K, V> deserializers(Deserializer<K> keys, Deserializer<V> values) {
        keyDeserializer = keys;
        valueDeserializer = values;
        return this;
    }

    /**
     * How many handlers may run at once, from 1 to 10,000. The default is 1, which keeps the order of each partition.
     *
     * <p>With more, only the order of each key is kept, and records without a key have no order. Keys are told apart by their
     * serialized bytes. An interceptor that replaces a record must pass on its {@code headers()} object, or the listener stops.
     */
    public ListenerBuilder<K, V> concurrency(int handlers) {
        concurrency = inRange("concurrency", handlers, 1, MAX_CONCURRENCY);
        return this;
    }

    /**
     * Runs the handlers on this executor, at most {@link #concurrency} at once, in place of the listener's own threads. The
     * executor may run a task on its caller, and a task that it rejects is offered again. It must not discard tasks silently.
     * Shut it down only after the listener has stopped: the listener does not, and fails if it finds it shut down.
     */
    public ListenerBuilder<K, V> executor(Executor handlerExecutor) {
        executor = Objects.requireNonNull(handlerExecutor, "executor");
        return this;
    }

    /**
     * Limits the unfinished records that the listener holds, including those of running handlers. It pauses at either limit.
     *
     * @param maxRecords from 1 to 1,000,000. The default is 10,000 for a group, and four times the concurrency for a queue
     * @param maxBytes of serialized keys, values and headers; the records of one poll may exceed it. The default is 32 MiB
     */
    public ListenerBuilder<K, V> buffer(int maxRecords, long maxBytes) {
        bufferRecords = Optional.of(inRange("maxRecords", maxRecords, 1, MAX_BUFFER_RECORDS));
        bufferBytes = inRange("maxBytes", maxBytes, 1L, Long.MAX_VALUE);
        return this;
    }

    /**
     * How often a handler that throws an exception is called again. Later records of the key wait meanwhile. After the last
     * retry the listener stops, unless {@link #skipFailed} or {@link #releaseFailed} is chosen. An {@link Error}, or an
     * exception on an interrupted thread, always stops it at once.
     *
     * @param maxRetries 0 or more; 5 by default
     * @param firstBackoff the wait before the first retry, which then doubles up to 30 s; 100 ms by default
     */
    public ListenerBuilder<K, V> retries(int maxRetries, Duration firstBackoff) {
        retries = inRange("maxRetries", maxRetries, 0, Integer.MAX_VALUE);
        backoff = inRange("firstBackoff", firstBackoff, Duration.ZERO, Attempts.MAX_BACKOFF);
        return this;
    }

    /**
     * Skips a record whose last retry has failed, once {@code onSkip} has returned. A group commits past it. A queue rejects it,
     * with the exception as the reason of its dead letter.
     */
    public ListenerBuilder<K, V> skipFailed(FailureHandler<K, V> onSkip) {
        onFailed = Objects.requireNonNull(onSkip, "onSkip");
        failedOutcome = Task.Outcome.SKIPPED;
        return this;
    }

    /**
     * Gives a record whose last retry has failed back to its queue, once {@code onRelease} has returned. The queue's backoff and
     * delivery limit then apply. Later records of the key overtake it, unless the queue has {@code share.ordering=key}.
     *
     * @throws IllegalStateException for a consumer group
     */
    public ListenerBuilder<K, V> releaseFailed(FailureHandler<K, V> onRelease) {
        if (kind != Kind.QUEUE) {
            throw new IllegalStateException("releaseFailed is for queues; allowed for a consumer group: skipFailed");
        }
        onFailed = Objects.requireNonNull(onRelease, "onRelease");
        failedOutcome = Task.Outcome.RELEASED;
        return this;
    }

    /**
     * Skips a record that cannot be deserialized, once {@code onSkip} has returned; a queue rejects it. By default such a record
     * stops the listener. If the cause is that the schema registry does not respond, the record is read again in either case,
     * which costs a job of a queue one delivery.
     *
     * @param onSkip runs on the polling thread, so it must be quick. If it throws, the listener stops
     */
    public ListenerBuilder<K, V> skipUnreadable(Consumer<RecordDeserializationException> onSkip) {
        Objects.requireNonNull(onSkip, "onSkip");
        skipsUnreadable = failure -> {
            onSkip.accept(failure);
            return true;
        };
        return this;
    }

    /**
     * How long a stopping listener waits for its handlers, up to one day; 30 s by default. Then it interrupts them, and their
     * records stay unfinished.
     */
    public ListenerBuilder<K, V> closeTimeout(Duration timeout) {
        closeTimeout = inRange("closeTimeout", timeout, Duration.ZERO, MAX_CLOSE_TIMEOUT);
        return this;
    }

    /** By default the listener closes when the virtual machine shuts down. Turn that off if a framework closes it. */
    public ListenerBuilder<K, V> withoutShutdownHook() {
        shutdownHook = false;
        return this;
    }

    /**
     * Starts a listener, and returns without waiting for a broker.
     *
     * @throws io.minikafka.common.config.ConfigException for a wrong or missing setting
     */
    public Listener start(RecordHandler<K, V> handler) {
        Objects.requireNonNull(handler, "handler");
        int maxRecords = bufferRecords.orElse(
                kind == Kind.GROUP ? GROUP_BUFFER_RECORDS : QUEUE_RECORDS_PER_HANDLER * concurrency);
        ListenerConfig config = new ListenerConfig(settings, maxRecords);
        Buffer<K, V> buffer = new Buffer<>(concurrency, maxRecords, bufferBytes);
        Shutdown shutdown = new Shutdown(kind, config.groupId, buffer, closeTimeout);
        SerializedKeys<K> keys = new SerializedKeys<>(keyDeserializer, concurrency);
        Source source = kind == Kind.GROUP
                ? new GroupSource<>(
                        new MiniKafkaConsumer<>(config.ofConsumer(), keys, valueDeserializer),
                        keys,
                        buffer,
                        shutdown,
                        config,
                        skipsUnreadable)
                : new QueueSource<>(
                        new MiniKafkaShareConsumer<>(config.ofShareConsumer(), keys, valueDeserializer),
                        keys,
                        buffer,
                        skipsUnreadable);
        Attempts<K, V> attempts = new Attempts<>(handler, retries, backoff, onFailed, failedOutcome);
        Dispatcher<K, V> dispatcher = new Dispatcher<>(buffer, attempts, shutdown, source::handlerEnded);
        String name = "mini-kafka-listener-" + config.groupId;
        Listener listener = new Listener(name, source, buffer, shutdown);
        try {
            keys.load(config.resolved);
            source.subscribe(topics);
            if (executor == null) {
                dispatcher.start(name + "-handler", concurrency, Runnable::run);
            } else {
                dispatcher.start(name + "-dispatcher", 1, executor);
            }
            if (shutdownHook) {
                listener.addShutdownHook();
            }
            listener.start();
            return listener;
        } catch (Throwable thrown) {
            listener.end();
            throw thrown;
        }
    }

    private static <T extends Comparable<T>> T inRange(String name, T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(name + " is " + value + "; allowed: " + min + " to " + max);
        }
        return value;
    }
}
