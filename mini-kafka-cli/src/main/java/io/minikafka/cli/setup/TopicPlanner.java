package io.minikafka.cli.setup;

import io.minikafka.admin.Admin;
import io.minikafka.admin.AdminResults;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.topics.RestoreHint;
import io.minikafka.cli.topics.TopicsDelete;
import io.minikafka.cli.topics.TopicsGrow;
import io.minikafka.common.acl.AclOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans the section {@code topics}, and the topics that queues need. */
final class TopicPlanner {
    private static final String KIND = "topic";

    private final Plan plan;
    private final Session session;
    private final Admin admin;
    private final Batches<NewTopic> creations;
    private final Batches<Map.Entry<String, Integer>> growths;
    private final Batches<Map.Entry<String, ConfigChanges>> alterations;
    private final Batches<Map.Entry<String, String>> deletions; // by name, with ids
    private RestoreHint hint; // for the last batch of deletions

    TopicPlanner(Plan plan) {
        this.plan = plan;
        this.session = plan.session;
        this.admin = session.admin();
        this.creations = batches(some -> admin.createTopics(some, Execution.APPLY));
        this.growths = batches(some -> admin.createPartitions(inOrder(some), Execution.APPLY));
        this.alterations = batches(some -> admin.alterConfigs(inOrder(some), Execution.APPLY));
        this.deletions = new Batches<>(session, Batches.MOST, this::deleteIfSame);
    }

    private <T> Batches<T> batches(Function<List<T>, AdminResults<String, Void>> request) {
        return new Batches<>(
                session, Batches.MOST, some -> request.apply(some).values().values());
    }

    private static <V> Map<String, V> inOrder(List<Map.Entry<String, V>> entries) {
        Map<String, V> map = new LinkedHashMap<>();
        entries.forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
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
            List<String> surplus = existing.keySet().stream()
                    .filter(name ->
                            !wanted.containsKey(name) && plan.setup.scope().hasTopic(name))
                    .toList();
            plan.lossByDeletion(surplus)
                    .forEach((name, loss) -> delete(
                            existing.get(name),
                            Stream.concat(loss.effects.stream(), loss.caution.stream())
                                    .toList()));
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
        requireInScope(topic.name(), wanted);
        plan.need(Plan.Stage.TOPICS, Resource.topic(topic.name()), AclOperation.CREATE);
        List<Change.Field> fields = new ArrayList<>();
        wanted.partitions().ifPresent(count -> fields.add(new Change.Field("partitions", "", "" + count.value())));
        wanted.replicas()
                .ifPresent(count -> fields.add(new Change.Field("replication-factor", "", "" + count.value())));
        fields.addAll(ConfigDiff.of(List.of(), topic.configs(), false).fields());
        plan.add(Plan.Stage.TOPICS, Change.create(KIND, topic.name(), fields, creations.add(topic)));
    }

    /** {@link SetupReader} has checked the topics that the file lists. */
    private void requireInScope(String name, Setup.Topic wanted) {
        if (!plan.setup.scope().hasTopic(name)) {
            plan.problems.add(
                    wanted.line(),
                    "a queue needs to change topic " + name + ", which is outside the scope of this file; create or"
                            + " configure the topic first, or widen the scope");
        }
    }

    private void update(TopicListing topic, Setup.Topic wanted) {
        String name = topic.name();
        wanted.replicas()
                .filter(count -> count.value() != topic.replicationFactor())
                .ifPresent(count -> plan.problems.add(
                        count.line(),
                        "replication-factor is " + count.value() + ", but topic " + name + " has "
                                + topic.replicationFactor() + "; mini-kafka cluster move changes its replicas"));
        boolean prune = plan.options.prune() && plan.setup.topics().containsKey(name);
        ConfigDiff diff =
                ConfigDiff.of(plan.cluster.topicConfigs(name), wanted.configs().values(), prune);
        wanted.partitions()
                .filter(count -> count.value() != topic.partitionCount())
                .ifPresent(count -> grow(topic, count, diff));
        if (!diff.fields().isEmpty()) {
            requireInScope(name, wanted);
            plan.need(Plan.Stage.TOPICS, Resource.topic(name), AclOperation.ALTER_CONFIGS);
            boolean isValid = plan.validate(
                    wanted.line(),
                    wanted.configs().lines(),
                    () -> session.get(admin.alterConfigs(Map.of(name, diff.changes()), Execution.DRY_RUN)
                            .all()));
            Change change = Change.update(KIND, name, diff.fields(), alterations.add(Map.entry(name, diff.changes())));
            plan.add(
                    Plan.Stage.TOPICS,
                    change.withRisk(
                            Change.Risk.DATA,
                            isValid
                                    ? plan.lossByConfigs(diff.asRequest(name), List.of())
                                    : List.of("not checked for deleted records")));
        }
    }

