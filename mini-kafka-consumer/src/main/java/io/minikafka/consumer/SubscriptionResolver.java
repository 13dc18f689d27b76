package io.minikafka.consumer;

import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the topics of a subscription for {@link GroupMembership}. Subscribed names are created if the broker does so. A
 * pattern is matched against all topics, again after each {@code metadata.max.age.ms}.
 *
 * <p>Threads: the event loop owns everything, calls every method and runs the listeners.
 */
final class SubscriptionResolver {
    private final ClusterClient client;
    private final EventLoop loop;
    private final Retrier retrier;
    private final GroupMembership membership;
    private final boolean autoCreate;
    private final boolean excludeInternal;
    private final long maxAgeMs;
    private int subscription; // its number; answers for an earlier one are ignored
    private Future<?> nextLook;

    SubscriptionResolver(
            ClusterClient client, EventLoop loop, Retrier retrier, GroupMembership membership, ConsumerConfig config) {
        this.client = client;
        this.loop = loop;
        this.retrier = retrier;
        this.membership = membership;
        this.autoCreate = config.allowAutoCreateTopics;
        this.excludeInternal = config.excludeInternalTopics;
        this.maxAgeMs = config.client.metadataMaxAgeMs;
    }

    /** {@code onFailure} gets what will not change by itself: an invalid name, or a refused login. */
    void subscribe(List<String> topics, Consumer<RuntimeException> onFailure) {
        assert loop.inEventLoop();
        ask(
                begin(),
                "topics " + topics,
                () -> client.refresh(topics, autoCreate),
                onFailure,
                cluster ->
                        firstInvalid(cluster, topics).ifPresentOrElse(onFailure, () -> membership.subscribe(topics)));
    }

    /** {@code onTopics} gets the matching names, at first and after each change; {@code onFailure} as above. */
    void subscribe(Pattern pattern, Consumer<List<String>> onTopics, Consumer<RuntimeException> onFailure) {
        assert loop.inEventLoop();
        look(begin(), pattern, Optional.empty(), onTopics, onFailure);
    }

    /** Ends the subscription without telling the membership. */
    void stop() {
        assert loop.inEventLoop();
        begin();
    }

    private int begin() {
        if (nextLook != null) {
            nextLook.cancel(false);
        }
        return ++subscription;
    }

    private void look(
            int mine,
            Pattern pattern,
            Optional<List<String>> before,
            Consumer<List<String>> onTopics,
            Consumer<RuntimeException> onFailure) {
        ask(mine, "all topics", client::refreshAll, onFailure, cluster -> {
            List<String> matching = (excludeInternal ? cluster.topicNames() : cluster.allTopicNames())
                    .stream().filter(pattern.asMatchPredicate()).collect(Collectors.toList());
            if (!Optional.of(matching).equals(before)) {
                onTopics.accept(matching);
                membership.subscribe(matching);
            }
            nextLook = loop.schedule(
                    () -> look(mine, pattern, Optional.of(matching), onTopics, onFailure),
                    maxAgeMs,
                    TimeUnit.MILLISECONDS);
        });
    }

    private void ask(
            int mine,
            String what,
            Supplier<CompletableFuture<Cluster>> question,
            Consumer<RuntimeException> onFailure,
            Consumer<Cluster> onAnswer) {
        retrier.run(
                        "asking for " + what,
                        () -> mine == subscription ? question.get() : ended(),
                        f -> {},
                        Retrier.FOREVER)
                .whenComplete((cluster, failure) -> {
                    if (mine == subscription && failure == null) {
                        onAnswer.accept(cluster);
                    } else if (mine == subscription) {
                        onFailure.accept(BrokerException.of(failure));
                    }
                });
    }

    private static CompletableFuture<Cluster> ended() {
        return CompletableFuture.failedFuture(new IllegalStateException("the subscription has ended"));
    }

    private static Optional<BrokerException> firstInvalid(Cluster cluster, List<String> topics) {
        return topics.stream()
                .flatMap(topic -> cluster.topic(topic).stream())
                .flatMap(topic -> topic.error().stream())
                .filter(error -> error.code == ErrorCode.INVALID_TOPIC_EXCEPTION)
                .map(RpcError::exception)
                .findFirst();
    }
}
