package io.minikafka.consumer;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.metrics.MetricGroup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Builds the parts of a {@link MiniKafkaConsumer}, and closes them. On the polling thread. */
final class ConsumerParts<K, V> {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    final Subscription subscription = new Subscription();
    final ClientMetrics metrics;
    final Partitions partitions;
    final Mailbox mailbox;
    final Seeker seeker;
    final OffsetCommitter commits;
    final Subscriber subscriber;
    final Queries queries;

    private final ConsumerInterceptors<K, V> interceptors = new ConsumerInterceptors<>();
    private final ConsumerConfig config;
    private final String clientId;
    private final RecordParser<K, V> parser;
    private final Waits waits;
    private final Network network;
    private final FetchCollector<K, V> source;
    private final PollLoop<K, V> pollLoop;
    private final PollMetrics pollMetrics;
    private boolean closing; // listeners and callbacks may still use the consumer
    private boolean closed;

    /** Takes ownership of the parser and the loop. */
    ConsumerParts(
            ConsumerConfig config,
            RecordParser<K, V> parser,
            LongSupplier nanoClock,
            ClientLoop loop,
            ThreadGuard guard) {
        this.config = config;
        this.parser = parser;
        this.clientId = uniqueClientId(config);
        this.metrics = new ClientMetrics(config.client.metrics, "kafka.consumer", clientId);
        MetricGroup polls = metrics.group("consumer-metrics");
        this.pollMetrics = new PollMetrics(metrics, polls);
        polls.register();

        PollActivity activity = new PollActivity(nanoClock);
        this.mailbox = new Mailbox(guard, loop);
        this.waits = new Waits(mailbox, activity, nanoClock);
        PrefetchMemory memory = new PrefetchMemory(config.prefetchMaxBytes, this::resumeFetching);
        FetchInbox inbox = new FetchInbox(memory, new FetchMetrics(metrics, memory), mailbox, this::onAnswers);
        this.partitions = new Partitions(guard, inbox.metrics);
        this.network = new Network(
                loop, config, activity, inbox, new GroupMetrics(metrics, partitions::count), mailbox::signal);

        PositionResolver positions = new PositionResolver(subscription, partitions, network, mailbox, waits, config);
        this.source = new FetchCollector<>(partitions, positions, network, parser, inbox, config);
        this.seeker = new Seeker(partitions, positions, source, waits);
        Optional<AssignmentHandler> group =
                network.group.map(g -> new AssignmentHandler(subscription, partitions, network, mailbox));
        IntSupplier incarnation =
                () -> subscription.isGroup() ? group.orElseThrow().incarnation() : OffsetClient.Commit.NO_MEMBER;
        this.commits = new OffsetCommitter(partitions, network, interceptors, waits, incarnation, config);
        this.subscriber = new Subscriber(subscription, partitions, network, group, commits, config);
        this.queries = new Queries(partitions, network, waits, config);
        this.pollLoop = new PollLoop<>(mailbox, waits, subscriber, commits, positions, source);
    }

    private static String uniqueClientId(ConsumerConfig config) {
        String given = config.originals.text(ClientConfig.CLIENT_ID);
        return given.isEmpty()
                ? ClientMetrics.uniqueId(
                        config.groupId.map(id -> "consumer-" + id).orElse("consumer"))
                : given;
    }

    /** Closes all parts if it fails. */
    void loadInterceptors() {
        try {
            interceptors.load(
                    config.interceptorClasses,
                    config.originals.with(ClientConfig.CLIENT_ID, clientId).originals());
            network.addClusterListeners(parser.plugins());
            network.addClusterListeners(interceptors.plugins());
        } catch (RuntimeException | Error e) {
            release(new ListenerCalls());
            throw e;
        }
    }

    ConsumerRecords<K, V> poll(Duration timeout) {
        if (subscription.mode() == Subscription.Mode.NONE) {
            throw new IllegalStateException("the consumer has neither a subscription nor assigned partitions");
        }
        pollMetrics.pollBegins();
        try {
            source.undo(commits.pollBegins());
            ConsumerRecords<K, V> polled = pollLoop.poll(timeout);
            ConsumerRecords<K, V> returned = polled.hasProgress() ? interceptors.onConsume(polled) : polled;
            commits.returning(polled, returned);
            return returned;
        } finally {
            pollMetrics.pollEnds();
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Takes all steps even if one fails, and then throws the first failure. */
    void close(CloseOptions options) {
        Duration timeout = Arguments.timeout(options.timeout().orElse(CLOSE_TIMEOUT));
        if (closing) {
            return;
        }
        closing = true;
        waits.ignoreWakeups();
        WaitBudget budget = commits.budget(Collections.min(List.of(timeout, config.client.requestTimeout)));
        ListenerCalls calls = new ListenerCalls();
        try {
            mailbox.runTasks();
            calls.run(commits::runCallbacks);
            calls.run(() -> subscriber.close(waits, budget, options.groupMembershipOperation(), calls));
            commits.reportAll(calls);
        } finally {
            release(calls);
        }
        calls.throwFirst();
    }

    private void release(ListenerCalls calls) {
        closed = true;
        metrics.close();
        network.close();
        mailbox.close();
        mailbox.runTasks();
        partitions.clear();
        interceptors.close();
        calls.run(parser::close);
    }

    private void onAnswers(List<FetchResult> answers) {
        source.onAnswers(answers);
    }

    private void resumeFetching() {
        network.run(network.fetcher::dispatch);
    }
}
