package io.minikafka.cli.setup;

import io.minikafka.admin.Admin;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.GroupDeletion;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.cli.queues.QueuesCreate;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.QueueDefaults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the section {@code queues}. */
final class QueuePlanner {
    private static final String KIND = "queue";
    private static final String DEAD_LETTERS = QueueQuery.DEAD_LETTER_TOPIC;
    /** An interrupt waits until each queue of a batch has its topics. */
    private static final int MOST_TOGETHER = 100;

    private final Plan plan;
    private final Session session;
    private final Admin admin;
    private final ClusterState cluster;
    private final QueueTopics topics;
    private final Batches<AlterConfigs.Topic> alterations;

    QueuePlanner(Plan plan) {
        this.plan = plan;
        this.session = plan.session;
        this.admin = session.admin();
        this.cluster = plan.cluster;
        this.topics = new QueueTopics(plan);
        this.alterations = Batches.whole(session, MOST_TOGETHER, this::alterAll);
    }

    /** The configs in which a new queue differs from a plain share group. */
    private static Map<String, String> defaults(List<String> topics) {
        Map<String, String> configs = new HashMap<>(QueueDefaults.GROUP);
        topics.stream().limit(1).forEach(topic -> configs.put(DEAD_LETTERS, QueueDefaults.deadLetterTopic(topic)));
        return configs;
    }

    /** Returns the topics that queues need and the file does not list. */
    Map<String, Setup.Topic> plan() {
        plan.setup.queues().forEach(this::provide);
        if (plan.prunes(Setup.TOPICS)) {
            cluster.queues().keySet().stream().filter(id -> !isPruned(id)).forEach(this::keepTopics);
        }
        if (plan.prunes(Setup.QUEUES)) {
            cluster.queues().keySet().stream().filter(this::isPruned).forEach(this::prune);
        }
        return topics.unlisted();
    }

    /** Whether the file decides which topics the queue has, and whether it exists. */
    private boolean isPruned(String id) {
        return plan.prunes(Setup.QUEUES) && plan.setup.scope().has(id);
    }

    private void keepTopics(String id) {
        cluster.topicsOfQueue(id).forEach(topics::keep);
        topics.keep(ConfigDiff.values(cluster.groupConfigs(id)).get(DEAD_LETTERS));
    }

    private void provide(String id, Setup.Queue queue) {
        boolean isNew = !cluster.queues().containsKey(id);
        if (isNew && !plan.validate(queue.line(), () -> requireFreeName(id))) {
            return;
        }
        ConfigDiff diff = configs(id, queue, isNew);
        provideTopics(id, queue, diff.after().get(DEAD_LETTERS));
        if (!diff.fields().isEmpty()) {
            // The dead-letter topic may not exist yet.
            plan.validate(
                    queue.line(),
                    queue.configs().lines(),
                    () -> alter(id, diff.changes().unset(DEAD_LETTERS), Execution.DRY_RUN));
        }
        Set<String> read = cluster.topicsOfQueue(id);
        List<String> added =
                queue.topics().stream().filter(topic -> !read.contains(topic)).toList();
        List<Change.Field> fields = new ArrayList<>();
        if (!added.isEmpty()) {
            requireNoWorkers(id, queue.line(), "get the topic " + added.get(0));
            String all = Stream.concat(read.stream(), added.stream()).collect(Collectors.joining(","));
            fields.add(new Change.Field("topics", String.join(",", read), all));
        }
        fields.addAll(diff.fields());
        if (!fields.isEmpty()) {
            Runnable start = () -> added.forEach(topic -> QueuesCreate.startGroup(session, id, topic, Map.of()));
            Runnable requests = diff.fields().isEmpty()
                    ? start
                    : alterations.add(diff.asRequest(id).get(0), start);
            needToProvide(id, diff, added);
            List<String> expiry = new ArrayList<>();
            added.forEach(topic -> topics.expiryOfJobs(topic, id).ifPresent(expiry::add));
            topics.expiryOfDeadLetters(diff.after().get(DEAD_LETTERS)).ifPresent(expiry::add);
            Change change = isNew
                    ? Change.create(KIND, id, fields, requests)
                    : Change.update(KIND, id, fields, requests)
                            .withRisk(Change.Risk.DATA, plan.lossByConfigs(List.of(), diff.asRequest(id)));
            plan.add(Plan.Stage.QUEUES, change.withRisk(Change.Risk.EXPIRY, expiry));
        }
    }

    private void needToProvide(String id, ConfigDiff diff, List<String> added) {
        if (!diff.fields().isEmpty()) {
            plan.need(Plan.Stage.QUEUES, Resource.group(id), AclOperation.ALTER_CONFIGS);
        }
        if (diff.changes().toSet().containsKey(DEAD_LETTERS)
                && !diff.after().get(DEAD_LETTERS).isEmpty()) {
            plan.need(Plan.Stage.QUEUES, Resource.topic(diff.after().get(DEAD_LETTERS)), AclOperation.WRITE);
        }
        for (String topic : added) {
            plan.need(Plan.Stage.QUEUES, Resource.group(id), AclOperation.READ);
            plan.need(Plan.Stage.QUEUES, Resource.topic(topic), AclOperation.READ);
        }
    }

    private void requireFreeName(String id) {
        QueuesCreate.checkName(id);
        QueueQuery.requireNoConsumerGroup(session, id);
    }

