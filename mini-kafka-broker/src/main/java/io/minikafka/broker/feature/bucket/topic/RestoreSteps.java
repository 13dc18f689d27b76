package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.group.MirroredGroups;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.common.rpc.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Sends and serves the requests of a restore to leaders and group coordinators, including this broker. Each may be repeated, so
 * several brokers may run the same restore at once.
 *
 * <p>Threads: any. The monitor of {@code copies} guards that map and its polls.
 */
final class RestoreSteps {
    private static final String RECORDS = TopicRestores.STEP_PREFIX + "RECORDS";
    private static final String GROUP = TopicRestores.STEP_PREFIX + "GROUP";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RestoreParts parts;
    private final Executor copyThreads;
    private final PartitionLeaders leaders;
    private final Map<String, LeaderCopy> copies = new HashMap<>(); // by topic id

    RestoreSteps(RestoreParts parts, Executor copyThreads) {
        this.parts = parts;
        this.copyThreads = copyThreads;
        this.leaders = new PartitionLeaders(parts.broker.config().brokerId(), parts.broker.metadata());
    }

    /** Lets all leaders copy, and returns how far they are. */
    List<LeaderCopy.Report> pollLeaders(TopicImage topic, LeaderCopy.Terms terms) {
        JsonObject request =
                terms.toJson().with("kind", RECORDS).with("topic", topic.name()).with("topicId", topic.topicId());
        return topic.partitions().stream()
                .map(id -> leaders.of(id).orElseThrow(() -> Failures.repeat(id + " has no leader")))
                .distinct()
                .map(leader -> LeaderCopy.Report.read(ask(leader, request)))
                .toList();
    }

    GroupRestore.Outcome askCoordinator(GroupRestore group, TopicChanges.Mode mode) {
        String id = group.saved().groupId();
        int coordinator = CoordinatorRuntime.coordinatorOf(leaders, TopicNames.CONSUMER_OFFSETS, id)
                .orElseThrow(() -> Failures.repeat("group " + id + " has no coordinator"));
        return ask(coordinator, group.toJson().with("kind", GROUP).with("mode", mode.name()))
                .oneOf("outcome", GroupRestore.Outcome.class);
    }

    private JsonObject ask(int broker, JsonObject request) {
        return Failures.await(
                broker == leaders.brokerId() ? serve(request) : parts.backup.ask(broker, request, TIMEOUT));
    }

    CompletableFuture<JsonObject> serve(JsonObject request) {
        if (request.string("kind").equals(GROUP)) {
            return GroupRestore.read(request)
                    .run(new MirroredGroups(parts.broker.groups()), request.oneOf("mode", TopicChanges.Mode.class))
                    .thenApply(outcome -> JsonObject.EMPTY.with("outcome", outcome.name()));
        }
        TopicImage topic = parts.topic(request.string("topic"), request.string("topicId"))
                .filter(TopicImage::isBeingRestored)
                .orElseThrow(() -> Failures.repeat("broker " + leaders.brokerId() + " does not know the restore yet"));
        LeaderCopy.Report report;
        synchronized (copies) {
            copies.values().removeIf(LeaderCopy::isObsolete);
            report = copies.computeIfAbsent(topic.topicId(), id -> new LeaderCopy(parts, topic, copyThreads))
                    .poll(LeaderCopy.Terms.read(request));
        }
        return CompletableFuture.completedFuture(report.toJson());
    }
}