    private static boolean hasPolicy(ConfigDiff diff, String policy) {
        return diff.after().get("cleanup.policy").toLowerCase(Locale.ROOT).contains(policy);
    }

    private static String records(OptionalLong count) {
        return count.isPresent() ? Amount.count(count.getAsLong(), "record") : "an unknown number of records";
    }

    private void grow(TopicListing topic, Setup.Count wanted, ConfigDiff diff) {
        String name = topic.name();
        int total = wanted.value();
        if (total < topic.partitionCount()) {
            plan.problems.add(
                    wanted.line(),
                    "partitions is " + total + ", but topic " + name + " has " + topic.partitionCount()
                            + "; allowed: at least as many, because partitions cannot be removed");
            return;
        }
        List<String> risks = new ArrayList<>();
        plan.validate(wanted.line(), () -> {
            session.get(admin.createPartitions(Map.of(name, total), Execution.DRY_RUN)
                    .all());
            if (!plan.options.force()) {
                TopicsGrow.checkStreams(session, name).ifPresent(risks::add);
            }
        });
        List<Change.Field> fields = List.of(new Change.Field("partitions", "" + topic.partitionCount(), "" + total));
        plan.need(Plan.Stage.TOPICS, Resource.topic(name), AclOperation.ALTER);
        plan.add(
                Plan.Stage.TOPICS,
                Change.update(KIND, name, fields, growths.add(Map.entry(name, total)))
                        .withRisk(Change.Risk.KEYS, risks)
                        .withRisk(Change.Risk.KEYS, hasPolicy(diff, "compact") ? movedKeys(topic) : List.of()));
    }

    private List<String> movedKeys(TopicListing topic) {
        OptionalLong count = Optional.ofNullable(
                        plan.lossByDeletion(List.of(topic.name())).get(topic.name()))
                .map(loss -> loss.records)
                .orElse(OptionalLong.empty());
        return count.equals(OptionalLong.of(0))
                ? List.of()
                : List.of("the topic is compacted and has " + records(count) + "; " + TopicsGrow.KEYS_MOVE);
    }

    private void delete(TopicListing topic, List<String> effects) {
        String name = topic.name();
        plan.requireComplete(Setup.TOPICS);
        plan.validate(Problems.NO_LINE, () -> TopicsDelete.validate(session, List.of(name)));
        plan.need(Plan.Stage.DELETE_TOPICS, Resource.topic(name), AclOperation.DELETE, AclOperation.DESCRIBE);
        Runnable request = deletions.add(
                Map.entry(name, topic.topicId()),
                () -> hint.command(name)
                        .map(command -> "to get its backup back: " + command)
                        .ifPresent(plan.streams.err()::println));
        plan.add(
                Plan.Stage.DELETE_TOPICS,
                Change.delete(KIND, name, Change.Risk.DATA, request).withEffects(effects));
    }

    private List<CompletableFuture<Void>> deleteIfSame(List<Map.Entry<String, String>> topics) {
        Map<String, String> ids = inOrder(topics);
        hint = RestoreHint.beforeDeletion(session, ids.keySet());
        CompletableFuture<Void> deleted = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> left = new CompletableFuture<>();
        try {
            TopicsDelete.delete(session, ids);
        } catch (CliException e) {
            left.completeExceptionally(e);
        }
        return topics.stream()
                .map(topic -> ids.containsKey(topic.getKey()) ? left : deleted)
                .toList();
    }
}