    private ConfigDiff configs(String id, Setup.Queue queue, boolean isNew) {
        List<ConfigEntry> current = cluster.groupConfigs(id);
        Map<String, String> own = ConfigDiff.own(current);
        Map<String, String> values = ConfigDiff.values(current);
        Map<String, String> wanted = new HashMap<>(queue.configs().values());
        defaults(queue.topics()).forEach((name, value) -> {
            boolean isAutomatic = name.equals(DEAD_LETTERS) && !own.containsKey(name); // which an export leaves out
            // A worker that starts first creates a plain share group, which ignores delays.
            if ((plan.options.prune() && !isAutomatic) || (!own.containsKey(name) && (isNew || !isAutomatic))) {
                wanted.putIfAbsent(name, value);
            }
            if (!own.containsKey(name) && !isNew && !isAutomatic) {
                wanted.remove(name, values.get(name)); // an export has these even if they are not set
            }
        });
        return ConfigDiff.of(current, wanted, plan.options.prune());
    }

    private void provideTopics(String id, Setup.Queue queue, String deadLetters) {
        queue.topics().forEach(topic -> topics.addReader(topic, id, queue.line()));
        int line = queue.configs().lines().getOrDefault(DEAD_LETTERS, queue.line());
        if (!deadLetters.isEmpty()) {
            plan.problems.check(line, () -> {
                QueueDefaults.checkDeadLetterTopic(deadLetters, Set.copyOf(queue.topics()));
                topics.addDeadLetters(deadLetters, id, queue.topics(), line);
            });
        }
    }

    private void prune(String id) {
        Setup.Queue wanted = plan.setup.queues().get(id);
        Set<String> read = cluster.topicsOfQueue(id);
        List<String> dropped = read.stream()
                .filter(topic -> cluster.topics().containsKey(topic)
                        && (wanted == null || !wanted.topics().contains(topic)))
                .toList();
        dropped.forEach(topic -> topics.removeReader(topic, id));
        if (wanted == null || !dropped.isEmpty()) {
            plan.requireComplete(Setup.QUEUES);
            plan.need(Plan.Stage.DELETE_QUEUES, Resource.group(id), AclOperation.DELETE);
        }
        if (wanted == null) {
            delete(id, dropped);
        } else if (!dropped.isEmpty()) {
            requireNoWorkers(id, wanted.line(), "lose the topic " + dropped.get(0));
            plan.validate(wanted.line(), () -> GroupDeletion.requirePermitted(session, List.of(id)));
            List<Change.Field> fields =
                    List.of(new Change.Field("topics", String.join(",", read), String.join(",", wanted.topics())));
            Change change = Change.update(
                    KIND,
                    id,
                    fields,
                    () -> session.get(admin.deleteShareGroupOffsets(id, dropped).all()));
            dropped.forEach(topic -> plan.need(Plan.Stage.DELETE_QUEUES, Resource.topic(topic), AclOperation.READ));
            List<String> effects =
                    List.of("this deletes its progress in " + String.join(", ", dropped), abandoned(id, dropped));
            plan.add(Plan.Stage.DELETE_QUEUES, change.withRisk(Change.Risk.DATA, effects));
        }
    }

    private String abandoned(String id, List<String> dropped) {
        List<DescribeQueues.Partition> left = cluster.queues().get(id).partitions.stream()
                .filter(one -> dropped.contains(one.partition.topic()))
                .toList();
        return "this abandons "
                + (left.stream().anyMatch(one -> one.progress.lagUnknown)
                        ? "an unknown number of unfinished jobs"
                        : Amount.count(
                                left.stream().mapToLong(one -> one.progress.lag).sum(), "unfinished job"));
    }

    private void delete(String id, List<String> dropped) {
        requireNoWorkers(id, Problems.NO_LINE, "be deleted");
        ConfigChanges unset =
                ConfigDiff.of(cluster.groupConfigs(id), Map.of(), true).changes();
        plan.validate(Problems.NO_LINE, () -> {
            GroupDeletion.requirePermitted(session, List.of(id));
            alter(id, unset, Execution.DRY_RUN);
        });
        plan.need(Plan.Stage.DELETE_QUEUES, Resource.group(id), AclOperation.ALTER_CONFIGS);
        Change change = Change.delete(KIND, id, Change.Risk.DATA, () -> {
            session.get(admin.deleteGroup(id));
            alter(id, unset, Execution.APPLY);
        });
        plan.add(Plan.Stage.DELETE_QUEUES, change.withEffects(List.of(abandoned(id, dropped))));
    }

    private void alterAll(List<AlterConfigs.Topic> groups) {
        AlterConfigs.Request request = new AlterConfigs.Request(List.of(), List.of(), groups, false);
        session.change(request, result -> result.groups.stream().map(group -> group.error));
    }

    private void alter(String id, ConfigChanges changes, Execution execution) {
        if (!changes.toSet().isEmpty() || !changes.toUnset().isEmpty()) {
            session.get(admin.alterGroupConfigs(id, changes, execution));
        }
    }

    private void requireNoWorkers(String id, int line, String purpose) {
        DescribeQueues.Group group = cluster.queues().get(id);
        if (group != null && !group.members.isEmpty()) {
            plan.problems.add(line, "queue " + id + " cannot " + purpose + " while it has workers; stop them first");
        }
    }
}
