package io.minikafka.consumer.listener;

import io.minikafka.common.TopicName;
import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.metrics.MetricsConfig;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.RecordDeserializationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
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
    private static final int MAX_BATCH_RECORDS = 10_000;
    private static final int MAX_BUFFER_RECORDS = 1_000_000;
    private static final int GROUP_BUFFER_RECORDS = 10_000;
    /** Small, because no other worker can take a record that waits here. */
    private static final int QUEUE_RECORDS_PER_HANDLER = 4;

    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);
    private static final String THREAD_PREFIX = "mini-kafka-listener-";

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
    private ThreadFactory threads = HandlerThreads.ofThisJava();
    private Optional<Integer> bufferRecords = Optional.empty();
    private long bufferBytes = 32L << 20;
    private int retries = 5;
    private Duration backoff = Duration.ofMillis(100);
    private Predicate<? super Exception> isRetriable = failure -> true;
    private boolean ordersKeys = true;
    private Optional<Attempts.LastFailure<K, V>> lastFailure = Optional.empty();
    private Unreadables unreadables = Unreadables.STOP;
    private Optional<String> deadLetterTopic = Optional.empty();
    private Duration stallTimeout = Duration.ofMinutes(1);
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
     *
     * <p>A thread is started only when a record finds the others busy. On Java 24 and newer the threads are virtual, so handlers that
     * block in native code or compute for long need an {@link #executor} to run more of them than there are cores.
     */
    public ListenerBuilder<K, V> concurrency(int handlers) {
        concurrency = inRange("concurrency", handlers, 1, MAX_CONCURRENCY);
        return this;
    }

    /**
     * Lets records with the same key run at the same time, and in any order. For a queue, this leaves the order to its config
     * {@code share.ordering}, and no job waits in the listener for its key.
     */
    public ListenerBuilder<K, V> withoutKeyOrder() {
        ordersKeys = false;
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
     * For a group, half of each limit is reserved for the partitions in equal parts, and a tenth for those that are assigned later.
     *
     * <p>With {@link #startExactlyOnce}, finished records and their outputs may take {@code maxBytes} again until they are committed,
     * in equal parts for the partitions. A partition that has used up its part starts no handler, except for its oldest record.
     *
     * @param maxRecords from 1 to 1,000,000. The default is 10,000 for a group, and for a queue four times the records that
     *     its handlers take at once
     * @param maxBytes of serialized keys, values and headers; one record may exceed it, or for a queue those of one
     *     poll. The default is 32 MiB
     */
    public ListenerBuilder<K, V> buffer(int maxRecords, long maxBytes) {
        bufferRecords = Optional.of(inRange("maxRecords", maxRecords, 1, MAX_BUFFER_RECORDS));
        bufferBytes = inRange("maxBytes", maxBytes, 1L, Long.MAX_VALUE);
        return this;
    }

    /**
     * How often a handler that throws an exception is called again. Later records of the key wait meanwhile, and the
     * handler is free for other keys. After the last retry the listener stops, unless {@link #deadLetters}, {@link #skipFailed} or
     * {@link #releaseFailed} is chosen. An {@link Error}, or an exception on an interrupted thread, always stops it at once.
     *
     * @param maxRetries 0 or more; 5 by default
     * @param firstBackoff the wait before the first retry, which then doubles up to 30 s; 100 ms by default
     */
    public ListenerBuilder<K, V> retries(int maxRetries, Duration firstBackoff) {
        retries = inRange("maxRetries", maxRetries, 0, Integer.MAX_VALUE);
        backoff = inRange("firstBackoff", firstBackoff, Duration.ZERO, Retries.MAX_BACKOFF);
        return this;
    }

    /**
     * Retries only the exceptions that pass this test. Any other one counts as the failure of the last retry. By default, all are
     * retried.
     *
     * @param test runs on the handler's thread. If it throws, the listener stops
     */
    public ListenerBuilder<K, V> retryIf(Predicate<? super Exception> test) {
        isRetriable = Objects.requireNonNull(test, "test");
        return this;
    }

    /**
     * Copies a record whose last retry has failed, or that cannot be deserialized, to this topic. The record is finished only when
     * all in-sync replicas have the copy. If the topic refuses it, the listener stops.
     *
     * <p>The copy has the original bytes and headers. The {@linkplain io.minikafka.common.QueueHeaders#DEAD_PREFIX headers of a dead
     * letter} add its origin and the exception. The listener keeps the bytes of all unfinished records for that, so an interceptor
     * that replaces a record must pass on its {@code headers()} object.
     *
     * <p>This option cannot be combined with {@link #skipFailed}, {@link #releaseFailed} or {@link #skipUnreadable}.
     */
    public ListenerBuilder<K, V> deadLetters(String topic) {
        try {
            TopicName.check(topic);
        } catch (BrokerException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (topics.contains(topic)) {
            throw new IllegalArgumentException(
                    "the dead-letter topic is " + topic + "; allowed: a topic that the listener does not read");
        }
        deadLetterTopic = Optional.of(topic);
        return this;
    }

    /**
     * Skips a record whose last retry has failed, once {@code onSkip} has returned. A group commits past it. A queue rejects it,
     * with the exception as the reason of its dead letter.
     */
    public ListenerBuilder<K, V> skipFailed(FailureHandler<K, V> onSkip) {
        return afterLastRetry(Objects.requireNonNull(onSkip, "onSkip"), Task.Outcome.SKIPPED);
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
        return afterLastRetry(Objects.requireNonNull(onRelease, "onRelease"), Task.Outcome.RELEASED);
    }

    /**
     * Skips a record that cannot be deserialized, once {@code onSkip} has returned; a queue rejects it, with the cause. By default such a record
     * stops the listener. If the cause is that the schema registry does not respond, the record is read again in either case,
     * which costs a job of a queue one delivery.
     *
     * @param onSkip runs on the polling thread, so it must be quick. If it throws, the listener stops
     */
    public ListenerBuilder<K, V> skipUnreadable(Consumer<RecordDeserializationException> onSkip) {
        unreadables = new Unreadables(Unreadables.Action.SKIP, Objects.requireNonNull(onSkip, "onSkip"));
        return this;
    }

    /**
     * How long a record may stay unfinished after its first attempt has begun, a partition may wait at an open transaction, or
     * outputs may fail to be committed, before the state is {@link ListenerState#STALLED}. It has no other effect. From 1 ms to one day; one minute by default.
     */
    public ListenerBuilder<K, V> stallTimeout(Duration timeout) {
        stallTimeout = inRange("stallTimeout", timeout, Duration.ofMillis(1), MAX_TIMEOUT);
        return this;
    }

    /**
     * How long a stopping listener waits for its handlers, up to one day; 30 s by default. Then it interrupts them, and their
     * records stay unfinished. At Ctrl-C and SIGTERM, the code after {@link Listener#await} gets the same time again.
     */
    public ListenerBuilder<K, V> closeTimeout(Duration timeout) {
        closeTimeout = inRange("closeTimeout", timeout, Duration.ZERO, MAX_TIMEOUT);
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
        return startBatches(1, records -> handler.handle(records.get(0)));
    }

    /**
     * As {@link #start}, with a handler that gets the oldest records that are ready. It does not wait for a batch to fill. No key is
     * in two running batches.
     *
     * @param maxRecords in a batch, from 1 to 10,000
     */
    public Listener startBatches(int maxRecords, BatchHandler<K, V> handler) {
        Objects.requireNonNull(handler, "handler");
        inRange("maxRecords", maxRecords, 1, MAX_BATCH_RECORDS);
        Attempts.Call<K, V> call = tasks -> {
            List<ConsumerRecord<K, V>> records = new ArrayList<>(tasks.size());
            tasks.forEach(task -> records.add(task.record));
            handler.handle(Collections.unmodifiableList(records));
        };
        return launch(configFor(maxRecords, false), maxRecords, call, null);
    }

    /**
     * As {@link #start}, with a handler that returns the records to write. The listener commits them, its dead letters and the
     * offsets in transactions. So readers with {@code read_committed} see the outputs of each record exactly once, in the order of its
     * partition.
     *
     * <pre>{@code
     * builder.startExactlyOnce(
     *         new TransactionalOutput<>(new StringSerializer(), new StringSerializer()),
     *         order -> List.of(new ProducerRecord<>("bills", order.key(), bill(order.value()))));
     * }</pre>
     *
     * <p>An output that cannot be serialized or exceeds {@code max.request.size} counts as a failure of the handler, but an outage
     * of the schema registry is waited out. An output that the broker refuses stops the listener. The transactional id is the
     * group id, a hyphen and a random UUID.
     *
     * @param output a {@code TransactionalOutput} of {@code mini-kafka-producer}, which has the serializers
     * @throws IllegalStateException for a queue
     */
    public <R> Listener startExactlyOnce(RecordOutput<R> output, OutputHandler<K, V, R> handler) {
        Objects.requireNonNull(output, "output");
        Objects.requireNonNull(handler, "handler");
        if (kind != Kind.GROUP) {
            throw new IllegalStateException("startExactlyOnce is for consumer groups; allowed for a queue: start");
        }
        ListenerConfig config = configFor(1, true);
        RecordOutput.Writer<R> writer = output.open(config.ofProducer(), config.groupId + "-" + UUID.randomUUID());
        Outputs<K, V, R> outputs = new Outputs<>(handler, writer, THREAD_PREFIX + config.groupId + "-transactions");
        try {
            return launch(config, 1, outputs, outputs);
        } catch (Throwable thrown) {
            outputs.close();
            throw thrown;
        }
    }

    /** For tests and benchmarks. */
    ListenerBuilder<K, V> threads(ThreadFactory factory) {
        threads = factory;
        return this;
    }

    private ListenerConfig configFor(int batchRecords, boolean isExactlyOnce) {
        if (deadLetterTopic.isPresent() && (lastFailure.isPresent() || unreadables.action == Unreadables.Action.SKIP)) {
            throw new IllegalStateException(
                    "deadLetters is combined with skipFailed, releaseFailed or skipUnreadable; allowed: either it or those");
        }
        int ofQueue = Math.min(MAX_BUFFER_RECORDS, QUEUE_RECORDS_PER_HANDLER * concurrency * batchRecords);
        int limit = bufferRecords.orElse(kind == Kind.GROUP ? GROUP_BUFFER_RECORDS : ofQueue);
        return new ListenerConfig(settings, limit, isExactlyOnce);
    }

    private Listener launch(
            ListenerConfig config, int batchRecords, Attempts.Call<K, V> handler, @Nullable Outputs<K, V, ?> outputs) {
        boolean givesUp = retries < Integer.MAX_VALUE && (lastFailure.isPresent() || deadLetterTopic.isPresent());
        Schedule.Admission admission = givesUp ? Schedule.Admission.STRICT : Schedule.Admission.GROWING;
        Buffer<K, V> buffer = new Buffer<>(concurrency, batchRecords, config.bufferRecords, bufferBytes, admission);
        Shutdown shutdown = new Shutdown(kind, config.groupId, buffer, closeTimeout);
        Tasks.Order order = !ordersKeys ? Tasks.Order.NONE : concurrency == 1 ? Tasks.Order.PARTITION : Tasks.Order.KEY;
        Tasks<K, V> tasks =
                new Tasks<>(keyDeserializer, valueDeserializer, order, deadLetterTopic.isPresent(), outputs == null);
        Source source = sourceOf(config, tasks, buffer, shutdown, outputs);
        ListenerMetrics metrics = new ListenerMetrics(source.metrics(), new MetricsConfig(config.common()));
        String name = THREAD_PREFIX + config.groupId;
        Listener listener = new Listener(name, source, buffer, shutdown, metrics, stallTimeout);
        try {
            metrics.register(buffer);
            tasks.load(config.resolved);
            source.subscribe(topics);
            if (outputs != null) {
                listener.onEnd(outputs::close);
            }
            Attempts.LastFailure<K, V> last = lastFailureOf(config, buffer, listener);
            Attempts.Call<K, V> called = config.isTraced() ? new TracedHandler<>(handler, config) : handler;
            Attempts<K, V> attempts = new Attempts<>(buffer, called, new Retries(retries, backoff, isRetriable), last);
            Dispatcher<K, V> dispatcher = new Dispatcher<>(buffer, attempts, shutdown, source::handlerEnded);
            if (executor == null) {
                dispatcher.start(name + "-handler", concurrency, threads, Runnable::run);
            } else {
                dispatcher.start(name + "-dispatcher", 1, Thread::new, executor);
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

    private Source sourceOf(
            ListenerConfig config,
            Tasks<K, V> tasks,
            Buffer<K, V> buffer,
            Shutdown shutdown,
            @Nullable Outputs<K, V, ?> outputs) {
        Unreadables unreadable = deadLetterTopic.isPresent() ? Unreadables.DEAD_LETTER : unreadables;
        Deserializer<K> keys = tasks.keyDeserializer();
        Deserializer<V> values = tasks.valueDeserializer();
        if (kind == Kind.QUEUE) {
            return new QueueSource<>(
                    new MiniKafkaShareConsumer<>(config.ofShareConsumer(), keys, values), tasks, buffer, unreadable);
        }
        MiniKafkaConsumer<K, V> consumer = new MiniKafkaConsumer<>(config.ofConsumer(), keys, values);
        Committer commits = outputs == null
                ? new Commits(consumer, buffer, shutdown, config.commitInterval)
                : new TransactionCommits(consumer, buffer, outputs, shutdown, config.commitInterval);
        return new GroupSource<>(consumer, tasks, buffer, shutdown, config, unreadable, commits);
    }

    private Attempts.LastFailure<K, V> lastFailureOf(ListenerConfig config, Buffer<K, V> buffer, Listener listener) {
        if (deadLetterTopic.isEmpty()) {
            return lastFailure.orElse((task, failure) -> {
                throw failure;
            });
        } else if (config.isExactlyOnce) {
            return DeadLetters.asOutputs(deadLetterTopic.get(), config.groupId);
        }
        DeadLetters<K, V> letters = DeadLetters.start(
                deadLetterTopic.get(), config, buffer, THREAD_PREFIX + config.groupId + "-dead-letters");
        listener.onEnd(letters::close);
        return letters;
    }

    private ListenerBuilder<K, V> afterLastRetry(FailureHandler<K, V> handler, Task.Outcome outcome) {
        lastFailure = Optional.of((task, failure) -> {
            handler.handle(task.record, failure);
            return outcome;
        });
        return this;
    }

    private static <T extends Comparable<T>> T inRange(String name, T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(name + " is " + value + "; allowed: " + min + " to " + max);
        }
        return value;
    }
}
