package io.minikafka.broker.topic;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the {@link Holds} of replicas. It asks every group coordinator, because any group may read any topic.
 *
 * <p>Threads: any. The holds are built and used on {@code cleaner}.
 */
public final class HoldFinder {
    /** The limit of {@code listPositions}. */
    static final int MAX_REPLICAS = 5_000;

    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(HoldFinder.class);

    private final TopicRegistry topics;
    private final PartitionLeaders leaders;
    private final Coordinators coordinators;
    private final EventExecutor cleaner;
    private final OncePerMinute failures = new OncePerMinute();

    /** Sends {@code listPositions} to a broker, which may be this one. */
    public interface Coordinators {
        CompletableFuture<ListPositions.Result> ask(int brokerId, ListPositions.Request request);
    }

    public HoldFinder(
            TopicRegistry topics, PartitionLeaders leaders, Coordinators coordinators, EventExecutor cleaner) {
        this.topics = topics;
        this.leaders = leaders;
        this.coordinators = coordinators;
        this.cleaner = cleaner;
    }

    /** The holds of a replica whose groups were not asked. */
    Holds unknown(Partition replica) {
        return new Holds(replica, topics.isDeletionPaused(replica), Optional.empty(), Set.of());
    }

    /** Gives the holds of each replica to {@code action}. They are unknown if a coordinator fails, or the leader changes meanwhile. */
    CompletableFuture<Void> find(List<Partition> replicas, BiConsumer<Partition, Supplier<Holds>> action) {
        Map<Partition, Integer> epochs =
                replicas.stream().collect(Collectors.toMap(one -> one, Partition::leaderEpoch, Math::min));
        return positions(replicas)
                .thenApply(Optional::of)
                .exceptionallyAsync(this::withoutAnswer, cleaner)
                .thenAcceptAsync(
                        found -> {
                            Set<String> queues = Set.copyOf(
                                    leaders.metadata().image().groupConfigs().queues());
                            for (Partition replica : replicas) {
                                action.accept(
                                        replica,
                                        () -> new Holds(
                                                replica,
                                                topics.isDeletionPaused(replica),
                                                found.filter(all -> replica.leaderEpoch() == epochs.get(replica))
                                                        .map(all -> all.getOrDefault(replica.id(), List.of())),
                                                queues));
                            }
                        },
                        cleaner);
    }

    private <T> Optional<T> withoutAnswer(Throwable failure) {
        failures.say(unsaid -> LOG.warn(
                "The deletion of records waits, because a group coordinator does not answer: {}",
                BrokerException.of(failure).getMessage()));
        return Optional.empty();
    }

    private CompletableFuture<Map<TopicPartition, List<ListPositions.Position>>> positions(List<Partition> replicas) {
        List<ListPositions.Replica> asked = replicas.stream()
                .map(one ->
                        new ListPositions.Replica(new TopicIdPartition(one.id(), one.topicId()), one.logStartOffset()))
                .toList();
        List<CompletableFuture<ListPositions.Result>> answers = IntStream.range(
                        0, asked.isEmpty() ? 0 : leaders.partitionCount(TopicNames.CONSUMER_OFFSETS))
                .boxed()
                .collect(Collectors.groupingBy(this::coordinator))
                .entrySet()
                .stream()
                .map(led -> coordinators.ask(led.getKey(), new ListPositions.Request(led.getValue(), asked)))
                .toList();
        CompletableFuture<Void> all = Futures.allOf(answers);
        Future<?> timer = cleaner.schedule(
                () -> all.completeExceptionally(BrokerException.ofElement(
                        ErrorCode.REQUEST_TIMED_OUT, "no answer after " + TIMEOUT.toSeconds() + " s")),
                TIMEOUT.toSeconds(),
                TimeUnit.SECONDS);
        return all.whenComplete((done, failure) -> timer.cancel(false))
                .thenApply(done -> answers.stream()
                        .flatMap(answer -> answer.join().positions.stream())
                        .collect(Collectors.groupingBy(position -> position.partition)));
    }

    /** Without a leader it is this broker, whose coordinator reports the error. */
    private int coordinator(int offsetsPartition) {
        return leaders.of(new TopicPartition(TopicNames.CONSUMER_OFFSETS, offsetsPartition))
                .orElse(leaders.brokerId());
    }
}
