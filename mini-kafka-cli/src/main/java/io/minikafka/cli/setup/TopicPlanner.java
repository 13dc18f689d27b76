package io.minikafka.cli.setup;

import io.minikafka.admin.Admin;
import io.minikafka.admin.AdminResults;
import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.topics.RestoreHint;
import io.minikafka.cli.topics.StreamsGuard;
import io.minikafka.cli.topics.TopicsDelete;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Plans the section {@code topics}, and the topics that queues need. */
final class TopicPlanner {
    private static final String KIND = "topic";

    private final Plan plan;
    private final Session session;
    private final Admin admin;

    TopicPlanner(Plan plan) {
        this.plan = plan;
        this.session = plan.session;
        this.admin = session.admin();
    }

    /** @param ofQueues topics that the file does not list. Neither they nor their configs are pruned */
    void plan(Map<String, Setup.Topic> ofQueues) {
        Map<String, Setup.Topic> wanted = new TreeMap<>(ofQueues);
        wanted.putAll(plan.setup.topics());
        requireDistinctNames(wanted);
        Map<String, TopicListing> existing = plan.cluster.topics();
        plan.cluster.loadTopicConfigs(wanted.keySet());
        List<NewTopic> missing = new ArrayList<>();
        wanted.forEach((name, topic) -> {
            if (existing.containsKey(name)) {
                update(existing.get(name), topic);
            } else {
                missing.add(new NewTopic(name, orDefault(topic.partitions()), orDefault(topic.replicas()))
                        .withConfigs(topic.configs().values()));
            }
        });
        AdminResults<String, Void> checks = admin.createTopics(missing, Execution.DRY_RUN);
        missing.forEach(topic -> create(topic, wanted.get(topic.name()), checks.value(topic.name())));
        if (plan.prunes(Setup.TOPICS)) {
            existing.values().stream()
                    .filter(topic -> !wanted.containsKey(topic.name()))
                    .forEach(this::delete);
        }
    }

    /** The broker's dry run compares a name only with those of existing topics. */
    private void requireDistinctNames(Map<String, Setup.Topic> wanted) {
        Map<String, String> seen = new HashMap<>();
        wanted.forEach((name, topic) -> {
            String other = seen.put(name.replace('.', '_'), name);
            if (other != null) {
                plan.problems.add(
                        topic.line(),
                        "topics " + other + " and " + name + " differ only in . and _; allowed: one of them");
            }
        });
    }

    private static int orDefault(Optional<Setup.Count> count) {
        return count.map(Setup.Count::value).orElse(NewTopic.BROKER_DEFAULT);
    }

    private void create(NewTopic topic, Setup.Topic wanted, CompletableFuture<Void> check) {
        plan.validate(wanted.line(), wanted.configs().lines(), () -> session.get(check));
        List<Change.Field> fields = new ArrayList<>();
        wanted.partitions().ifPresent(count -> fields.add(new Change.Field("partitions", "", "" + count.value())));
        wanted.replicas()
                .ifPresent(count -> fields.add(new Change.Field("replication-factor", "", "" + count.value())));
        fields.addAll(ConfigDiff.of(List.of(), topic.configs(), false).fields());
        plan.add(
                Plan.Stage.TOPICS,
                Change.create(KIND, topic.name(), fields, () -> session.get(admin.createTopic(topic))));
    }

    private void update(TopicListing topic, Setup.Topic wanted) {
        String name = topic.name();
        wanted.replicas()
                .filter(count -> count.value() != topic.replicationFactor())
                .ifPresent(count -> plan.problems.add(
                        count.line(),
                        "replication-factor is " + count.value() + ", but topic " + name + " has "
                                + topic.replicationFactor() + "; mini-kafka cluster move changes its replicas"));
        wanted.partitions()
                .filter(count -> count.value() != topic.partitionCount())
                .ifPresent(count -> grow(topic, count));

        boolean prune = plan.options.prune() && plan.setup.topics().containsKey(name);
        ConfigDiff diff =
                ConfigDiff.of(plan.cluster.topicConfigs(name), wanted.configs().values(), prune);
        if (!diff.fields().isEmpty()) {
            boolean isValid = plan.validate(
                    wanted.line(),
                    wanted.configs().lines(),
                    () -> session.get(admin.alterConfigs(Map.of(name, diff.changes()), Execution.DRY_RUN)
                            .all()));
            Change change = Change.update(
                    KIND, name, diff.fields(), () -> session.get(admin.alterConfigs(name, diff.changes())));
            plan.add(
                    Plan.Stage.TOPICS,
                    change.withLoss(
                            isValid ? RecordLoss.ofTopic(diff) : Optional.of("not checked for deleted records")));
        }
    }

    private void grow(TopicListing topic, Setup.Count wanted) {
        String name = topic.name();
        int total = wanted.value();
        if (total < topic.partitionCount()) {
            plan.problems.add(
                    wanted.line(),
                    "partitions is " + total + ", but topic " + name + " has " + topic.partitionCount()
                            + "; allowed: at least as many, because partitions cannot be removed");
            return;
        }
        plan.validate(wanted.line(), () -> {
            session.get(admin.createPartitions(Map.of(name, total), Execution.DRY_RUN)
                    .all());
            if (!plan.options.force()) {
                new StreamsGuard(session, name)
                        .check()
                        .ifPresent(
                                why -> plan.warn("could not check whether a streams group uses " + name + ": " + why));
            }
        });
        List<Change.Field> fields = List.of(new Change.Field("partitions", "" + topic.partitionCount(), "" + total));
        plan.add(
                Plan.Stage.TOPICS,
                Change.update(KIND, name, fields, () -> session.get(admin.createPartitions(name, total))));
    }

    private void delete(TopicListing topic) {
        plan.validate(Problems.NO_LINE, () -> TopicsDelete.validate(session, List.of(topic.name())));
        plan.add(
                Plan.Stage.DELETE_TOPICS,
                Change.delete(KIND, topic.name(), () -> deleteIfSame(topic))
                        .withLoss(Optional.of("this deletes all its records")));
    }

    private void deleteIfSame(TopicListing topic) {
        String name = topic.name();
        RestoreHint hint = RestoreHint.beforeDeletion(session, Set.of(name));
        if (!session.get(admin.describeTopic(name)).topicId().equals(topic.topicId())) {
            throw new CliException(ExitCode.FAILED, "it was deleted and created again while this command ran", "");
        }
        session.get(admin.deleteTopic(name));
        hint.command(name).ifPresent(command -> plan.streams.err().println("to get its backup back: " + command));
    }
}
