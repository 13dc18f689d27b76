package io.minikafka.broker.feature.mirror;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The problems that one sync with a source has found, and what it has learned about topics and groups. On the mirror thread.
 *
 * <p>The number of jobs that a queue may repeat is an upper bound, as of the last sync. It can include aborted records and
 * markers, and unfinished records if the source reports no lag. Apache Kafka's start offset lags by one acknowledgement, and is
 * missing if its share coordinator fails to read it; all records of a partition without one count. The number is unknown before
 * the first sync, if a partition is offline or stopped, and if the source has deleted a topic of the queue.
 */
final class SyncProblems {
    /** The errors that do not end by themselves. */
    private static final Set<ErrorCode> LASTING = Set.of(
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.GROUP_AUTHORIZATION_FAILED,
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.INVALID_TOPIC_EXCEPTION,
            ErrorCode.INVALID_PARTITIONS,
            ErrorCode.INVALID_CONFIG,
            ErrorCode.POLICY_VIOLATION,
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.OFFSET_METADATA_TOO_LARGE);

    /**
     * Something that is not copied until an operator acts.
     *
     * @param fact is still true after the mirror has ended
     * @param remedy may be empty. It must not be shown after the mirror has ended, because it would then only destroy data
     */
    record Obstacle(String fact, String remedy) {
        String text() {
            return remedy.isEmpty() ? fact : fact + "; " + remedy;
        }
    }

    /** What is left out on purpose, and does not hold up a promotion. */
    final List<String> warnings = new ArrayList<>();
    /** What is not copied yet, and will be without help. A promotion waits for it. */
    final List<String> delays = new ArrayList<>();
    /** What is not copied until an operator acts. A promotion waits for these, too. */
    final List<Obstacle> obstacles = new ArrayList<>();
    /** Why groups could not yet resume here at their position in the source. This is normal, but a promotion waits until it is empty. */
    final List<String> groupWaits = new ArrayList<>();
    /**
     * The finished jobs that queues would deliver again, because no source says which they are. This is normal while workers run.
     * They become obstacles when nothing else holds up a promotion, so that an operator who accepts them loses nothing more.
     */
    final List<Obstacle> repeats = new ArrayList<>();
    /** The mirrored topics that the source no longer has. */
    final List<String> deleted = new ArrayList<>();
    /** The topics that match, and are not copied because of a topic here. */
    final List<String> skipped = new ArrayList<>();
    /** The topics that the source compacts. */
    final Set<String> compacted = new HashSet<>();
    /** The share groups that begin at the first record wherever they have no start offset. */
    final Set<String> beginAtFirstRecord = new HashSet<>();

    final GroupResults groups = new GroupResults();

    private final Map<String, Set<String>> topicsByUncopiedConfig = new TreeMap<>();

    void configNotCopied(String config, String topic) {
        topicsByUncopiedConfig.computeIfAbsent(config, first -> new TreeSet<>()).add(topic);
    }

    void obstacle(String fact, String remedy) {
        obstacles.add(new Obstacle(fact, remedy));
    }

    void mayRepeat(String queue, long most) {
        mayRepeat(queue, "up to " + most, "let its workers finish all jobs at the source, or accept this with --force");
    }

    void mayRepeatAny(String queue) {
        mayRepeat(
                queue,
                "the number is unknown, because not all of its offsets were copied",
                "if the source has deleted one of its topics, accept this with --force, which keeps that topic here");
    }

    private void mayRepeat(String queue, String howMany, String remedy) {
        repeats.add(new Obstacle(
                "queue " + ShortLists.shown(queue) + " may repeat jobs that were finished at the source: " + howMany,
                remedy));
    }

    void skip(String topic, String fact, String remedy) {
        skipped.add(topic);
        obstacle(fact, remedy);
    }

    /** Notes a failure instead of passing it on, so that the other topics or groups go on. */
    CompletableFuture<Void> attempt(String what, CompletableFuture<?> step) {
        return step.handle((done, failure) -> {
            if (failure != null) {
                failed(what, BrokerException.of(failure));
            }
            return null;
        });
    }

    /** The same for a step that may also throw. */
    CompletableFuture<Void> attempt(String what, Supplier<CompletableFuture<?>> step) {
        return attempt(what, CompletableFuture.completedFuture(step).thenCompose(Supplier::get));
    }

    void failed(String what, BrokerException failure) {
        if (LASTING.contains(failure.code())) {
            obstacle(what + ": " + failure.getMessage(), "");
        } else {
            delays.add(what + ": " + failure.getMessage());
        }
    }

    List<String> obstacleTexts() {
        return obstacles.stream().map(Obstacle::text).distinct().toList();
    }

    /** What holds up a promotion. The delays come first, because they can be the cause of an obstacle. */
    List<String> holdUps() {
        return Stream.concat(delays.stream(), obstacleTexts().stream())
                .distinct()
                .toList();
    }

    /** What would stay behind if the mirror ended now, without remedies. */
    List<String> facts() {
        return ShortLists.merged(List.of(factsOf(obstacles), delays, groupWaits, factsOf(repeats)));
    }

    private static List<String> factsOf(List<Obstacle> obstacles) {
        return obstacles.stream().map(Obstacle::fact).toList();
    }

    List<String> all() {
        List<String> configs = topicsByUncopiedConfig.entrySet().stream()
                .map(one -> "config " + one.getKey() + " is not copied; set it here if these topics need it: "
                        + ShortLists.some(one.getValue()))
                .toList();
        return Stream.of(obstacleTexts(), delays, warnings, configs)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
