package io.minikafka.cli.topics;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Output;
import io.minikafka.common.api.DescribeBucket;
import io.minikafka.common.api.SaveBucket;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * How to undo the deletion of topics.
 *
 * @param topics those that the backup has
 * @param isCurrent whether it has their last records
 */
public record RestoreHint(Set<String> topics, long savedUpToMs, boolean isCurrent) {
    static final RestoreHint NONE = new RestoreHint(Set.of(), -1, false);

    /** A deletion may be needed to free a disk, so it does not wait long for the store. */
    private static final int WAIT_MS = 5_000;

    /** Saves the last records, if there is a bucket and the user may. No failure keeps the topics from being deleted. */
    public static RestoreHint beforeDeletion(Session session, Set<String> names) {
        DescribeBucket.Request request = new DescribeBucket.Request();
        // This request is not forwarded, so a cluster without a bucket does not wait for a broker that has failed.
        if (ifAnswered(Session.askDirectly(session.admin(), request))
                .filter(bucket -> !bucket.url.isEmpty())
                .isEmpty()) {
            return NONE;
        }
        return ifAnswered(session.calling(new SaveBucket.Request(WAIT_MS, false)))
                .map(saved -> new RestoreHint(names, saved.savedUpToMs, true))
                .or(() -> ifAnswered(session.calling(request))
                        .filter(bucket -> bucket.savedUpToMs >= 0)
                        .map(RestoreHint::ofEarlierState))
                .orElse(NONE);
    }

    private static RestoreHint ofEarlierState(DescribeBucket.Result bucket) {
        return new RestoreHint(
                bucket.topics.stream()
                        .filter(topic -> topic.bytes > 0)
                        .map(topic -> topic.name)
                        .collect(Collectors.toSet()),
                bucket.savedUpToMs,
                false);
    }

    private static <T> Optional<T> ifAnswered(CompletableFuture<T> call) {
        return call.handle((result, failure) -> Optional.ofNullable(result))
                .completeOnTimeout(Optional.empty(), WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    public Optional<String> command(String topic) {
        return topics.contains(topic)
                ? Optional.of("mini-kafka topics restore " + topic + " --at " + Instant.ofEpochMilli(savedUpToMs))
                : Optional.empty();
    }

    void print(List<String> deleted, Output out) {
        List<String> commands =
                deleted.stream().flatMap(topic -> command(topic).stream()).toList();
        if (!commands.isEmpty()) {
            out.line("to undo this within bucket.history.ms"
                    + (isCurrent ? ":" : ", without the records after this time:"));
            commands.forEach(command -> out.line("  " + command));
        }
    }
}
