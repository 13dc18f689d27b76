package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.RemoteSegment;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.group.store.OffsetsOfTopic;
import io.minikafka.broker.metadata.FinishRestore;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicRestore;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.error.BrokerException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of {@code topics restore}: it creates the topic, lets the leaders fill it, gives the groups their offsets, and opens it.
 * All lasting state is in the metadata, the logs and the groups, so a later run does what is still missing.
 *
 * <p>Threads: one, which waits.
 */
final class RestoreRun {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreRun.class);
    private static final int SHOWN_PARTITIONS = 5;

    private final RestoreParts parts;
    private final RestoreSteps steps;
    private final Order order;
    private final RestoreStatus status;
    private final Waiting waiting;
    private final MetadataStore metadata;
    private final Set<String> losses = new LinkedHashSet<>();

    /** What the client has asked for. {@code name} is that of the new topic. */
    record Order(
            String savedName,
            String name,
            long atMs,
            boolean acceptsIncomplete,
            boolean acceptsNewReaders,
            boolean isDryRun) {}

    private record Groups(List<String> restored, List<String> todo) {}

    RestoreRun(RestoreParts parts, RestoreSteps steps, Order order, RestoreStatus status) {
        this.parts = parts;
        this.steps = steps;
        this.order = order;
        this.status = status;
        this.waiting = status.waiting;
        this.metadata = parts.broker.metadata();
    }

    void run() {
        try {
            restore();
            status.ended.complete("");
        } catch (RuntimeException | OutOfMemoryError e) { // otherwise the command would wait for ever
            String failure = BrokerException.of(e).getMessage()
                    + metadata.image()
                            .topic(order.name)
                            .filter(TopicImage::isBeingRestored)
                            .map(topic ->
                                    ". The " + topic.restore().orElseThrow().unfinished(order.name))
                            .orElse("");
            LOG.warn("Topic {} is not restored: {}", order.name, failure, e instanceof BrokerException ? null : e);
            status.ended.complete(failure);
        }
    }

    private void restore() {

        Bucket bucket = waiting.patient(parts.backup.bucket());
        Optional<TopicImage> existing = metadata.image().topic(order.name);
        TopicRestore from = existing.isPresent() ? toRepeat(existing.get(), bucket) : choose(bucket);
        SavedTopic saved = parts.load(bucket, from);
        status.found(saved);
        if (!order.acceptsNewReaders && !from.isFinished()) {
            NewReaders.requireNone(parts.broker, saved, order.name);
        }
        if (order.acceptsIncomplete && existing.isPresent()) {
            losses.add("if an earlier run has left out lost offsets, the logs of the brokers name them");
        }
        SavedCoordinators coordinators = readCoordinators(saved, bucket);
        TopicImage topic = existing.orElseGet(() -> create(saved.topic(), from));
        report(restoreGroups(saved, coordinators, topic, TopicChanges.Mode.VALIDATE), List.of());
        if (order.isDryRun) {
            return;
        }
        LeaderCopy.Terms terms = new LeaderCopy.Terms(
                UUID.randomUUID().toString(), order.acceptsIncomplete, coordinators.committedEpochs());
        long oldestMs = waiting.insist(() -> pollLeaders(current(topic), terms));
        status.copiedAll();
        Groups groups = restoreGroups(saved, coordinators, topic, TopicChanges.Mode.APPLY);
        TopicImage opened = waiting.insist(() -> Optional.of(open(saved, current(topic), oldestMs)));
        LOG.info(
                "Topic {} is restored from {} as of {}",
                order.name,
                order.savedName,
                Instant.ofEpochMilli(from.timeMs()));
        report(groups, LiftedRetention.todo(saved.topic(), opened))
                .forEach(sentence -> LOG.warn("Restore of topic {}: {}", order.name, sentence));
    }

    private TopicRestore choose(Bucket bucket) {
        PointHead point = new PointChoice(order.atMs, true).in(bucket, bucket.newestNumber(), this::accept);
        return new TopicRestore(order.savedName, point.number(), point.timeMs(), false);
    }

    private TopicRestore toRepeat(TopicImage existing, Bucket bucket) {
        return existing.restore()
                .filter(earlier -> earlier.savedName().equals(order.savedName))
                .filter(earlier -> earlier.timeMs() == order.atMs
                        || earlier.point() == choose(bucket).point())
                .orElseThrow(() -> Failures.lasting("topic " + order.name
                        + " already exists, and is not overwritten; choose another name with --as NAME"
                        + existing.restore()
                                .filter(TopicRestore::isFinished)
                                .map(earlier -> ". It was restored by \"" + earlier.command(order.name) + "\"")
                                .orElse("")));
    }

    private SavedCoordinators readCoordinators(SavedTopic saved, Bucket bucket) {
        saved.chain().losses().forEach(this::accept);
        List<String> unsaved = saved.unsavedPartitions();
        if (!unsaved.isEmpty()) {
            accept("the restore point has only an earlier state of "
                    + unsaved.stream().limit(SHOWN_PARTITIONS).collect(Collectors.joining(", "))
                    + (unsaved.size() > SHOWN_PARTITIONS ? " and more partitions" : ""));
        }
        try {
            return SavedCoordinators.read(saved, bucket, parts.downloads);
        } catch (BrokerException e) {
            accept("the offsets of groups and the outcomes of open transactions are lost, because "
                    + Failures.damageOf(e));
            return SavedCoordinators.NONE;
        }
    }

    private void accept(String loss) {
        if (!order.acceptsIncomplete) {
            throw Failures.lasting(loss + "; choose another time with --at, or add --accept-incomplete");
        }
        losses.add(loss);
    }

    private TopicImage create(TopicImage saved, TopicRestore from) {
        Topics topics = parts.broker.topics();
        Topics.Spec spec = new Topics.Spec(order.name, saved.partitionCount(), replicasOf(saved), saved.configs());
        return order.isDryRun
                ? Failures.await(topics.check(Access.BROKER, spec)).withRestore(from)
                : Failures.await(topics.createRestored(spec, from, saved));
    }

    /** A restore point also has the factor 1 for a topic that follows the size of its cluster, so that gives the default. */
    private int replicasOf(TopicImage saved) {
        if (!metadata.isCluster()) {
            return saved.replicationFactor();
        }
        return saved.replicationFactor() == 1
                ? -1
                : Math.min(saved.replicationFactor(), metadata.brokers().size());
    }

    private TopicImage current(TopicImage topic) {
        return parts.topic(topic.name(), topic.topicId())
                .orElseThrow(() -> Failures.lasting("topic " + topic.name() + " was deleted during its restore"));
    }

    /** Returns the time of the oldest record on the disks when all partitions are filled, and until then empty. */
    private Optional<Long> pollLeaders(TopicImage topic, LeaderCopy.Terms terms) {
        if (!topic.isBeingRestored()) {
            return Optional.of(Long.MAX_VALUE);
        }
        List<LeaderCopy.Report> reports = steps.pollLeaders(topic, terms);
        reports.forEach(report -> losses.addAll(report.losses()));
        status.copied(
                reports.stream().mapToLong(LeaderCopy.Report::copiedOffsets).sum());
        waiting.because(reports.stream()
                .map(LeaderCopy.Report::waitingFor)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .orElse(""));
        long sealed = reports.stream()
                .flatMap(report -> report.sealed().stream())
                .distinct()
                .count();
        return sealed < topic.partitionCount()
                ? Optional.empty()
                : reports.stream().map(LeaderCopy.Report::oldestMs).min(Long::compare);
    }

    private Groups restoreGroups(
            SavedTopic saved, SavedCoordinators coordinators, TopicImage topic, TopicChanges.Mode mode) {
        Groups groups = new Groups(new ArrayList<>(), new ArrayList<>());
        for (OffsetsOfTopic.OfGroup offsets : coordinators.groups()) {
            String id = offsets.groupId();
            GroupRestore group = new GroupRestore(topic.name(), topic.topicId(), saved.withinLogs(offsets));
            GroupRestore.Outcome outcome = waiting.insist(() -> {
                if (!order.isDryRun) {
                    current(topic);
                }
                return Optional.of(steps.askCoordinator(group, mode));
            });
            group.todo(outcome, topic.restore().orElseThrow().command(topic.name()))
                    .ifPresentOrElse(groups.todo::add, () -> groups.restored.add(id));
            Map<String, String> configs =
                    new TreeMap<>(saved.image().groupConfigs().of(id));
            configs.keySet().removeAll(metadata.image().groupConfigs().of(id).keySet());
            if (!configs.isEmpty()) {
                groups.todo.add(
                        "Group " + id + " no longer has the configs " + configs + "; set them again if it needs them");
            }
        }
        return groups;
    }

    private TopicImage open(SavedTopic saved, TopicImage topic, long oldestOnDiskMs) {
        long oldestMs = saved.partitions()
                .flatMap(partition -> partition.segments().stream().limit(1))
                .mapToLong(RemoteSegment::newestMs)
                .reduce(oldestOnDiskMs, Math::min);
        Map<String, String> defaults =
                parts.broker.topicDefaults().with(metadata.image().brokerConfigs());
        Map<String, String> lifted = LiftedRetention.of(
                TopicConfig.ofStored(topic.configs(), defaults, false).log().retention(),
                parts.broker.clock().millis() - oldestMs,
                saved.partitions().mapToLong(SavedPartition::bytes).max().orElse(0));
        return Failures.await(metadata.submit(new FinishRestore(topic.name(), topic.topicId(), lifted)))
                .existing(topic.name());
    }

    private List<String> report(Groups groups, List<String> aboutRetention) {
        List<String> todo = Stream.of(
                        losses.stream().map(loss -> "Check the result: " + loss).toList(), aboutRetention, groups.todo)
                .flatMap(List::stream)
                .toList();
        status.report(groups.restored, todo);
        return todo;
    }
}
